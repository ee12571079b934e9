package org.posthouse.mailstore.erased;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.tables.ErasedUsers;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.erased.Tombstone.Kind;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.remote.UserMail;

/// The ledger in memory, gathered from wherever its entries are. Several threads may read it.
public final class Tombstones {
    private final Map<String, Set<Tombstone>> byAccount = new TreeMap<>();

    public void add(Tombstone entry) {
        byAccount.computeIfAbsent(entry.account(), _ -> new LinkedHashSet<>()).add(entry);
    }

    public void addUsers(ClusterImage image) {
        image.registry().table(ErasedUsers.TABLE).forEach((key, entry) -> add(user(key, entry.value())));
    }

    /// Returns the entry for a row of [ErasedUsers#TABLE].
    public static Tombstone user(String key, String value) {
        String[] parts = value.split(" ", 2)[0].split(",", 2);
        return new Tombstone(Kind.USER, key, Long.parseLong(parts[0]), parts.length == 1 ? "" : parts[1]);
    }

    /// Adds the entries of one virtual server.
    ///
    /// @param server any account there
    public void addMail(UserMail server) throws IOException {
        read(server, Tombstone.ALL, this::add);
    }

    public static void read(UserMail server, RecordKind<Tombstone> kind, Consumer<Tombstone> each) throws IOException {
        server.memos(
                Tombstone.TABLE,
                kind.storedKey(""),
                (_, text) -> kind.parse(text).ifPresent(each));
    }

    public boolean isEmpty() {
        return byAccount.isEmpty();
    }

    public Stream<Tombstone> all() {
        return byAccount.values().stream().flatMap(Collection::stream);
    }

    public boolean has(Tombstone entry) {
        return byAccount.getOrDefault(entry.account(), Set.of()).contains(entry);
    }

    /// Whether an account is that of an erased user, or of a legal hold that the user once had.
    public boolean hasUser(String account) {
        String user = HeldMail.userOf(account).orElse(account);
        return !isEmpty()
                && (of(user).anyMatch(entry -> entry.kind() == Kind.USER)
                        || byAccount.getOrDefault(ErasedUsers.addressKey(user), Set.of()).stream()
                                .anyMatch(entry -> ErasedUsers.isAmong(entry.prints(), user)));
    }

    /// Returns what has left an account since a time. A legal hold's account has no entries. Spam lessons are
    /// nobody's, so all erased mail counts for them.
    public ErasedMail mailOf(String account, long sinceMillis) {
        Stream<Tombstone> entries =
                account.equals(Mailbox.LESSONS) ? all().filter(entry -> entry.kind() == Kind.MAIL) : of(account);
        List<Tombstone> since = entries.filter(entry -> entry.kind() != Kind.USER && entry.millis() >= sinceMillis)
                .toList();
        return new ErasedMail(since);
    }

    private Stream<Tombstone> of(String account) {
        return isEmpty() ? Stream.empty() : byAccount.getOrDefault(ErasedUsers.key(account), Set.of()).stream();
    }
}
