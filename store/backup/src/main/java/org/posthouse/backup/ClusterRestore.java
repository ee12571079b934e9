package org.posthouse.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.io.function.IOFunction;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.recovery.UnsettledMail;
import org.posthouse.cluster.tables.BackupStatus.Field;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.cluster.tables.RestoreProgress;
import org.posthouse.cluster.tables.TableKind;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.service.StoreSnapshot;

/// `restore cluster` and `restore server`.
final class ClusterRestore {
    private final Restoring job;
    private final BackupNode host;
    private final Point point;
    private final Point.Configuration saved;
    private final ConfigurationRestore configuration;

    ClusterRestore(Restoring job, long at) throws IOException {
        this.job = job;
        host = job.host();
        try {
            point = job.point(job.repository().points(at).getFirst());
            saved = job.erased()
                    .begin(point, job.reader().read(point.cluster(), Point.Configuration.class), job.report());
        } catch (DamagedException e) {
            throw new IOException(e.getMessage() + "; choose an earlier restore point with --at", e);
        }
        if (saved.image().featureLevel() > host.image().featureLevel()) {
            throw new IOException("a newer release has written this restore point; upgrade first,"
                    + " then run 'posthouse upgrade --finish'");
        }
        configuration = new ConfigurationRestore(host, saved.image(), job.report());
        job.report().point = point.id();
        for (String mail : new UnsettledMail(saved.image()).names()) {
            job.note("Warning: " + point.mayLack(mail) + "; restore that from an earlier point.");
        }
    }

    /// The time of the point to restore: unless one is asked for, that of an unfinished [LiveRestore].
    static long resumedAt(ClusterImage image, long at) {
        return BackupRequest.timeOf(Field.RESTORING_CLUSTER.text(image))
                .filter(_ -> at == Long.MAX_VALUE && RestoreProgress.of(image).isPresent())
                .map(Instant::getEpochSecond)
                .orElse(at);
    }

    /// @param offline whether users wait until all mail is back
    String cluster(boolean inPlace, boolean offline) throws IOException {
        ClusterImage image = host.newest();
        if (RestoreProgress.of(image).isEmpty()) {
            start(inPlace, offline);
        } else if (Field.RESTORING_CLUSTER.text(image).equals(point.id())) {
            fill(new LiveRestore(job, point), true);
        } else if (inPlace) {
            host.require(UpdateRegistry.of("", Field.RESTORE_PENDING.set(true), Field.RESTORING_CLUSTER.set("")));
            LiveRestore.clear(host);
            host.require(
                    UpdateRegistry.of("", Field.RESTORE_PROGRESS.set(""), Field.RESTORING_CLUSTER.set(point.id())));
            start(true, true);
        } else {
            throw new IOException("the restore of another point has not finished. Repeat it without --at,"
                    + " or give --in-place or --abandon");
        }
        return finish();
    }

    private void start(boolean inPlace, boolean offline) throws IOException {
        boolean resumed = Field.RESTORING_CLUSTER.text(host.newest()).equals(point.id());
        boolean occupied = false;
        try (HeldSnapshots before = new HeldSnapshots(host)) {
            for (StoreSnapshot store : before.all().values()) {
                occupied |= hasMail(store);
            }
        }
        if (occupied && !inPlace && !resumed) {
            throw new IOException("this cluster has mail. Restore into a new one, or give --in-place"
                    + " to set its users, passwords, settings and folders back to "
                    + point.id());
        }
        if (!occupied) {
            host.require(UpdateRegistry.of("", Field.RESTORING_CLUSTER.set(point.id())));
            host.require(UpdateRegistry.of("", Field.RESTORE_PENDING.set(true)));
        }
        markCopy();
        host.addKeys(saved.keys());
        configuration.settings(point.id());
        if (host.audit().isPresent()) {
            AuditBackup.restore(host.audit().get(), job, point);
        }
        for (String group : point.servers().keySet()) {
            configuration.server(group);
        }
        Deprovisioned leavers = Deprovisioned.since(saved.image(), host.newest());
        // First, so that no user is without their second factor.
        boolean own =
                occupied && !resumed && host.image().id().equals(saved.image().id());
        configuration.registry(
                own
                        ? Set.of(TableKind.Restore.ALWAYS)
                        : Set.of(TableKind.Restore.ALWAYS, TableKind.Restore.UNLESS_REVOKED));
        leavers.putBack(host);
        configuration.directory(
                leavers.disabledIn(occupied ? atPresentHomes() : saved.image().directory()), occupied);
        LiveRestore.clear(host);
        if (occupied || offline) {
            for (String group : occupied
                    ? host.newest().virtualServers().keySet()
                    : point.servers().keySet()) {
                mail(group, "", resumed);
            }
            return;
        }
        LiveRestore restore = new LiveRestore(job, point);
        for (String group : point.servers().keySet()) {
            outline(group);
        }
        restore.begin();
        fill(restore, false);
    }

    /// Whoever restores another cluster's backup may only be trying it, while that cluster runs.
    private void markCopy() throws IOException {
        String id = host.newest().id();
        if (!id.equals(saved.image().id())
                && !id.equals(job.repository().catalog().cluster())) {
            host.require(UpdateRegistry.of("", Field.COPY.set(true)));
        }
    }

    private void noteCopy() throws IOException {
        if (Field.COPY.entry(host.newest()).isPresent()) {
            job.note("This cluster counts as a copy, and sends no restored scheduled mail. If it replaces the"
                    + " original, run 'posthouse backup setup' with --take-over.");
        }
    }

    /// All of a virtual server but the mail in its folders.
    private void outline(String group) throws IOException {
        ClusterImage image = host.newest();
        ServerRestore restore = job.serverRestore(point.servers().get(group), group, point);
        skipIds(image, group, restore);
        restore.news();
        restore.outline(image, users(image, group).getOrDefault(group, Set.of()));
        services(image, group, restore);
        job.live().release(group);
    }

    private void fill(LiveRestore restore, boolean resumed) throws IOException {
        restore.fill(resumed);
        for (var server : point.servers().entrySet()) {
            job.warnOfQuotas(server.getKey(), server.getValue().accounts().keySet(), "");
        }
    }

    private String finish() throws IOException {
        new ErasureLedger(host, job.repository(), job.report())
                .adopt(job.reader().erased().ledger);
        configuration.registry(Set.of(TableKind.Restore.AFTER_MAIL));
        host.require(UpdateRegistry.of(
                "",
                Field.RESTORING_CLUSTER.set(""),
                Field.RESTORE_PENDING.set(""),
                Field.RESTORE_PROGRESS.set(""),
                Field.RESTORED_FROM.set(point.id())));
        List<String> others = host.image().directory().users().keySet().stream()
                .filter(address -> !saved.image().directory().has(address))
                .toList();
        if (!others.isEmpty()) {
            job.note("Users who are not in the backup were kept: " + others.getFirst()
                    + (others.size() > 1 ? " and " + (others.size() - 1) + " more." : "."));
        }
        if (Field.TARGET.entry(host.image()).isEmpty()) {
            job.note("This cluster makes no backups yet: run 'posthouse"
                    + " backup setup' with --to, --key-file and --take-over.");
        }
        noteCopy();
        return job.summary("");
    }

    /// The saved directory, with users and folders where they have moved since: their later mail is there.
    private DirectoryImage atPresentHomes() throws IOException {
        ClusterImage image = host.newest();
        Map<String, DirectoryImage.User> present = Restoring.users(image);
        DirectoryImage rows = saved.image().directory();
        SortedMap<String, DirectoryImage.User> users = new TreeMap<>(rows.users());
        users.replaceAll(
                (_, user) -> user.on(present.getOrDefault(user.storedAs(), user).virtualServer()));
        SortedMap<String, DirectoryImage.Removed> removed = new TreeMap<>(rows.removed());
        removed.replaceAll(
                (name, each) -> each.on(present.getOrDefault(name, each.user()).virtualServer()));
        SortedMap<String, DirectoryImage.Alias> aliases = new TreeMap<>(rows.aliases());
        aliases.replaceAll((address, alias) -> {
            DirectoryImage.Alias now = image.directory().aliases().getOrDefault(address, alias);
            return alias.folderHome().isPresent() && now.folderHome().isPresent() ? now : alias;
        });
        return rows.users(users).removed(removed).aliases(aliases);
    }

    String server(String name, BackupRequest.Place place, boolean mayCreate) throws IOException {
        ClusterImage image = host.newest();
        String group = (image.named().virtualServers().containsKey(name) ? image : saved.image()).storageGroup(name);
        if (!point.servers().containsKey(group) && !image.virtualServers().containsKey(group)) {
            throw new IOException(point.id() + " has no virtual server '" + name + "', but "
                    + saved.image().named().virtualServers().keySet());
        }
        if (image.version() < saved.image().version()) {
            throw new IOException(
                    "the backup is another cluster's: use 'restore cluster', or 'restore mailbox' with --into");
        }
        if (!image.virtualServers().containsKey(group)) {
            if (!mayCreate) {
                throw new IOException(name + " would be created with the programs that the backup names;"
                        + " if you trust this bucket, name it with --from on the command line");
            }
            configuration.server(group);
            SortedMap<String, DirectoryImage.User> users =
                    new TreeMap<>(saved.image().directory().users());
            users.values()
                    .removeIf(user -> !user.virtualServer().equals(group)
                            || image.directory().has(user.address())
                            || !image.directory()
                                    .domains()
                                    .containsKey(user.address()
                                            .substring(user.address().lastIndexOf('@') + 1)));
            configuration.directory(new DirectoryImage(new TreeMap<>(), users, new TreeMap<>()), true);
            place = BackupRequest.Place.IN_PLACE;
        }
        noteMovedAway(image, group);
        if (place == BackupRequest.Place.MISSING) {
            missing(group);
            return job.summary("");
        }
        String below = Restoring.below(place, hasMail(job.live().of(group)), point.id());
        if (below.isEmpty()) {
            markCopy();
            noteCopy();
        }
        mail(group, below, false);
        return job.summary(below);
    }

    private void noteMovedAway(ClusterImage image, String group) {
        Map<String, DirectoryImage.User> present = Restoring.users(image);
        long moved = Restoring.users(saved.image()).values().stream()
                .filter(user -> user.virtualServer().equals(group))
                .filter(user -> !present.getOrDefault(user.storedAs(), user)
                        .virtualServer()
                        .equals(group))
                .count();
        if (moved > 0) {
            job.note("Users left out because they have moved to another virtual server: " + moved + ".");
        }
    }

    private static boolean hasMail(StoreSnapshot store) throws IOException {
        for (String user : store.users()) {
            if (store.account(user).folders().stream().anyMatch(folder -> folder.messages() > 0)) {
                return true;
            }
        }
        return false;
    }

    /// The saved users whom a virtual server has now, by the server that held them.
    private SortedMap<String, Set<String>> users(ClusterImage image, String group) {
        Map<String, DirectoryImage.User> present = Restoring.users(image);
        Map<String, String> tableHolders = point.tableHolders();
        SortedMap<String, Set<String>> users = new TreeMap<>();
        new TreeMap<>(Restoring.users(saved.image())).forEach((name, former) -> {
            String from = former.virtualServer();
            DirectoryImage.User now = present.get(name);
            if (!from.equals(point.holder(name, from).orElse(tableHolders.get(MemoTables.userTable(name))))) {
                return;
            }
            if (now != null && now.virtualServer().equals(group)) {
                users.computeIfAbsent(from, _ -> new TreeSet<>()).add(name);
            } else if (from.equals(group) && now == null) {
                job.note(former.address()
                        + " was removed since, and is left out; see --into of 'posthouse restore mailbox'.");
            }
        });
        return users;
    }

    /// The saved public and shared folders that belong on a virtual server now, by owner.
    private Map<String, List<CommunalParts.Part>> folders(ClusterImage image, String group) throws IOException {
        Map<String, List<CommunalParts.Part>> folders = new TreeMap<>();
        for (String owner : List.of(Mailbox.PUBLIC, Mailbox.SHARED)) {
            try {
                folders.put(
                        owner,
                        new CommunalParts(job, image, owner)
                                .of(point, group, "").stream()
                                        .filter(part -> part.to().equals(group))
                                        .toList());
            } catch (DamagedException e) {
                job.report().problem("the mail of " + owner + " is not restored: " + e.getMessage());
            }
        }
        return folders;
    }

    private void missing(String group) throws IOException {
        ClusterImage image = host.newest();
        MissingRestore restore = new MissingRestore(job, group, point);
        for (var owner : folders(image, group).entrySet()) {
            for (CommunalParts.Part part : owner.getValue()) {
                restore.account(owner.getKey(), part.account());
            }
        }
        for (var users : users(image, group).entrySet()) {
            ServerRestore from = job.serverRestore(point.servers().get(users.getKey()), group, point);
            for (String user : users.getValue()) {
                try {
                    Optional<Point.Account> account = from.readAccount(user);
                    if (account.isPresent()) {
                        restore.account(user, account.get());
                    }
                } catch (DamagedException e) {
                    job.report().problem("the mail of " + user + " is not restored: " + e.getMessage());
                }
            }
            from.missingItemsOf(users.getValue());
            job.warnOfQuotas(group, users.getValue(), "");
        }
        restore.addNotes();
    }

    private void mail(String group, String below, boolean resumed) throws IOException {
        ClusterImage image = host.newest();
        Optional<Point.Server> own = Optional.ofNullable(point.servers().get(group));
        Map<String, ServerRestore> restores = new TreeMap<>();
        IOFunction<String, ServerRestore> from = server -> {
            if (!restores.containsKey(server)) { // one for each source, since ids of bodies are its own
                restores.put(server, job.serverRestore(point.servers().get(server), group, point));
            }
            return restores.get(server);
        };
        if (own.isPresent()) {
            skipIds(image, group, from.apply(group));
        }
        if (own.isPresent() && below.isEmpty()) {
            from.apply(group).quarantine();
            if (own.get().accounts().containsKey(Mailbox.LESSONS)) {
                from.apply(group).wholeAccount(Mailbox.LESSONS, "", resumed);
            }
            from.apply(group).news();
        }
        for (var owner : folders(image, group).entrySet()) {
            for (CommunalParts.Part part : owner.getValue()) {
                from.apply(part.from()).account(owner.getKey(), part.account(), below, resumed);
            }
        }
        for (var users : users(image, group).entrySet()) {
            ServerRestore restore = from.apply(users.getKey());
            for (String user : users.getValue()) {
                if (LegalHolds.has(image, user)) {
                    restore.heldMail(user, resumed);
                }
                restore.wholeAccount(user, below, resumed);
            }
            if (below.isEmpty() && !users.getKey().equals(group)) {
                restore.recordsOf(users.getValue());
            }
            job.warnOfQuotas(group, users.getValue(), below);
        }
        if (own.isPresent() && below.isEmpty()) {
            services(image, group, from.apply(group));
        }
    }

    private void skipIds(ClusterImage image, String group, ServerRestore restore) throws IOException {
        if (!point.servers()
                .get(group)
                .lineage()
                .equals(Point.lineage(image, job.live().of(group).header()))) {
            restore.skipIds(point.servers().values().stream()
                    .mapToLong(server -> server.store().mailboxNext())
                    .max()
                    .orElseThrow());
        }
    }

    private void services(ClusterImage image, String group, ServerRestore restore) throws IOException {
        if (restore.services(new Residents(image, group)::hasTable) > 0) {
            job.note("The restored queue of " + image.names().getOrDefault(group, group)
                    + " is held, since it may have been sent; see 'posthouse queue list'.");
        }
    }
}
