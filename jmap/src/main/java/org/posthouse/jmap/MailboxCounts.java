package org.posthouse.jmap;

/// The counts of a mailbox (RFC 8621 section 2). Mutable.
final class MailboxCounts {
    int totalEmails;
    int unreadEmails;
    int totalThreads;
    int unreadThreads;
}
