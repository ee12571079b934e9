package org.posthouse.compliance;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.feature.EraseStep;
import org.posthouse.feature.Feature;
import org.posthouse.feature.MailNotes;
import org.posthouse.jobs.BackgroundJob;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.Records;

/// Removes [MailNotes]. Their features do that only when they write the next one.
record NoteSweep(OwnedServer server, Supplier<List<Feature>> features) implements BackgroundJob {
    private static final Duration NEEDED_FOR = Duration.ofDays(1);

    @Override
    public Duration run() {
        Duration quarter = Duration.ofDays(server.image().settings().get(MailSettings.ERASURE_DAYS))
                .dividedBy(4);
        long before = server.earliestSeconds() - Math.max(quarter.toSeconds(), NEEDED_FOR.toSeconds());
        try {
            List<User> users = server.users(UserSet.of(UserSet.CLUSTER)).toList();
            all().forEach(notes -> removeOlder(notes, users, before));
        } catch (StoreException _) {
            return RETRY_PAUSE; // The owner has changed, or a user is being moved.
        }
        return quarter.dividedBy(4);
    }

    private <T> void removeOlder(MailNotes<T> notes, List<User> users, long before) {
        long _ = remove(notes, users, note -> notes.seconds().applyAsLong(note.getKey(), note.getValue()) < before);
    }

    long erase(EraseStep.Scope scope) {
        List<User> users = scope.users();
        return all().mapToLong(notes -> removeQuoting(notes, users, scope)).sum();
    }

    private <T> long removeQuoting(MailNotes<T> notes, List<User> users, EraseStep.Scope scope) {
        return remove(
                notes,
                users,
                note -> notes.kind().putting(note.getKey(), note.getValue()).values().stream()
                        .anyMatch(scope::quotes));
    }

    private Stream<MailNotes<?>> all() {
        return features.get().stream().flatMap(feature -> feature.mailNotes().stream());
    }

    private <T> long remove(MailNotes<T> notes, List<User> users, Predicate<Map.Entry<String, T>> goes) {
        List<Records<T>> tables = notes.ofUser()
                ? users.stream()
                        .map(user -> notes.kind().inTable(server.store(), MemoTables.userTable(user.storedAs())))
                        .toList()
                : List.of(notes.kind().in(server.store()));
        long count = 0;
        for (Records<T> table : tables) {
            List<String> keys =
                    table.entries("").filter(goes).map(Map.Entry::getKey).toList();
            table.remove(keys.stream());
            count += keys.size();
        }
        return count;
    }
}
