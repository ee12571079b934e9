/// The one client for typed calls. [Calls] finds the owner of a user or a virtual server, and follows failovers and
/// moves (docs/design/features.md).
package org.posthouse.calls;
