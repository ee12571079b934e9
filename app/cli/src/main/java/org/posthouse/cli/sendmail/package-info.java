/// The `sendmail` command: an SMTP client that needs no access to the cluster's folder. It keeps no queue; exit
/// status 0 means that the server has the message. Start at `SendmailCommand`.
package org.posthouse.cli.sendmail;
