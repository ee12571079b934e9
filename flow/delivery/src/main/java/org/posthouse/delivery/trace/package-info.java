/// Stores the steps of messages on the disks of two nodes, and searches them. Start at [TraceService].
package org.posthouse.delivery.trace;
