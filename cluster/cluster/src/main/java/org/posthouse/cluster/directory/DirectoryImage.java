package org.posthouse.cluster.directory;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.posthouse.cluster.maps.ImageMap;
import org.posthouse.cluster.maps.SortedMaps;
import org.posthouse.cluster.values.OmitDefault;

/// The directory as part of the cluster's image. Keys are canonical: addresses `local@domain` with the domain
/// in lower case, and the local part in lower case too; domains in lower case.
///
/// @param domains those for which this cluster receives mail
/// @param users by address
/// @param aliases by address
/// @param removed users whose mail is still there, by the name that it lies under ([User#storedAs])
/// @param forwards by the user's address
/// @param lists by address
/// @param hourlyLimits outside recipients an hour, 0 for any number; by user, and for [#EVERY_USER]
/// @param providers LDAP and OpenID
/// @param delegations by the address of the user, team mailbox or list
/// @param ldapGroups those that delegations name, by DN
/// @param tenants by name
public record DirectoryImage(
        SortedMap<String, Domain> domains,
        SortedMap<String, User> users,
        SortedMap<String, Alias> aliases,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Removed> removed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Forward> forwards,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, MailingList> lists,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Integer> hourlyLimits,

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = OmitDefault.class)
        Providers providers,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Delegation> delegations,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, LdapGroup> ldapGroups,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, Tenant> tenants) {
    /// Among [#hourlyLimits]: each user who has none of their own.
    public static final String EVERY_USER = "*";

    /// More than a person writes to, fewer than get a server on block lists.
    public static final int HOURLY_LIMIT_DEFAULT = 1000;

    private static final Pattern VERSION = Pattern.compile("\\d{1,18}");

    /// Of nobody.
    public static final DirectoryImage EMPTY = new DirectoryImage(
            Collections.emptySortedMap(), Collections.emptySortedMap(), Collections.emptySortedMap());

    public DirectoryImage {
        users = ImageMap.kept(users);
        aliases = ImageMap.kept(aliases);
        removed = ImageMap.kept(removed);
        forwards = ImageMap.kept(forwards);
        lists = ImageMap.kept(lists);
        hourlyLimits = ImageMap.kept(hourlyLimits);
        tenants = tenants == null ? Collections.emptySortedMap() : tenants;
        providers = providers == null ? Providers.NONE : providers;
        delegations = ImageMap.kept(delegations);
        ldapGroups = ImageMap.kept(ldapGroups);
    }

    /// With nothing but domains, users and aliases.
    public DirectoryImage(
            SortedMap<String, Domain> domains, SortedMap<String, User> users, SortedMap<String, Alias> aliases) {
        this(domains, users, aliases, null, null, null, null, null, null, null, null);
    }

    /// A domain for which mail is received here.
    ///
    /// @param postmaster who gets mail for `postmaster@` and `abuse@` where neither is an address of its own; `""`
    ///     for the first user
    /// @param aliasOf the domain whose addresses also exist in this one; `""` for none
    /// @param tenant see [Tenants]
    /// @param directorySearch `off` or `domain`, in place of the tenant's or the cluster's; `""` for theirs
    /// @param settings the [DomainSettings] that differ from their default
    public record Domain(
            String name,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String postmaster,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String aliasOf,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String tenant,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String directorySearch,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean forwardsInsideOnly,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> settings) {
        public static final String TENANT = "tenant";
        public static final String DIRECTORY_SEARCH = "directory-search";
        public static final String ALIAS_OF = "alias-of";
        public static final String POSTMASTER = "postmaster";

        public Domain {
            postmaster = postmaster == null ? "" : postmaster;
            aliasOf = aliasOf == null ? "" : aliasOf;
            tenant = tenant == null ? "" : tenant;
            directorySearch = directorySearch == null ? "" : directorySearch;
            settings = settings == null ? Collections.emptySortedMap() : settings;
        }

        /// With the first user for a postmaster.
        public Domain(String name) {
            this(name, "", "", "", "", false, Collections.emptySortedMap());
        }

        public Domain withPostmaster(String now) {
            return new Domain(name, now, aliasOf, tenant, directorySearch, forwardsInsideOnly, settings);
        }

        public Domain withAliasOf(String now) {
            return new Domain(name, postmaster, now, tenant, directorySearch, forwardsInsideOnly, settings);
        }

        public Domain withTenant(String now) {
            return new Domain(name, postmaster, aliasOf, now, directorySearch, forwardsInsideOnly, settings);
        }

        public Domain withForwardsInsideOnly(boolean now) {
            return new Domain(name, postmaster, aliasOf, tenant, directorySearch, now, settings);
        }

        public Domain withSettings(SortedMap<String, String> now) {
            return new Domain(name, postmaster, aliasOf, tenant, directorySearch, forwardsInsideOnly, now);
        }

        public Domain withDirectorySearch(String now) {
            return new Domain(name, postmaster, aliasOf, tenant, now, forwardsInsideOnly, settings);
        }
    }

    /// A user.
    ///
    /// @param passwordHash as the `directory` module writes it (its scheme in front)
    /// @param virtualServer holds the user's mailboxes
    /// @param quotaBytes 0 for none
    /// @param storeName see [#storedAs]; `""` for the address itself, as it was for all up to feature level 8
    /// @param signedOut the image's version that last ended the user's sessions; 0 if none did
    /// @param ldap if the user comes from there
    /// @param receiveOnly whether an operator has disabled logins only; see [#takesMail]
    /// @param displayName `""` for none; see [DisplayNames]
    /// @param formerly the addresses before each `user rename`, oldest first
    /// @param team whether it is a team mailbox, which has no password and is never enabled, whatever is given
    /// @param temporaryPassword whether the password is good only for choosing another
    public record User(
            String address,
            String passwordHash,
            String virtualServer,
            boolean enabled,
            long quotaBytes,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String storeName,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long signedOut,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LdapAccount> ldap,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean receiveOnly,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String displayName,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> formerly,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean team,

            @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = OmitDefault.class)
            Profile profile,

            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<AccountLock> lock,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean temporaryPassword) {
        public User {
            profile = profile == null ? Profile.NONE : profile;
            storeName = storeName == null ? "" : storeName;
            displayName = displayName == null ? "" : displayName;
            formerly = formerly == null ? List.of() : formerly;
            enabled = enabled && !team && lock.isEmpty();
            passwordHash = team ? "" : passwordHash;
            temporaryPassword = temporaryPassword && !passwordHash.isEmpty() && ldap.isEmpty();
        }

        /// One who was never signed out.
        public User(
                String address,
                String passwordHash,
                String virtualServer,
                boolean enabled,
                long quotaBytes,
                String storeName) {
            this(
                    address,
                    passwordHash,
                    virtualServer,
                    enabled,
                    quotaBytes,
                    storeName,
                    0,
                    Optional.empty(),
                    false,
                    "",
                    List.of(),
                    false,
                    Profile.NONE,
                    Optional.empty(),
                    false);
        }

        /// One whose mail lies under the address.
        public User(String address, String passwordHash, String virtualServer, boolean enabled, long quotaBytes) {
            this(address, passwordHash, virtualServer, enabled, quotaBytes, "");
        }

        /// Under which name the mail store knows this user. It is never given to anybody else, so who gets an
        /// address that somebody had before finds nothing of theirs: no mail, no rights, no notes.
        public String storedAs() {
            return storeName.isEmpty() ? address : storeName;
        }

        /// The image's version that made the user; 0 if that was before users had stored names.
        long since() {
            String version = storeName.substring(storeName.lastIndexOf('#') + 1);
            return VERSION.matcher(version).matches() ? Long.parseLong(version) : 0;
        }

        /// Sessions under this address that began in a lower one have to end. It never falls, whoever gets the address.
        public long generation() {
            return signedOut > 0 ? signedOut : since();
        }

        /// With all sessions ended by the change that follows this version of the image.
        public User signedOutAfter(long version) {
            return login(passwordHash, enabledButForLock(), version + 1, ldap, receiveOnly);
        }

        public User withPassword(String hash) {
            return login(hash, enabledButForLock(), signedOut, ldap, receiveOnly);
        }

        public User withTemporaryPassword(boolean now) {
            return copy(next -> next.temporaryPassword = now);
        }

        public User enabled(boolean now) {
            return ldap.isPresent()
                    ? linked(ldap.get().withBlocked(!now))
                    : login(passwordHash, now, signedOut, ldap, receiveOnly);
        }

        public User receiveOnly(boolean now) {
            return login(passwordHash, enabledButForLock(), signedOut, ldap, now);
        }

        /// Whether the mailbox accepts mail. [#enabled] says whether the user may log in.
        public boolean takesMail() {
            return enabledButForLock()
                    || receiveOnly
                    || ldap.filter(LdapAccount::receivesOnly).isPresent();
        }

        public boolean locked() {
            return lock.isPresent();
        }

        /// Whether the user could log in if there were no lock.
        public boolean enabledButForLock() {
            return lock.map(AccountLock::enabled).orElse(enabled);
        }

        public User withLock(Optional<AccountLock> now) {
            return copy(next -> next.lock = now);
        }

        /// `enabled`, `locked`, `receive-only` or `disabled`.
        public String stateText() {
            return enabled ? "enabled" : locked() ? "locked" : takesMail() ? "receive-only" : "disabled";
        }

        /// Whether LDAP hides if the account is disabled, so that only a bind can let the user in.
        public boolean needsBind() {
            return ldap.filter(account -> account.state() == LdapEntry.State.UNKNOWN)
                    .isPresent();
        }

        /// As [LdapAccount#forward].
        public String ldapForward() {
            return ldap.map(LdapAccount::forward).orElse("");
        }

        /// Whether the password's hash is still that of another server, `{SCHEME}...`, and so has no SCRAM keys.
        public boolean hasImportedHash() {
            return passwordHash.startsWith("{");
        }

        /// Whether the user comes from LDAP, and is still found there.
        public boolean inLdap() {
            return ldap.isPresent() && ldap.get().state() != LdapEntry.State.MISSING;
        }

        public List<String> ldapAliases() {
            return ldap.map(LdapAccount::aliases).orElse(List.of());
        }

        public User linked(LdapAccount account) {
            return login(passwordHash, account.admits(), signedOut, Optional.of(account), receiveOnly);
        }

        /// As one of the cluster's own; a cached password does not count as that.
        public User unlinked() {
            return ldap.isEmpty()
                    ? this
                    : login("", enabledButForLock(), signedOut, Optional.empty(), !enabledButForLock() && takesMail())
                            .withProfile(profile.unlinked());
        }

        public User quota(long bytes) {
            return copy(next -> next.quotaBytes = bytes);
        }

        public User on(String server) {
            return copy(next -> next.virtualServer = server);
        }

        public User withDisplayName(String name) {
            return with(name, formerly);
        }

        public User withProfile(Profile now) {
            return copy(next -> next.profile = now);
        }

        User with(String name, List<String> former) {
            return copy(next -> {
                next.displayName = name;
                next.formerly = former;
            });
        }

        /// The address before any `user rename`, from which the default SCRAM salt derives.
        public String firstAddress() {
            return formerly.isEmpty() ? address : formerly.getFirst();
        }

        /// With another address; the mail stays where it is.
        public User at(String other) {
            return copy(next -> {
                next.address = other;
                next.storeName = storedAs();
            });
        }

        /// As a team mailbox that takes mail, or as a user again.
        public User withTeam(boolean now) {
            return copy(next -> {
                next.receiveOnly = receiveOnly || now;
                next.team = now;
            });
        }

        private User login(String hash, boolean logsIn, long out, Optional<LdapAccount> account, boolean receives) {
            return copy(next -> {
                next.passwordHash = hash;
                next.enabled = logsIn;
                next.signedOut = out;
                next.ldap = account;
                next.receiveOnly = receives;
            });
        }

        private User copy(Consumer<Next> changes) {
            Next next = new Next();
            changes.accept(next);
            return new User(
                    next.address,
                    next.passwordHash,
                    next.virtualServer,
                    next.enabled,
                    next.quotaBytes,
                    next.storeName,
                    next.signedOut,
                    next.ldap,
                    next.receiveOnly,
                    next.displayName,
                    next.formerly,
                    next.team,
                    next.profile,
                    next.lock.map(held -> new AccountLock(held.since(), next.enabled && !next.team)),
                    next.temporaryPassword);
        }

        /// The components that a copy may change.
        private final class Next {
            String address = User.this.address;
            String passwordHash = User.this.passwordHash;
            String virtualServer = User.this.virtualServer;
            boolean enabled = enabledButForLock();
            Optional<AccountLock> lock = User.this.lock;
            long quotaBytes = User.this.quotaBytes;
            String storeName = User.this.storeName;
            long signedOut = User.this.signedOut;
            Optional<LdapAccount> ldap = User.this.ldap;
            boolean receiveOnly = User.this.receiveOnly;
            String displayName = User.this.displayName;
            List<String> formerly = User.this.formerly;
            boolean team = User.this.team;
            Profile profile = User.this.profile;
            boolean temporaryPassword = User.this.temporaryPassword;
        }
    }

    /// A user who was removed, and whose mail is still there.
    ///
    /// @param user as it was
    /// @param at when that was, milliseconds since 1970
    /// @param until when the mail is to be deleted; 0 for never
    /// @param due whether it is to go now: the owner of the virtual server does that, and tells when it is done
    /// @param heir who gets the mail then, by [User#storedAs]; `""` for nobody: it is deleted
    public record Removed(User user, long at, long until, boolean due, String heir) {
        public Removed on(String server) {
            return new Removed(user.on(server), at, until, due, heir);
        }

        public Removed going() {
            return new Removed(user, at, until, true, heir);
        }
    }

    /// Another address for users.
    ///
    /// @param address `@domain` stands for all in the domain that nobody has
    /// @param targets users, other aliases, lists, and addresses outside; or [#FOLDER] and a storage group
    public record Alias(String address, List<String> targets) {
        /// Begins the one target of a public folder's address. Which folder has the address, the storage group knows.
        public static final String FOLDER = "folder:";

        /// The storage group, if it is the address of a public folder.
        public Optional<String> folderHome() {
            return targets.size() == 1
                            && targets.getFirst().startsWith(FOLDER)
                            && targets.getFirst().indexOf('@') < 0
                    ? Optional.of(targets.getFirst().substring(FOLDER.length()))
                    : Optional.empty();
        }

        public boolean catchesAll() {
            return address.startsWith("@");
        }
    }

    /// Who gets mail for a domain's `postmaster@` and `abuse@` (RFC 2142, RFC 5321 section 4.5.1); empty as long
    /// as there are no users. Whoever was set and has gone since counts no more. By default it is the first user of
    /// the domain, else of its tenant, else of the host.
    public Optional<String> postmaster(String domain) {
        return new Postmasters(this).of(domain);
    }

    /// Whether an address is a user, an alias or a list.
    public boolean has(String address) {
        return users.containsKey(address) || aliases.containsKey(address) || lists.containsKey(address);
    }

    public boolean isTeam(String address) {
        return users.containsKey(address) && users.get(address).team();
    }

    public Delegation delegation(String address) {
        return delegations.getOrDefault(address, Delegation.NONE);
    }

    /// Those who come from LDAP, by [LdapAccount#id]. It reads every user; see [UserIndexes#byLdapId].
    public SortedMap<String, User> ldapUsers() {
        SortedMap<String, User> byId = new TreeMap<>();
        users.values().forEach(user -> user.ldap().ifPresent(account -> byId.put(account.id(), user)));
        return byId;
    }

    /// The address by now of a user for whom mail was accepted, and who may have been renamed since.
    public String currentAddress(String address) {
        return users.containsKey(address) ? address : Renames.current(this, address);
    }

    /// Finds a user or team mailbox by an address as typed, also a former one or an alias that leads to it alone.
    public Optional<User> soleUser(String address) {
        return Addresses.canonical(address)
                .map(this::currentAddress)
                .map(name -> Optional.ofNullable(aliases.get(name))
                        .map(Alias::targets)
                        .filter(targets -> targets.size() == 1)
                        .map(List::getFirst)
                        .orElse(name))
                .map(name -> users.get(name));
    }

    /// What an address in a domain alias stands for. Any other, or one that exists in its own right, is unchanged.
    public String unaliased(String address) {
        int at = address.lastIndexOf('@') + 1;
        Domain domain = domains.get(address.substring(at));
        return domain == null
                        || domain.aliasOf().isEmpty()
                        || has(address)
                        || has(address.replaceFirst("(?<=.)\\+.*@", "@"))
                ? address
                : address.substring(0, at) + domain.aliasOf();
    }

    /// For asking whose an address is, which no forward changes.
    public DirectoryImage withoutForwards() {
        return forwards(Collections.emptySortedMap());
    }

    /// To how many outside recipients a user may write in an hour; 0 for any number.
    public int hourlyLimit(String user) {
        int ofTenant =
                Tenants.of(this, user).map(tenant -> tenant.limits().hourly()).orElse(0);
        if (ofTenant > 0) {
            int own = hourlyLimits.getOrDefault(user, 0);
            return own == 0 ? ofTenant : Math.min(own, ofTenant);
        }
        return hourlyLimits.getOrDefault(user, hourlyLimits.getOrDefault(EVERY_USER, HOURLY_LIMIT_DEFAULT));
    }

    public boolean mailsOnlyColleagues(String user) {
        return hourlyLimits.getOrDefault(user, 0) == SendingLimit.COLLEAGUES;
    }

    /// Who was removed last of those that had an address.
    ///
    /// @param name an address, or the name under which the mail lies
    public Optional<Removed> removed(String name) {
        Removed exactly = removed.get(name);
        if (exactly != null && !exactly.user().address().equals(name)) {
            return Optional.of(exactly);
        }
        return UserIndexes.REMOVED.find(removed, name).max(Comparator.comparingLong(Removed::at));
    }

    public DirectoryImage domains(SortedMap<String, Domain> now) {
        return DirectoryDraft.changed(this, next -> next.domains = now);
    }

    public DirectoryImage users(SortedMap<String, User> now) {
        return DirectoryDraft.changed(this, next -> next.users = now);
    }

    public DirectoryImage aliases(SortedMap<String, Alias> now) {
        return DirectoryDraft.changed(this, next -> next.aliases = now);
    }

    public DirectoryImage removed(SortedMap<String, Removed> now) {
        return DirectoryDraft.changed(this, next -> next.removed = now);
    }

    public DirectoryImage forwards(SortedMap<String, Forward> now) {
        return DirectoryDraft.changed(this, next -> next.forwards = now);
    }

    public DirectoryImage lists(SortedMap<String, MailingList> now) {
        return DirectoryDraft.changed(this, next -> next.lists = now);
    }

    public DirectoryImage hourlyLimits(SortedMap<String, Integer> now) {
        return DirectoryDraft.changed(this, next -> next.hourlyLimits = now);
    }

    public DirectoryImage providers(Providers now) {
        return DirectoryDraft.changed(this, next -> next.providers = now);
    }

    public DirectoryImage delegations(SortedMap<String, Delegation> now, SortedMap<String, LdapGroup> groups) {
        return DirectoryDraft.changed(this, next -> {
            next.delegations = now;
            next.ldapGroups = groups;
        });
    }

    public DirectoryImage tenants(SortedMap<String, Tenant> now) {
        return DirectoryDraft.changed(this, next -> next.tenants = now);
    }

    /// Whoever gets the address next has nothing of the one before.
    public DirectoryImage withoutUser(String address) {
        List<MailingList> left = AddressUses.LISTS
                .find(lists, address)
                .map(list -> list.without(address))
                .toList();
        return Delegations.without(this, List.of(address))
                .users(SortedMaps.without(users, address))
                .forwards(SortedMaps.without(forwards, address))
                .lists(ImageMap.of(lists).withAll(left, MailingList::address))
                .hourlyLimits(SortedMaps.without(hourlyLimits, address));
    }
}
