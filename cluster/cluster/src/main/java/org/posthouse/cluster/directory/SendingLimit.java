package org.posthouse.cluster.directory;

/// The values of [DirectoryImage#hourlyLimit] that are no count of recipients, and how operators write them.
public final class SendingLimit {
    public static final int NONE = 0;

    /// What an operator means by 0, which is stored for [#NONE].
    public static final int NOTHING_LEAVES = -1;

    private SendingLimit() {}

    /// Returns a number, `none` or `nothing`.
    public static String text(int limit) {
        return switch (limit) {
            case NONE -> "none";
            case NOTHING_LEAVES -> "nothing";
            default -> Integer.toString(limit);
        };
    }
}
