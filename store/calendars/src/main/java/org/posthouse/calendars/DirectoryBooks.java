package org.posthouse.calendars;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.posthouse.calendars.format.ContactCards;
import org.posthouse.calendars.format.ItemFacts;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryListing;

/// The users, team mailboxes and lists of each domain as an address book. A change of the directory makes only the
/// cards of those who are new or have another name.
public final class DirectoryBooks {
    private final Map<String, Book> books = new HashMap<>();
    private final Set<String> upToDate = new HashSet<>();
    private DirectoryImage namesFrom = DirectoryImage.EMPTY;

    /// @param names by address
    private record Book(String tag, SortedMap<String, StoredItem> cards, Map<String, String> names)
            implements ItemSource {
        @Override
        public Optional<StoredItem> item(String name) {
            return Optional.ofNullable(cards.get(name));
        }

        @Override
        public Map<String, ItemSummary> list(TimeRange range) {
            Map<String, ItemSummary> all = new LinkedHashMap<>();
            cards.forEach((name, card) -> all.put(name, card.summary()));
            return all;
        }
    }

    /// That of a user's domain.
    @SuppressWarnings("ReferenceEquality")
    // Justification: an image keeps the maps that did not change, and comparing their contents is what this avoids.
    public synchronized ItemSource of(DirectoryImage directory, String user) {
        if (namesFrom.users() != directory.users() || namesFrom.lists() != directory.lists()) {
            upToDate.clear();
            namesFrom = directory;
        }
        String atDomain = user.substring(user.lastIndexOf('@'));
        Book book = books.getOrDefault(atDomain, new Book(StoredItem.hash(""), new TreeMap<>(), Map.of()));
        if (upToDate.add(atDomain)) {
            Map<String, String> names = names(atDomain);
            book = book.names.equals(names) ? book : revised(book, names);
            books.put(atDomain, book);
        }
        return book;
    }

    private Map<String, String> names(String atDomain) {
        Map<String, String> found = new HashMap<>();
        namesFrom.users().values().stream()
                .filter(user -> user.address().endsWith(atDomain) && DirectoryListing.user(user))
                .forEach(user -> found.put(user.address(), user.displayName()));
        namesFrom.lists().values().stream()
                .filter(list -> list.address().endsWith(atDomain) && DirectoryListing.list(list))
                .forEach(list -> found.put(list.address(), ""));
        return found;
    }

    private static Book revised(Book old, Map<String, String> names) {
        SortedMap<String, StoredItem> cards = new TreeMap<>(old.cards);
        old.names.keySet().stream()
                .filter(address -> !names.containsKey(address))
                .forEach(address -> cards.remove(uid(address) + ".vcf"));
        names.forEach((address, name) -> {
            if (!name.equals(old.names.get(address))) {
                String uid = uid(address);
                String text = ContactCards.of(uid, name.isBlank() ? address : name, address);
                cards.put(
                        uid + ".vcf",
                        StoredItem.of(text, new ItemFacts(uid, "VCARD", TimeRange.ALWAYS), Instant.EPOCH));
            }
        });
        String etags =
                cards.values().stream().map(card -> card.summary().etag()).collect(joining());
        return new Book(StoredItem.hash(etags), cards, names);
    }

    private static String uid(String address) {
        return UUID.nameUUIDFromBytes(address.getBytes(UTF_8)).toString();
    }
}
