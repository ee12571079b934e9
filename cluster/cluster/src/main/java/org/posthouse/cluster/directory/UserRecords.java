package org.posthouse.cluster.directory;

import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.posthouse.cluster.Registry;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.RegistryUpdated;
import org.posthouse.cluster.change.UpdateRegistry;

/// The tables of the [Registry] whose entries belong to a user, and are removed with the user. A key is the user's
/// [DirectoryImage.User#storedAs], perhaps followed by a space and a name.
public final class UserRecords {
    /// Begins the name of each such table.
    public static final String PREFIX = "user.";

    /// Whoever has one uses app passwords for mail.
    public static final String SECOND_FACTORS = PREFIX + "second-factors";

    public static final String PASSKEYS = PREFIX + "passkeys";
    public static final String PASSWORD_LINKS = PREFIX + "password-links";
    public static final String SECOND_ADDRESSES = PREFIX + "second-addresses";

    /// A new password revokes them: whoever stole the old one may have made some.
    public static final String APP_PASSWORDS = PREFIX + "app-passwords";

    /// The account at the OpenID provider that may log in as the user.
    public static final String OPENID = PREFIX + "openid";

    /// The booking policies of the team mailboxes that are rooms.
    public static final String ROOMS = PREFIX + "rooms";

    /// Retention rules of single mailboxes.
    public static final String RETENTION = PREFIX + "retention";

    /// New ways into and out of accounts, until their users are told.
    public static final String UNTOLD_WAYS = PREFIX + "untold-ways";

    private UserRecords() {}

    /// The key of one of several entries of an owner.
    public static String key(String owner, String name) {
        return owner + " " + name;
    }

    /// Whose entry it is.
    public static String owner(String key) {
        return key.split(" ", 2)[0];
    }

    /// An owner's entries in a table.
    public static SortedMap<String, Registry.Entry> of(Registry registry, String table, String owner) {
        return registry.table(table).subMap(owner, owner + "!"); // the character after the space
    }

    /// The event, if one is needed, that removes a user's entries from the tables whose names begin so.
    public static List<Event> dropped(Registry registry, String prefix, DirectoryImage.User user) {
        return dropped(registry, name -> name.startsWith(prefix), user);
    }

    /// The same for all that belongs to the person and not to the mailbox: credentials, sessions and role.
    static List<Event> personalDropped(Registry registry, DirectoryImage.User user) {
        return dropped(
                registry, name -> name.startsWith(PREFIX) && !name.equals(ROOMS) && !name.equals(RETENTION), user);
    }

    private static List<Event> dropped(Registry registry, Predicate<String> tables, DirectoryImage.User user) {
        List<UpdateRegistry.Write> writes = registry.tables().keySet().stream()
                .filter(tables)
                .flatMap(table -> of(registry, table, user.storedAs()).keySet().stream()
                        .map(key -> UpdateRegistry.Write.remove(table, key)))
                .toList();
        return writes.isEmpty() ? List.of() : List.of(new RegistryUpdated(writes, ""));
    }
}
