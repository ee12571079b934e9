package org.posthouse.backup;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.posthouse.budget.LruMap;
import org.posthouse.mail.Flags;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Acl;
import org.posthouse.mailstore.Annotation;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.SavedMetadata;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.actions.RestoreStep;
import org.posthouse.mailstore.index.ReadMarks;
import org.posthouse.mailstore.remote.FolderWriter;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.posthouse.mailstore.service.StoreSnapshot.Folder;

/// Writes saved folders of one virtual server into one store. Each is filled under another name and then takes its own,
/// so a failure leaves the folder that is there untouched.
final class MailRestore {
    private static final String STAGING = "Restore in progress";
    private static final int SHARED_BODIES_MAX = 100_000;
    private static final int MARKS_AT_ONCE = 50_000;

    private final PackReader reader;
    private final Function<String, UserMail> mail;
    private final StoreSnapshot live;
    private final ResultDraft report;
    private final long ageSeconds;
    private final RestoredNumbers numbers;

    /// Where bodies are by now that several messages had, so that they are stored once again.
    private final LruMap<Long, Action.MessageRef> shared = LruMap.ofSize(SHARED_BODIES_MAX);

    /// Whose mail goes where, by names in the store.
    ///
    /// @param below `""` for its own place, or a folder with `/` at its end
    record Route(String from, String to, String below) {
        String renamed(String user) {
            return user.equals(from) ? to : user;
        }

        /// The lists of public folders mean something else in any other mailbox.
        boolean keepsRights() {
            return from.equals(Mailbox.PUBLIC) ? to.equals(from) : below.isEmpty() || to.equals(Mailbox.SHARED);
        }
    }

    /// @param mail by name in the store
    /// @param live what the store had before
    /// @param age of the restore point
    MailRestore(
            PackReader reader, Function<String, UserMail> mail, StoreSnapshot live, Duration age, ResultDraft report) {
        this.reader = reader;
        this.mail = mail;
        this.live = live;
        this.report = report;
        this.ageSeconds = Math.max(1, age.toSeconds());
        this.numbers = new RestoredNumbers(live, ageSeconds);
    }

    RestoredNumbers numbers() {
        return numbers;
    }

    /// Restores all that a user had.
    ///
    /// @param resumed whether folders that have all their saved messages count as done
    void account(Point.Account saved, Route route, boolean resumed) throws IOException {
        List<Folder> folders = saved.mailbox().folders();
        folders(saved, folders, route, resumed);
        if (!route.below.isEmpty()) {
            return;
        }
        UserMail user = mail.apply(route.to);
        Set<String> names = folders.stream().map(Folder::name).collect(Collectors.toSet());
        for (String name : saved.mailbox().subscriptions()) {
            if (!names.contains(name)) {
                user.execute(new Action.Subscribe(user.user(), name, true));
            }
        }
        annotate(user, 0, saved.mailbox().metadata(), route);
        dropDefaults(user, saved, resumed ? List.of() : live.account(route.to).subscriptions());
    }

    /// Removes what a new user gets, and the saved one did not have.
    ///
    /// @param kept subscriptions that stay
    static void dropDefaults(UserMail user, Point.Account saved, List<String> kept) throws IOException {
        Set<String> names = byName(saved.mailbox()).keySet();
        List<UserMail.Folder> now = user.folders();
        Set<String> subscribed = new HashSet<>(saved.mailbox().subscriptions());
        subscribed.addAll(kept);
        for (UserMail.Folder each : now) { // A new user is subscribed to Sent and the like; this one may not have been.
            if (each.subscribed() && !each.specialUse().isEmpty() && !subscribed.contains(each.name())) {
                user.execute(new Action.Subscribe(user.user(), each.name(), false));
            }
        }
        for (UserMail.Folder extra : now) { // A new user gets Sent and the like; this one may have renamed them.
            if (!names.contains(extra.name())
                    && !extra.specialUse().isEmpty()
                    && extra.uidNext() == 1
                    && now.stream().noneMatch(other -> other.name().startsWith(extra.name() + "/"))) {
                user.execute(new Action.Delete(user.user(), extra.name()));
            }
        }
    }

    void folders(Point.Account saved, List<Folder> folders, Route route, boolean resumed) throws IOException {
        UserMail user = mail.apply(route.to);
        Map<String, Folder> present = byName(live.account(route.to));
        Set<String> subscribed = new HashSet<>(saved.mailbox().subscriptions());
        for (Folder folder : restorable(folders)) {
            String name = route.below + folder.name();
            Optional<Folder> old = Optional.ofNullable(present.get(name));
            if (!MailboxNames.fits(name)) {
                report.problem(
                        shown(route.from, folder) + ": the name is too long for a restored copy; use --in-place");
                continue;
            }
            if (resumed && old.isPresent() && complete(saved, folder, old.get())) {
                report.count(folder.messages(), folder.bytes());
            } else {
                folder(user, saved, folder, route, present, UidSet.EMPTY);
            }
            if (subscribed.contains(folder.name()) || !route.below.isEmpty()) {
                user.execute(new Action.Subscribe(user.user(), name, true));
            }
        }
    }

    /// Without that of a restore that was under way during the backup.
    static List<Folder> restorable(List<Folder> folders) {
        return folders.stream().filter(folder -> !isStaging(folder)).toList();
    }

    static boolean isStaging(Folder folder) {
        return (folder.name() + "/").startsWith(STAGING + "/");
    }

    static Map<String, Folder> byName(StoreSnapshot.Account account) {
        return account.folders().stream().collect(Collectors.toMap(Folder::name, folder -> folder));
    }

    static String shown(String storedAs, Folder folder) {
        return shown(storedAs, folder.name());
    }

    static String shown(String storedAs, String folder) {
        return storedAs.replaceFirst("#\\d+$", "") + ", " + folder;
    }

    /// @param skipped saved messages to leave out
    void folder(
            UserMail user, Point.Account saved, Folder folder, Route route, Map<String, Folder> present, UidSet skipped)
            throws IOException {
        Optional<Folder> old = Optional.ofNullable(present.get(route.below + folder.name()));
        long uidNext = numbers.uidNext(user, folder, route, present);
        Filling filling = new Filling();
        long id;
        try {
            id = filling.fill(user, saved, folder, uidNext, skipped);
        } catch (IOException e) {
            if (!StoreException.caused(e, StoreException.Kind.GONE)) {
                throw e;
            }
            shared.clear(); // Somebody has already deleted a restored message whose body was to be shared.
            report.count(-filling.messages, -filling.bytes);
            filling = new Filling();
            id = filling.fill(user, saved, folder, uidNext, skipped);
        }
        // Clients see the staging folder. A message that they took from it must not replace its original.
        if (filling.messages > 0 && count(user, id) < filling.messages) {
            throw new IOException(shown(route.from, folder) + " is not restored: somebody has changed the folder '"
                    + STAGING + "'; run the restore again");
        }
        annotate(user, id, withoutFirstId(PublicRestore.metadata(folder, route, present)), route);
        if (route.below.isEmpty() && route.from.equals(route.to)) {
            noteFirstId(user, id, folder);
        }

        var install = new RestoreStep.Install(
                id,
                route.below + folder.name(),
                route.below.isEmpty() ? folder.specialUse() : "",
                rights(folder, route, present),
                folder.uidValidity() + ageSeconds,
                old.map(Folder::id).orElse(0L),
                old.isEmpty() ? UidSet.EMPTY : alike(live, old.get(), filling.restored.build()));
        user.execute(new Action.Restore(new RestoreStep.InstallWithDeliveries(install)));
        filling.lost.forEach((why, uids) ->
                report.problem(shown(route.from, folder) + ": UIDs " + uids.build() + " are not restored: " + why));
    }

    /// A folder that is still in use, under any name, says who has access: a right may have been revoked since.
    private Acl rights(Folder saved, Route route, Map<String, Folder> present) {
        SortedMap<String, Rights> acl = new TreeMap<>();
        if (!route.keepsRights()) {
            return new Acl(acl);
        }
        Optional<Folder> current = inUse(saved, route, present);
        if (current.isPresent()) {
            current.get().acl().forEach((identifier, letters) -> acl.put(identifier, Rights.of(letters)));
        } else {
            saved.acl().forEach((identifier, letters) -> acl.put(route.renamed(identifier), Rights.of(letters)));
        }
        return new Acl(acl);
    }

    /// Returns the folder in use, but not one that a new store has made. A move changes its id, and a restore its
    /// UIDVALIDITY.
    private static Optional<Folder> inUse(Folder saved, Route route, Map<String, Folder> present) {
        return Optional.ofNullable(present.get(saved.name()))
                .filter(folder ->
                        folder.uidNext() > 1 || folder.uidValidity() == saved.uidValidity() || wasRestored(folder))
                .or(() -> present.values().stream()
                        .filter(folder -> route.from.equals(route.to) && isSame(saved, folder))
                        .findFirst());
    }

    private static boolean wasRestored(Folder folder) {
        return withoutFirstId(folder.metadata()).size() < folder.metadata().size();
    }

    private static boolean isSame(Folder saved, Folder present) {
        return present.id() == saved.id() && present.uidValidity() == saved.uidValidity();
    }

    static List<SavedMetadata> withoutFirstId(List<SavedMetadata> metadata) {
        return metadata.stream()
                .filter(each -> !each.entry().equals(Annotation.FIRST_ID))
                .toList();
    }

    /// The id by which JMAP clients know a folder.
    static String firstId(Folder saved) {
        return saved.metadata().stream()
                .filter(each -> each.entry().equals(Annotation.FIRST_ID))
                .map(SavedMetadata::value)
                .findFirst()
                .orElse(Long.toString(saved.id()));
    }

    /// A folder that returns to its place keeps its JMAP id, unless it has no room for more metadata.
    private static void noteFirstId(UserMail user, long id, Folder saved) throws IOException {
        String first = firstId(saved);
        try {
            user.execute(new Action.Annotate(id, user.user(), List.of(new Annotation(Annotation.FIRST_ID, first))));
        } catch (IOException e) {
            if (!StoreException.caused(e, StoreException.Kind.TOO_MANY_ANNOTATIONS)) {
                throw e;
            }
        }
    }

    private static long count(UserMail user, long folderId) throws IOException {
        long count = 0;
        for (List<UserMail.Message> some = user.messages(folderId, 0);
                !some.isEmpty();
                some = user.messages(folderId, some.getLast().uid())) {
            count += some.size();
        }
        return count;
    }

    void annotate(UserMail user, long folderId, List<SavedMetadata> entries, Route route) throws IOException {
        for (SavedMetadata each : entries) {
            String whose = each.user().isEmpty()
                    ? user.user()
                    : mail.apply(route.renamed(each.user())).user();
            if (route.to.equals(Mailbox.PUBLIC) && each.entry().equals(ReadMarks.ENTRY)) {
                mark(user, folderId, whose, UidSet.parse(each.value()));
            } else {
                user.execute(new Action.Annotate(folderId, whose, List.of(new Annotation(each.entry(), each.value()))));
            }
        }
    }

    static void mark(UserMail user, long folderId, String reader, UidSet seen) throws IOException {
        for (long from = 0; from < seen.count(); from += MARKS_AT_ONCE) {
            UidSet some = seen.slice(from, from + MARKS_AT_ONCE);
            user.execute(new Action.AsReader<>(
                    reader,
                    new Action.StoreFlags(
                            folderId, some, Action.Change.ADD, Flags.of(Flags.SEEN), OptionalLong.empty())));
        }
    }

    private boolean complete(Point.Account saved, Folder folder, Folder present) throws IOException {
        return folder.messages() > 0
                && present.messages() >= folder.messages()
                && saved(saved, folder, present).count() >= folder.messages();
    }

    /// The messages of a present folder that a saved one has too.
    UidSet saved(Point.Account saved, Folder folder, Folder present) throws IOException {
        LongStream.Builder marks = LongStream.builder();
        for (StoreSnapshot.Page page : folder.pages()) {
            for (Point.Item item : reader.readableItems(saved.items(folder, page))) {
                marks.add(mark(item.message()));
            }
        }
        return alike(live, present, marks.build());
    }

    /// The messages of a folder that have one of these marks.
    static UidSet alike(StoreSnapshot store, Folder folder, LongStream marks) throws IOException {
        long[] sorted = marks.sorted().toArray();
        UidSet.Builder found = new UidSet.Builder();
        for (StoreSnapshot.Page page : folder.pages()) {
            for (StoreSnapshot.Message message : store.messages(folder.id(), page.firstUid())) {
                if (Arrays.binarySearch(sorted, mark(message)) >= 0) {
                    found.add(message.uid());
                }
            }
        }
        return found.build();
    }

    /// Tells a message from others in any store: by its date, size and checksum.
    static long mark(StoreSnapshot.Message message) {
        long odd = 0x9e3779b97f4a7c15L;
        return (message.date() * odd + message.body().length()) * odd
                + message.body().crc32c();
    }

    static Action.NewMessage with(StoreSnapshot.Message message, NewBody body) {
        return new Action.NewMessage(
                body, Flags.ofNames(message.flags()), new Action.Stamp(message.date(), message.zoneMinutes()));
    }

    /// One attempt to fill the staging folder.
    private final class Filling {
        final LongStream.Builder restored = LongStream.builder();
        final Map<String, UidSet.Builder> lost = new TreeMap<>();
        final LruMap<Long, Action.MessageRef> sharing = LruMap.ofSize(SHARED_BODIES_MAX);
        long messages;
        long bytes;

        long fill(UserMail user, Point.Account saved, Folder folder, long uidNext, UidSet skipped) throws IOException {
            try (FolderWriter writer = user.writer(
                    Action.ImportFolder.named(STAGING).uids(0, uidNext).replacing())) {
                for (StoreSnapshot.Page page : folder.pages()) {
                    try {
                        for (Point.Item item : reader.items(saved.items(folder, page))) {
                            if (!skipped.contains(item.message().uid())) {
                                add(writer, item);
                            }
                        }
                    } catch (DamagedException e) {
                        lost(e).add(
                                        Math.max(1, page.firstUid()),
                                        Math.min(folder.uidNext(), page.firstUid() + StoreSnapshot.PAGE_UIDS) - 1);
                    }
                }
                long id = writer.finish();
                sharing.forEach((body, ref) -> shared.put(body, new Action.MessageRef(id, ref.uid())));
                sharing.clear();
                return id;
            }
        }

        private void add(FolderWriter writer, Point.Item item) throws IOException {
            StoreSnapshot.Message message = item.message();
            Optional<Action.MessageRef> same = shared.get(message.body().bodyId());
            try (InputStream body = same.isPresent() ? InputStream.nullInputStream() : reader.open(item.eml())) {
                writer.add(new Action.ImportMessage(
                        message.uid(), "", with(message, writer.upload(body)), message.saved(), same));
            } catch (DamagedException e) {
                lost(e).add(message.uid());
                return;
            }
            if (message.shared() && same.isEmpty()) {
                sharing.put(message.body().bodyId(), new Action.MessageRef(0, message.uid()));
            }
            restored.add(mark(message));
            messages++;
            bytes += message.body().length();
            report.count(1, message.body().length());
        }

        private UidSet.Builder lost(DamagedException why) {
            return lost.computeIfAbsent(why.getMessage(), _ -> new UidSet.Builder());
        }
    }
}
