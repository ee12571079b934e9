/// The rules of iTIP (RFC 5546) and of scheduling in CalDAV (RFC 6638): events in, events and messages out. It reads
/// no store. Start at [org.posthouse.scheduling.itip.Meeting].
package org.posthouse.scheduling.itip;
