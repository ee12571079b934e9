package org.posthouse.migration;

/// Where a user works while an account is synchronized, and so what a pass may do.
enum SyncMode {
    /// On either side. The old server is only read, and what is deleted there is deleted here.
    COPY,
    /// The same, but nothing is deleted.
    COPY_KEEPING,
    /// At the old server, which also gets the mail that was delivered here.
    REMOTE,
    /// Nowhere, on the way here.
    CUT_OVER,
    /// Here; what still arrives at the old server is fetched.
    FOLLOW_UP,
    /// Nowhere, on the way back: the old server gets all changes.
    RETURN;

    boolean deletes() {
        return this == COPY || unseenHere();
    }

    /// Whether no session has a folder open here.
    boolean unseenHere() {
        return this == REMOTE || this == CUT_OVER;
    }

    /// Whether clients' caches are of the folders here by now.
    boolean moved() {
        return this == FOLLOW_UP || this == RETURN;
    }
}
