package org.posthouse.cluster.directory;

/// Who is shown to colleagues, in address books and when they type an address.
public final class DirectoryListing {
    private DirectoryListing() {}

    public static boolean user(DirectoryImage.User user) {
        return (user.enabled() || user.team()) && user.profile().listed();
    }

    public static boolean list(MailingList list) {
        return list.posting() == MailingList.Posting.ANYONE || list.posting() == MailingList.Posting.USERS;
    }
}
