package org.posthouse.jmap;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryListing;
import org.posthouse.folders.PublicFolders;
import org.posthouse.mail.UnicodeForms;

/// Finds users, team mailboxes and lists by the beginnings of the words in their names and addresses. The directory is
/// prepared for that at the first search after it has changed.
public final class Colleagues {
    /// The colleagues in a cluster that lets nobody search.
    public static final Colleagues NONE = new Colleagues(() -> DirectoryImage.EMPTY, () -> "off");

    private static final int FOUND_MAX = 50;
    private static final int WORDS_MAX = 10;
    private static final Pattern MARKS = Pattern.compile("\\p{M}+");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

    private final Supplier<DirectoryImage> directory;
    private final Supplier<String> scope;
    private Prepared prepared = new Prepared(Map.of(), Map.of(), List.of()); // under this

    /// @param identifier as in an access control list
    /// @param words of the name and the local part, each after a blank
    private record Entry(String identifier, String address, String words) {}

    private record Prepared(Object users, Object lists, List<Entry> entries) {}

    /// @param scope the setting `directory-search`
    public Colleagues(Supplier<DirectoryImage> directory, Supplier<String> scope) {
        this.directory = directory;
        this.scope = scope;
    }

    /// The identifiers of the first that a user may see and that match all words of a text.
    public List<String> find(String user, String text) {
        Predicate<String> seen = seenBy(user);
        String start = text.strip().toLowerCase(Locale.ROOT);
        List<String> sought = Stream.of(words(text).split(" "))
                .filter(word -> !word.isEmpty())
                .limit(WORDS_MAX)
                .map(word -> " " + word)
                .toList();
        if (isOff(user) || sought.isEmpty()) {
            return List.of();
        }
        return entries().stream()
                .filter(entry ->
                        entry.address.startsWith(start) || sought.stream().allMatch(entry.words::contains))
                .filter(entry -> seen.test(entry.address))
                .limit(FOUND_MAX)
                .map(Entry::identifier)
                .toList();
    }

    /// The display name of somebody whom a user may see.
    public Optional<String> name(String user, String address) {
        return Optional.ofNullable(directory.get().users().get(address))
                .filter(found -> DirectoryListing.user(found)
                        && !isOff(user)
                        && seenBy(user).test(address))
                .map(DirectoryImage.User::displayName)
                .filter(name -> !name.isEmpty());
    }

    private boolean isOff(String user) {
        return DirectoryListing.search(directory.get(), scope.get(), user).equals("off");
    }

    private Predicate<String> seenBy(String user) {
        DirectoryImage image = directory.get();
        String ofCluster = scope.get();
        return address -> DirectoryListing.colleagues(image, ofCluster, user, address);
    }

    @SuppressWarnings("ReferenceEquality")
    // Justification: an image keeps the maps that did not change, and comparing their contents is what this avoids.
    private synchronized List<Entry> entries() {
        DirectoryImage image = directory.get();
        if (prepared.users != image.users() || prepared.lists != image.lists()) {
            Stream<Entry> users = image.users().values().stream()
                    .filter(DirectoryListing::user)
                    .map(user -> entry(user.address(), user.address(), user.displayName()));
            Stream<Entry> lists = image.lists().values().stream()
                    .filter(DirectoryListing::list)
                    .map(list -> entry(PublicFolders.GROUP + list.address(), list.address(), ""));
            prepared = new Prepared(
                    image.users(),
                    image.lists(),
                    Stream.concat(users, lists)
                            .sorted(Comparator.comparing(Entry::address))
                            .toList());
        }
        return prepared.entries;
    }

    private static Entry entry(String identifier, String address, String name) {
        return new Entry(identifier, address, words(name + " " + address.substring(0, address.lastIndexOf('@'))));
    }

    /// Returns a text without case and accents.
    private static String words(String text) {
        String plain =
                MARKS.matcher(UnicodeForms.normalize(text, Normalizer.Form.NFD)).replaceAll("");
        return BETWEEN_WORDS.matcher(" " + plain).replaceAll(" ").toLowerCase(Locale.ROOT);
    }
}
