package org.posthouse.jmap.contacts;

import java.lang.ref.SoftReference;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.posthouse.calendars.ContactHistory;
import org.posthouse.jmap.MailAccount;
import org.posthouse.jmap.jscontact.JsContact;
import org.posthouse.jmap.protocol.MethodException;

/// The cards of the accounts that were queried, in memory while there is room. An index is built at an account's first
/// query, and from then on reads only what has changed.
final class CardIndexes {
    private final Map<String, SoftReference<Index>> indexes = new ConcurrentHashMap<>();
    private final long bytesMax;

    /// @param bytesMax of one index, which the collector cannot take while it is in use
    CardIndexes(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// @param ids in their order
    record Found(String state, List<String> ids) {}

    /// @param query tells one filter and sort from another
    Found query(ContactAccount account, String query, Predicate<IndexedCard> filter, Comparator<IndexedCard> order) {
        String user = account.mail.user();
        Index fresh = new Index(bytesMax);
        Index[] used = {fresh};
        indexes.compute(account.isDirectory ? user.substring(user.lastIndexOf('@')) : user, (_, kept) -> {
            used[0] = Objects.requireNonNullElse(kept == null ? null : kept.get(), fresh);
            return new SoftReference<>(used[0]);
        });
        if (used[0].equals(fresh)) {
            indexes.values().removeIf(kept -> kept.refersTo(null));
        }
        return used[0].query(account, query, filter, order);
    }

    private static final class Index {
        private final ReentrantLock lock = new ReentrantLock();
        private final Map<String, IndexedCard> cards = new HashMap<>();
        private final long bytesMax;
        private long bytes;
        private String state = "";
        /// So that the pages of one list are not sorted again.
        private String lastQuery = "";
        private List<String> lastIds = List.of();

        Index(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        Found query(
                ContactAccount account, String query, Predicate<IndexedCard> filter, Comparator<IndexedCard> order) {
            MailAccount.acquire(lock);
            try {
                if (catchUp(account) || !query.equals(lastQuery)) {
                    lastIds = cards.values().stream()
                            .filter(filter)
                            .sorted(order)
                            .map(card -> card.id)
                            .toList();
                    lastQuery = query;
                }
                return new Found(state, lastIds);
            } finally {
                lock.unlock();
            }
        }

        /// @return whether a card has changed
        private boolean catchUp(ContactAccount account) {
            Optional<ContactHistory.Changed> changed = account.since(state, Long.MAX_VALUE);
            String reached = changed.map(ContactHistory.Changed::state).orElseGet(account::state);
            account.changed(); // The address books must not be older than the state.
            if (changed.isEmpty()) {
                clear();
            }
            List<CardPlace> places = changed.map(found -> found.keys().stream().map(CardPlace::ofKey))
                    .orElseGet(account::places)
                    .toList();
            for (CardPlace place : places) {
                String id = place.id();
                boolean alone = changed.isEmpty() && !cards.containsKey(id);
                Optional<ContactAccount.Card> found = alone
                        ? account.item(place).map(item -> new ContactAccount.Card(id, item, List.of(place)))
                        : account.card(id);
                cards.compute(id, (_, old) -> {
                    IndexedCard card = found.map(Index::indexed).orElse(null);
                    bytes += (card == null ? 0 : card.bytes()) - (old == null ? 0 : old.bytes());
                    return card;
                });
                if (bytes > bytesMax) {
                    clear();
                    throw new MethodException(
                            "serverFail", "the account's cards are too large to be queried in this server's memory");
                }
            }
            state = reached;
            return changed.isEmpty() || !places.isEmpty();
        }

        private void clear() {
            state = "";
            cards.clear();
            bytes = 0;
        }

        private static IndexedCard indexed(ContactAccount.Card card) {
            return new IndexedCard(
                    card.id(),
                    card.places().stream().map(CardPlace::book).toList(),
                    new JsContact(card.item().text(), _ -> false).json());
        }
    }
}
