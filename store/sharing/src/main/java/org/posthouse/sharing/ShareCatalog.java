package org.posthouse.sharing;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.posthouse.mailstore.Acl;
import org.posthouse.mailstore.Mailbox;

/// What one virtual server shares, as its [CatalogFeed] last told this node. It is good for listing and for finding a
/// folder's server; rights are decided on what the owner answers. Ids are the server's own. One thread writes.
final class ShareCatalog {
    private final Map<Long, CatalogEntry> byId = new ConcurrentHashMap<>();
    private final Map<String, NavigableMap<String, CatalogEntry>> byOwner = new ConcurrentHashMap<>();
    private final Map<String, Set<Long>> byIdentifier = new ConcurrentHashMap<>();
    private final Map<Long, Long> idsByNumber = new ConcurrentHashMap<>();
    private final boolean known;

    /// @param known false for the stand-in until the server has answered
    ShareCatalog(boolean known) {
        this.known = known;
    }

    boolean isKnown() {
        return known;
    }

    Optional<Mailbox> numbered(long number) {
        return Optional.ofNullable(idsByNumber.get(number)).flatMap(this::get).map(CatalogEntry::mailbox);
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }

    Collection<CatalogEntry> all() {
        return byId.values();
    }

    Optional<CatalogEntry> get(long mailboxId) {
        return Optional.ofNullable(byId.get(mailboxId));
    }

    /// By name.
    NavigableMap<String, CatalogEntry> of(String owner) {
        return byOwner.getOrDefault(owner, Collections.emptyNavigableMap());
    }

    /// As [MailStore#grantedTo].
    List<Mailbox> grantedTo(String user) {
        return Stream.of(user, Acl.ANYONE)
                .flatMap(identifier -> byIdentifier.getOrDefault(identifier, Set.of()).stream())
                .distinct()
                .flatMap(id -> get(id).stream())
                .map(CatalogEntry::mailbox)
                .filter(mailbox -> !mailbox.user().equals(user))
                .toList();
    }

    /// Adds before it removes, so that a reader never misses a mailbox that stays.
    void put(CatalogEntry entry) {
        Mailbox mailbox = entry.mailbox();
        CatalogEntry before = byId.put(mailbox.id(), entry);
        idsByNumber.put(mailbox.number(), mailbox.id());
        byOwner.computeIfAbsent(mailbox.user(), _ -> new ConcurrentSkipListMap<>())
                .put(mailbox.name(), entry);
        for (String identifier : mailbox.acl().entries().keySet()) {
            byIdentifier
                    .computeIfAbsent(identifier, _ -> ConcurrentHashMap.newKeySet())
                    .add(mailbox.id());
        }
        if (before != null && !before.equals(entry)) {
            unlist(before, mailbox.acl());
        }
    }

    void remove(long mailboxId) {
        CatalogEntry before = byId.remove(mailboxId);
        if (before != null) {
            idsByNumber.remove(before.mailbox().number(), mailboxId);
            unlist(before, Acl.NONE);
        }
    }

    private void unlist(CatalogEntry entry, Acl kept) {
        Mailbox mailbox = entry.mailbox();
        byOwner.computeIfPresent(mailbox.user(), (_, names) -> {
            names.remove(mailbox.name(), entry);
            return names.isEmpty() ? null : names;
        });
        for (String identifier : mailbox.acl().entries().keySet()) {
            if (!kept.entries().containsKey(identifier)) {
                byIdentifier.computeIfPresent(identifier, (_, ids) -> {
                    ids.remove(mailbox.id());
                    return ids.isEmpty() ? null : ids;
                });
            }
        }
    }
}
