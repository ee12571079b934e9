package org.posthouse.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.posthouse.mailstore.service.StoreSnapshot.Folder;

/// Follows the saved public or shared folders to the virtual servers that have them now.
///
/// The directory does not list these folders. A top-level one has moved if its server lacks it, and another has a
/// folder of its tree with the same name and UIDVALIDITY. A restore changes that value, so a namesake that the restore
/// point does not know also counts if it has a saved message.
final class CommunalParts {
    private static final int PAGES_COMPARED = 8;

    private final Restoring job;
    private final ClusterImage image;
    private final String owner;
    /// The live folders of each server that was asked, by name.
    private final Map<String, Map<String, Folder>> live = new HashMap<>();

    /// Folders that were saved on one server, and belong on the same or another.
    record Part(String from, String to, Point.Account account) {}

    /// @param owner `public` or `shared`
    CommunalParts(Restoring job, ClusterImage image, String owner) {
        this.job = job;
        this.image = image;
        this.owner = owner;
    }

    /// What a server had at a restore point, and what has come to it since.
    ///
    /// @param wanted a top-level name, or `""`. If this server had no such tree, one that another has lost counts
    ///     too: it may have moved here before it was deleted.
    List<Part> of(Point point, String group, String wanted) throws IOException {
        List<Part> parts = new ArrayList<>();
        List<Part> lost = new ArrayList<>();
        for (var server : point.servers().entrySet()) {
            String from = server.getKey();
            Point.Ref ref = server.getValue().accounts().get(owner);
            boolean own = from.equals(group);
            if (ref == null || (!own && wanted.isEmpty() && live(group).isEmpty())) {
                continue;
            }
            Point.Account saved = job.reader().account(ref, owner);
            Map<String, List<Folder>> byHome = new TreeMap<>(own ? Map.of(group, new ArrayList<>()) : Map.of());
            for (var tree : trees(saved).entrySet()) {
                Optional<String> home = movedTo(
                        point,
                        saved,
                        tree.getValue(),
                        from,
                        own ? image.virtualServers().keySet() : Set.of(group));
                if (own || home.isPresent()) {
                    byHome.computeIfAbsent(home.orElse(from), _ -> new ArrayList<>())
                            .addAll(tree.getValue());
                } else if (tree.getKey().equalsIgnoreCase(wanted) && !live(from).containsKey(tree.getKey())) {
                    String to = movedTo(
                                    point,
                                    saved,
                                    tree.getValue(),
                                    from,
                                    image.virtualServers().keySet())
                            .orElse(group);
                    lost.add(new Part(from, to, only(saved, tree.getValue(), false)));
                }
            }
            byHome.forEach((to, folders) -> parts.add(new Part(from, to, only(saved, folders, from.equals(to)))));
        }
        if (parts.stream()
                .flatMap(part -> trees(part.account).keySet().stream())
                .noneMatch(wanted::equalsIgnoreCase)) {
            parts.addAll(lost);
        }
        return parts;
    }

    static String top(Folder folder) {
        return folder.name().split("/", 2)[0];
    }

    private static Map<String, List<Folder>> trees(Point.Account saved) {
        return saved.mailbox().folders().stream()
                .collect(Collectors.groupingBy(CommunalParts::top, TreeMap::new, Collectors.toList()));
    }

    private Optional<String> movedTo(
            Point point, Point.Account saved, List<Folder> tree, String from, Set<String> candidates)
            throws IOException {
        if (candidates.contains(from) && live(from).containsKey(top(tree.getFirst()))) {
            return Optional.empty(); // the usual case, for which no other server is asked
        }
        for (String other : candidates) {
            for (Folder folder : tree) {
                Folder present = live(other).get(folder.name());
                if (present != null
                        && (present.uidValidity() == folder.uidValidity()
                                || (!wasOn(point, other, folder) && sharesMail(saved, folder, other, present)))) {
                    return Optional.of(other).filter(_ -> !live(from).containsKey(top(folder)));
                }
            }
        }
        return Optional.empty();
    }

    private boolean wasOn(Point point, String group, Folder namesake) throws IOException {
        Optional<Point.Ref> ref = Optional.ofNullable(point.servers().get(group))
                .map(server -> server.accounts().get(owner));
        return ref.isPresent()
                && trees(job.reader().read(ref.get(), Point.Account.class)).containsKey(top(namesake));
    }

    /// Compares the newest saved messages, which are the last to expire.
    private boolean sharesMail(Point.Account saved, Folder folder, String group, Folder present) throws IOException {
        Set<Long> marks = new HashSet<>();
        for (StoreSnapshot.Page page :
                folder.pages().reversed().stream().limit(PAGES_COMPARED).toList()) {
            for (var item : job.reader().readableItems(saved.items(folder, page))) {
                marks.add(MailRestore.mark(item.message()));
            }
        }
        for (StoreSnapshot.Page page : present.pages()) {
            if (job.live().of(group).messages(present.id(), page.firstUid()).stream()
                    .map(MailRestore::mark)
                    .anyMatch(marks::contains)) {
                return true;
            }
        }
        return false;
    }

    /// A server that is down must not block the restore of another.
    private Map<String, Folder> live(String group) {
        return live.computeIfAbsent(group, _ -> {
            try {
                return image.virtualServers().containsKey(group)
                        ? MailRestore.byName(job.live().of(group).account(owner))
                        : Map.of();
            } catch (IOException e) {
                job.note("Folders that have moved may not be recognised: " + FileFailures.reason(e));
                return Map.of();
            }
        });
    }

    /// @param staying whether it keeps what belongs to no folder
    private static Point.Account only(Point.Account saved, List<Folder> folders, boolean staying) {
        StoreSnapshot.Account all = saved.mailbox();
        return new Point.Account(
                staying
                        ? new StoreSnapshot.Account(all.subscriptions(), all.metadata(), folders)
                        : new StoreSnapshot.Account(List.of(), List.of(), folders),
                saved.listings());
    }
}
