package org.posthouse.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.mail.UnicodeCasemap;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.remote.FolderWriter;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.posthouse.mailstore.service.StoreSnapshot.Folder;

/// `restore mailbox`, `folder` and `message`. Each looks back through the restore points for the newest that has what
/// is wanted, since people seldom know when they lost it.
final class UserRestore {
    private static final int MATCHES_MAX = 200;

    private final Restoring job;
    private final ResultDraft report;
    private final ClusterImage image;
    private final String user;
    private final Iterator<String> points;
    private final Queue<Version> ofLastPoint = new ArrayDeque<>();
    private Optional<Home> home = Optional.empty();
    private String wantedTree = "";
    private CommunalParts communal; // null until it is needed

    /// Where somebody's mail is.
    private record Home(String group, String storedAs) {}

    /// The mailbox in one restore point. Public or shared folders have several, if some have moved.
    ///
    /// @param from the server that held it
    /// @param to the server to which it has moved, or `""` if the directory or the operator names that
    private record Version(Point point, String from, String to, Point.Account account) {
        List<Folder> folders() {
            return account.mailbox().folders();
        }
    }

    private record Found(BackupResult.Match match, Point.Item item, String point, String movedTo) {}

    /// @param user an address, `shared:SERVER` or `public:SERVER`
    UserRestore(Restoring job, String user, long at) throws IOException {
        this.job = job;
        this.report = job.report();
        this.image = job.host().newest();
        this.user = user;
        this.points = job.repository().points(at).iterator();
    }

    private static Optional<Home> home(ClusterImage image, String user) {
        String[] parts = user.split(":", 2);
        if (parts.length == 2 && Mailbox.communal(parts[0])) {
            return Optional.of(new Home(image.storageGroup(parts[1]), parts[0]))
                    .filter(found -> image.virtualServers().containsKey(found.group));
        }
        return Optional.ofNullable(
                        image.directory().users().get(image.directory().currentAddress(user)))
                .or(() -> image.directory().removed(user).map(DirectoryImage.Removed::user))
                .map(found -> new Home(found.virtualServer(), found.storedAs()));
    }

    /// The next older version, always of the same person: an address may have been somebody else's before.
    private Optional<Version> older() throws IOException {
        while (ofLastPoint.isEmpty() && points.hasNext()) {
            String id = points.next();
            try {
                Point point = job.point(id);
                Optional<Home> whose = home.or(() -> home(image, user));
                List<Version> found = whose.isEmpty() ? List.of() : versions(point, whose.get());
                if (found.isEmpty() && home.isEmpty()) {
                    whose = home(
                            job.reader()
                                    .read(point.cluster(), Point.Configuration.class)
                                    .image(),
                            user);
                    found = whose.isEmpty() ? List.of() : versions(point, whose.get());
                }
                home = found.isEmpty() ? home : whose;
                ofLastPoint.addAll(found);
            } catch (DamagedException e) {
                report.problem(id + " was skipped: " + e.getMessage());
            }
        }
        if (home.isEmpty()) {
            throw new IOException("no readable restore point has mail of " + user);
        }
        return Optional.ofNullable(ofLastPoint.poll());
    }

    private List<Version> versions(Point point, Home whose) throws IOException {
        if (Mailbox.communal(whose.storedAs)) {
            communal = communal == null ? new CommunalParts(job, image, whose.storedAs) : communal;
            return communal.of(point, whose.group, wantedTree).stream()
                    .map(part -> new Version(
                            point, part.from(), part.to().equals(whose.group) ? "" : part.to(), part.account()))
                    .toList();
        }
        if (job.reader().erased().ledger.hasUser(whose.storedAs)) {
            throw new IOException(user + " was erased, and nothing of that user can be restored");
        }
        Optional<String> holder = point.holder(whose.storedAs, whose.group);
        if (holder.isEmpty()) {
            String group = point.tableHolders().get(MemoTables.userTable(whose.storedAs));
            return group == null ? List.of() : List.of(new Version(point, group, "", Point.Account.NONE));
        }
        Point.Ref ref = point.servers().get(holder.get()).accounts().get(whose.storedAs);
        return List.of(new Version(point, holder.get(), "", job.reader().account(ref, whose.storedAs)));
    }

    private Home destination(String into, String movedTo) throws IOException {
        Home to = into.isEmpty() && !movedTo.isEmpty() ? new Home(movedTo, home.orElseThrow().storedAs) : named(into);
        if (to.storedAs.equals(Mailbox.PUBLIC) && !home.orElseThrow().storedAs.equals(Mailbox.PUBLIC)) {
            throw new IOException("only public folders are restored into public folders");
        }
        return to;
    }

    private Home named(String into) throws IOException {
        if (!into.isEmpty()) {
            return home(image, into).orElseThrow(() -> new IOException("there is no user " + into));
        }
        return home(image, user)
                .filter(now -> now.storedAs.equals(home.orElseThrow().storedAs))
                .orElseThrow(() -> new IOException(
                        "the " + user + " of the backup is not a user here; choose a target with --into ADDRESS"));
    }

    String listFolders() throws IOException {
        Map<String, BackupResult.Folder> all = new TreeMap<>();
        for (Optional<Version> version = older(); version.isPresent(); version = older()) {
            for (Folder folder : version.get().folders()) {
                all.merge(
                        folder.name(),
                        new BackupResult.Folder(
                                folder.name(),
                                folder.messages(),
                                folder.bytes(),
                                version.get().point.id()),
                        (newer, older) -> newer.messages() == 0 && older.messages() > 0 ? older : newer);
            }
        }
        report.folders.addAll(all.values());
        return "";
    }

    String folders(BackupRequest.RestoreFolders request) throws IOException {
        wantedTree = request.folder().replaceAll("^/", "").split("/", 2)[0];
        Version newest = newestWith(request.folder());
        String below = "";
        for (Version each : request.folder().isEmpty() && communal != null
                ? versions(newest.point, home.orElseThrow())
                : List.of(newest)) {
            String place = restore(each, request);
            below = place.isEmpty() ? below : place;
        }
        return job.summary(below);
    }

    /// @return as [MailRestore.Route#below]
    private String restore(Version chosen, BackupRequest.RestoreFolders request) throws IOException {
        List<Folder> folders = tree(chosen, request.folder());
        Home to = destination(request.into(), chosen.to);
        StoreSnapshot live = job.live().of(to.group);
        Map<String, Folder> present = MailRestore.byName(live.account(to.storedAs));
        boolean occupied = folders.stream()
                .map(folder -> present.get(folder.name()))
                .anyMatch(folder -> folder != null && folder.messages() > 0);
        report.point = chosen.point.id();
        var route = new MailRestore.Route(
                home.orElseThrow().storedAs, to.storedAs, Restoring.below(request.place(), occupied, report.point));
        MailRestore restore = job.mailRestore(to.group, chosen.point);
        ServerRestore server = job.serverRestore(chosen.point.servers().get(chosen.from), to.group, chosen.point);
        if (route.from().equals(route.to())) {
            server.threadsOf(to.storedAs);
        }
        if (request.place() == BackupRequest.Place.MISSING) {
            MissingRestore missing = new MissingRestore(job, to.group, chosen.point);
            missing.folders(chosen.account, folders, route);
            if (request.folder().isEmpty() && route.from().equals(route.to())) {
                server.missingItemsOf(Set.of(to.storedAs));
            }
            missing.addNotes();
        } else if (request.folder().isEmpty()) {
            if (!folders.isEmpty()) {
                restore.account(chosen.account, route, false);
            }
            if (route.from().equals(route.to())) {

                server.recordsOf(Set.of(to.storedAs));
                if (LegalHolds.has(image, to.storedAs)) {
                    server.heldMail(to.storedAs, false);
                }
            }
        } else {
            restore.folders(chosen.account, folders, route, false);
        }
        if (request.folder().isEmpty() && !route.from().equals(route.to())) {
            Set<String> left = server.nounsOf(route.from());
            if (!left.isEmpty()) {
                report.noteOnce("Another user gets only the mail. Not restored: " + String.join("; ", left) + ".");
            }
        }
        job.warnOfQuotas(to.group, Set.of(to.storedAs), route.below());
        return route.below();
    }

    /// The newest version in which the folder has mail, or else exists.
    private Version newestWith(String name) throws IOException {
        Optional<Version> empty = Optional.empty();
        for (Optional<Version> version = older(); version.isPresent(); version = older()) {
            List<Folder> folders = tree(version.get(), name);
            if (folders.stream().anyMatch(folder -> folder.messages() > 0)) {
                return version.get();
            }
            empty = empty.isEmpty() && (name.isEmpty() || !folders.isEmpty()) ? version : empty;
        }
        return empty.orElseThrow(() -> new IOException("no readable restore point has a folder '" + name + "' of "
                + user + "; 'posthouse backup list " + user + "' shows the folders"));
    }

    /// A folder with those below it. Case counts only where it tells two apart.
    private static List<Folder> tree(Version version, String typed) {
        String name = typed.replaceAll("^/|/$", "");
        UnaryOperator<String> key =
                version.folders().stream().anyMatch(folder -> folder.name().equals(name))
                        ? text -> text
                        : UnicodeCasemap::key;
        return version.folders().stream()
                .filter(folder ->
                        typed.isEmpty() || key.apply(folder.name() + "/").startsWith(key.apply(name + "/")))
                .toList();
    }

    String messages(BackupRequest.RestoreMessages request) throws IOException {
        List<Found> found = search(new WordSearch(request.words()));
        if (!request.picked().isEmpty() && !request.picked().contains("all")) {
            found.removeIf(each -> !request.picked().contains(each.match.id()));
        }
        found.forEach(each -> report.matches.add(each.match));
        if (found.isEmpty() || (found.size() > 1 && request.picked().isEmpty())) {
            report.problem(
                    found.isEmpty()
                            ? "no message matches"
                            : found.size() + " messages match; add --pick ID, or --pick all");
            return "Nothing is restored.";
        }
        report.point = found.getFirst().point;
        String below = Restoring.below(request.place(), false, report.point);
        for (var some :
                found.stream().collect(Collectors.groupingBy(Found::movedTo)).entrySet()) {
            append(some.getValue(), destination(request.into(), some.getKey()), below);
        }
        return job.summary(below);
    }

    private void append(List<Found> found, Home to, String below) throws IOException {
        StoreSnapshot live = job.live().of(to.group);
        Map<String, Folder> present = MailRestore.byName(live.account(to.storedAs));
        for (Found each : found) {
            String name = below + each.match.folder();
            StoreSnapshot.Message message = each.item.message();
            if (present.containsKey(name)
                    && !MailRestore.alike(live, present.get(name), LongStream.of(MailRestore.mark(message)))
                            .isEmpty()) {
                report.notes.add(each.match.id() + " is still in " + name + ".");
                continue;
            }
            Action.ImportFolder folder = Action.ImportFolder.named(name);
            try (FolderWriter writer = job.host()
                    .mail(to.group, to.storedAs)
                    .writer(present.containsKey(name) ? folder : folder.subscribe())) {
                job.append(writer, each.item);
                writer.finish();
            }
        }
        job.warnOfQuotas(to.group, Set.of(to.storedAs), "");
    }

    /// Reads each message once, however many restore points have it.
    private List<Found> search(WordSearch words) throws IOException {
        List<Found> found = new ArrayList<>();
        Set<Point.Ref> listings = new HashSet<>();
        Set<Long> seen = new HashSet<>();
        for (Optional<Version> version = older(); version.isPresent(); version = older()) {
            for (Folder folder : version.get().folders()) {
                for (StoreSnapshot.Page page : folder.pages()) {
                    Point.Ref ref = version.get().account.items(folder, page);
                    for (Point.Item item : listings.add(ref) ? job.reader().readableItems(ref) : new Point.Item[0]) {
                        Version in = version.get();
                        match(words, folder, item, seen)
                                .ifPresent(match -> found.add(new Found(match, item, in.point.id(), in.to)));
                    }
                    if (found.size() > MATCHES_MAX) {
                        throw new IOException("more than " + MATCHES_MAX + " messages match; give more words");
                    }
                }
            }
        }
        job.reader()
                .damaged()
                .forEach(pack -> report.notes.add(pack + " is missing or damaged, and was only partly searched."));
        return found;
    }

    private Optional<BackupResult.Match> match(WordSearch words, Folder folder, Point.Item item, Set<Long> seen)
            throws IOException {
        long mark = MailRestore.mark(item.message());
        if (seen.contains(mark)) {
            return Optional.empty();
        }
        try (InputStream body = job.reader().open(item.eml())) {
            seen.add(mark);
            return words.match(body)
                    .map(header -> new BackupResult.Match(
                            HexFormat.of().toHexDigits((int) mark),
                            folder.name(),
                            item.message().date(),
                            WordSearch.field(header, "From"),
                            WordSearch.field(header, "Subject")));
        } catch (DamagedException _) {
            return Optional.empty();
        }
    }
}
