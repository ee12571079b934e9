/// The transport as a feature of a node: its resource type, its way out and the operators' call. Start at
/// [TransportType].
package org.posthouse.transport.node;
