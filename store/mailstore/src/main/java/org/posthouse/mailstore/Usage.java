package org.posthouse.mailstore;

/// What a user has stored in all mailboxes; see [UserData#usage].
public record Usage(long messages, long bytes) {}
