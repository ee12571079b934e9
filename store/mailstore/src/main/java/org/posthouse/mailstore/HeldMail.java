package org.posthouse.mailstore;

import java.util.Optional;

/// Legal holds in a store. Whatever leaves a held user's mailboxes is copied, in the same entry, to an account that has
/// no address and so no login, quota or expiry. The copy shares the body. Users go by their stored names.
public final class HeldMail {
    /// Preserved mail is below this folder, under the name of the folder that it left.
    public static final String FOLDER = "Held";

    public static final String TABLE = "legal-holds";

    /// By user; written only by [Action.SetHold]. After a restore, the registry's holds are applied again.
    public static final RecordLayout<String> STATES =
            RecordLayout.ofServer(TABLE, RecordCodec.TEXT, RecordLifetime.TRANSIENT);

    /// The state once all earlier deletions are preserved. Until then it is the position among them.
    public static final String COMPLETE = "complete";

    private static final String PREFIX = "held:";

    private HeldMail() {}

    /// The account with a user's preserved mail.
    public static String account(String user) {
        return PREFIX + user.replace('@', '=');
    }

    /// The user whose preserved mail an account has.
    public static Optional<String> userOf(String account) {
        return Optional.of(account)
                .filter(HeldMail::isAccount)
                .map(name -> name.substring(PREFIX.length()).replaceFirst("=([^=]*)$", "@$1"));
    }

    /// Whether a table of memos is that of such an account.
    public static boolean isTable(String table) {
        return MemoTables.userOf(table).filter(HeldMail::isAccount).isPresent();
    }

    public static boolean isAccount(String name) {
        return name.startsWith(PREFIX) && name.indexOf('@') < 0;
    }
}
