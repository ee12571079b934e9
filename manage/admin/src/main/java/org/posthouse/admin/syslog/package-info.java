/// Streams the audit log and the logins to a syslog receiver over TLS. Start at `SyslogStream`.
///
/// On disk: `audit-sent`, how much of each segment of the audit log the receiver has.
package org.posthouse.admin.syslog;
