package org.posthouse.cluster.directory;

import java.util.Locale;
import org.posthouse.cluster.directory.DirectoryImage.User;

/// The one state that an account is in, and what works in it. Whatever acts for an account without a login asks here:
/// a forward, a rule, a reply, a link, a grant, a push, scheduled and queued mail. Logins ask [User#enabled], which
/// holds only in [#ACTIVE].
///
/// A state changes nothing that is stored, so all comes back with the account. If several apply, the first counts.
public enum AccountState {
    /// Its mail is still there, and `user restore` can bring it back.
    REMOVED,
    /// See [AccountLock].
    LOCKED,
    /// Its tenant is. This also goes for the tenant's team mailboxes, lists and aliases.
    SUSPENDED,
    /// A team mailbox or a room, which never has a login and is run by administrators.
    TEAM,
    ACTIVE,
    /// LDAP calls it a shared mailbox. Leavers' mailboxes become such, so it is shut to all but colleagues.
    SHARED,
    /// Disabled by an administrator or by SCIM, but it takes mail.
    RECEIVE_ONLY,
    /// By an administrator, by SCIM or by LDAP.
    DISABLED,
    /// The name is no account's: a list, an alias, the owner of public folders, or unknown.
    NONE;

    public static AccountState of(DirectoryImage directory, User user) {
        if (user.locked()) {
            return LOCKED;
        } else if (isSuspended(directory, user.address())) {
            return SUSPENDED;
        } else if (user.team()) {
            return TEAM;
        } else if (user.enabled()) {
            return ACTIVE;
        } else if (user.ldap().filter(LdapAccount::receivesOnly).isPresent()) {
            return SHARED;
        }
        return user.takesMail() ? RECEIVE_ONLY : DISABLED;
    }

    /// @param address also one from before a rename
    public static AccountState of(DirectoryImage directory, String address) {
        User user = directory.users().get(directory.has(address) ? address : directory.currentAddress(address));
        if (user != null) {
            return of(directory, user);
        } else if (isSuspended(directory, address)) {
            return SUSPENDED;
        }
        return !directory.has(address) && directory.removed(address).isPresent() ? REMOVED : NONE;
    }

    /// @param name as [User#storedAs]
    public static AccountState ofStored(DirectoryImage directory, String name) {
        return directory.removed().containsKey(name)
                ? REMOVED
                : UserIndexes.byStoredName(directory, name)
                        .map(user -> of(directory, user))
                        .orElse(NONE);
    }

    private static boolean isSuspended(DirectoryImage directory, String address) {
        return Tenants.of(directory, address).flatMap(Tenant::suspended).isPresent();
    }

    /// Whether all that the user has opened is stopped.
    public boolean shut() {
        return switch (this) {
            case ACTIVE, TEAM, NONE -> false;
            case REMOVED, LOCKED, SUSPENDED, SHARED, RECEIVE_ONLY, DISABLED -> true;
        };
    }

    /// Whether a forward, script, reply or send-as right is followed. What an administrator has set serves a leaver's
    /// correspondents, and stays. After a break-in nothing is trusted.
    public boolean follows(boolean setByAdministrator) {
        return !shut() || (setByAdministrator && this != LOCKED && this != REMOVED);
    }

    /// Whether colleagues can use the folders, calendars and address books that are shared with them.
    public boolean shares() {
        return !shut() || this == SHARED;
    }

    /// Whether mail that is already queued for the outside waits. A leaver's last messages were sent in good standing,
    /// and nobody would release them, so they go.
    public boolean holdsQueue() {
        return this == LOCKED || this == SUSPENDED;
    }

    /// Completes "the user is".
    public String word() {
        return this == SHARED
                ? "a shared mailbox in LDAP"
                : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
