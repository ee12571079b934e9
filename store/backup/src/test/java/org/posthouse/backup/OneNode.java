package org.posthouse.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.posthouse.backup.storage.Sha256;
import org.posthouse.backup.storage.Target;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.ResourceTypeFacts;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.cluster.values.Reply;
import org.posthouse.feature.DirectNode;
import org.posthouse.feature.DirectNodes;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.formats.JsonMappers;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Annotation;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.housekeeping.BodyBackup;
import org.posthouse.mailstore.housekeeping.BodyRepairs;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.remote.FolderWriter;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.segments.SegmentRecord;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.LocalLog;
import org.posthouse.testkit.Wait;

/// A cluster of one node in this process: real decisions and stores, no replication and no links. Also for the tests of
/// higher floors.
public final class OneNode extends DirectNode implements AutoCloseable {
    public static final String ANN = "ann@example.org";
    public static final String BOB = "bob@example.org";

    public final Secrets secrets;
    final BackupNode host;
    final Jobs jobs;
    final Map<String, PartnerNode> partners = new TreeMap<>();
    String unreachable = "";
    volatile Optional<BodyBackup> bodyBackup = Optional.empty();
    Runnable beforeEachRequest = () -> {};
    Runnable beforeEachImage = () -> {};
    Instant now = Instant.parse("2026-03-02T12:00:00Z");
    String dkimKeys = UUID.randomUUID().toString();
    final MemoryLog audit = new MemoryLog();

    private final Path folder;
    private final TrustedClock clock = new TrustedClock(() -> now.toEpochMilli(), () -> now.toEpochMilli());
    private final StoreMemory memory = new StoreMemory();
    private final Map<String, StoreService> stores = new ConcurrentHashMap<>();
    /// The one that this class' helpers use.
    private StoreService store;
    private String server;

    public OneNode(Path folder, String... users) throws IOException {
        this(folder, List.of("vs1"), users);
    }

    /// @param users are on vs1
    OneNode(Path folder, List<String> servers, String... users) throws IOException {
        this(folder, List.of(), servers, users);
    }

    /// @param others further members, for [PartnerNode]s
    OneNode(Path folder, List<String> others, List<String> servers, String... users) throws IOException {
        super(new DirectNodes(ClusterImage.EMPTY), folder.getFileName().toString());
        this.folder = folder;
        cluster.timeBy(() -> now.toEpochMilli()).storesBy((_, name) -> Optional.ofNullable(stores.get(name)));
        cluster.replaceImage(new FirstPlan(
                        UUID.randomUUID().toString(),
                        "test",
                        Stream.concat(Stream.of(name()), others.stream())
                                .map(each -> new FirstPlan.PlannedNode(each, "127.0.0.1", 1, 2, ""))
                                .toList(),
                        servers.stream()
                                .map(name -> new FirstPlan.PlannedServer(
                                        name,
                                        List.of(new FirstPlan.PlannedResource(
                                                "store",
                                                ResourceTypeFacts.STORAGE_GROUP.name(),
                                                new TreeMap<>(),
                                                List.of()))))
                                .toList(),
                        List.of("example.org"))
                .image(0));

        for (String user : users) {
            apply(new Event.UserPut(new DirectoryImage.User(user, "hash of " + name(), "vs1", true, 0)));
        }
        for (String name : servers) {
            String owner = image().virtualServers().get(name).permission().owner();
            apply(new Event.OpenRecorded(name, others.isEmpty() ? name() : owner, new OpenEpoch(1, 1), 0));
            StorageGroup group = new StorageGroup(
                    folder.resolve(name.equals("vs1") ? "store" : name),
                    memory,
                    StoreSettings.defaults().withUses(Map.of("Sent", "\\Sent")).withRepairer(repairs(name)),
                    new Gate("n1.1"));
            stores.put(name, StoreService.openAlone(group, new LocalLog(group)));
        }
        on("vs1");
        secrets = new Secrets(this);
        host = new BackupNode(
                this,
                Target::storage,
                this::mail,
                secrets,
                () -> dkimKeys,
                kept -> dkimKeys = kept,
                Optional.of(audit));
        jobs = new Jobs(host, new JobRunner("backup", () -> now.toEpochMilli(), Runnable::run));
        jobs.start();
    }

    private BodyRepairs repairs(String group) {
        return new BodyRepairs(group, folder, background(), new BodyRepairs.Sources() {
            @Override
            public Optional<StorageGroup> replica() {
                return OneNode.this.replica(group);
            }

            @Override
            public List<String> others() {
                return List.of();
            }

            @Override
            public void fetch(String node, long bodyId, Path into) {
                throw new AssertionError("there is no other replica");
            }

            @Override
            public Optional<BodyBackup> backup() {
                return bodyBackup;
            }

            @Override
            public DirectoryImage directory() {
                return image().directory();
            }
        });
    }

    /// Flips a bit in a body's last piece.
    void damage(long bodyId) throws IOException {
        List<Rows.Place> places = new ArrayList<>();
        store.group()
                .index()
                .scan(Keys.places(bodyId), Keys.places(bodyId), (_, row) -> places.add(Rows.Place.decode(row)));
        Path segment = store.group().segments().file(places.getLast().segment());
        byte[] bytes = Files.readAllBytes(segment);
        bytes[(int) places.getLast().position() + SegmentRecord.HEADER_BYTES] ^= 1;
        boolean _ = segment.toFile().setWritable(true);
        Files.write(segment, bytes, StandardOpenOption.WRITE);
    }

    /// Has the helpers use this virtual server from now on.
    OneNode on(String server) {
        this.server = server;
        store = stores.get(server);
        return this;
    }

    void apply(Event... events) {
        cluster.apply(events);
    }

    public StoreService store() {
        return store;
    }

    public <R> R execute(Action<R> action) {
        return store.execute(CommandId.NONE, action, Duration.ofMinutes(1));
    }

    long id(String user, String name) {
        return store.mailbox(user, name).orElseThrow().id();
    }

    public void append(String user, String name, String text, String... flags) throws IOException {
        append(user, name, 0, text, flags);
    }

    /// @param uid 0 for the next
    void append(String user, String name, long uid, String text, String... flags) throws IOException {
        try (FolderWriter writer = mail(server, user).writer(Action.ImportFolder.named(name))) {
            writer.add(new Action.ImportMessage(
                    uid,
                    "",
                    new Action.NewMessage(
                            writer.upload(new ByteArrayInputStream(text.getBytes(UTF_8))),
                            Flags.ofNames(List.of(flags)),
                            new Action.Stamp(1_000_000 + text.length(), -90)),
                    2_000_000,
                    Optional.empty()));
            writer.finish();
        }
    }

    List<MessageRow> rows(String user, String name) {
        return store.messages(id(user, name), UidSet.range(1, 0xffffffffL));
    }

    /// Each as `UID TEXT`.
    List<String> texts(String user, String name) {
        return rows(user, name).stream()
                .map(row -> row.uid() + " " + text(row.bodyId()))
                .toList();
    }

    String text(long bodyId) {
        try (OpenBody body = store.bodies().open(bodyId)) {
            byte[] bytes = new byte[(int) body.length()];
            return new String(bytes, 0, body.read(0, bytes, 0, bytes.length), UTF_8);
        }
    }

    private List<Annotation> metadata(Mailbox mailbox, String user) {
        return store.metadata().annotations(mailbox.id(), user).stream()
                .filter(each -> !each.entry().equals(Annotation.FIRST_ID))
                .toList();
    }

    /// By which JMAP clients know it.
    private String firstId(Mailbox mailbox) {
        return store.metadata().annotations(mailbox.id(), mailbox.user()).stream()
                .filter(each -> each.entry().equals(Annotation.FIRST_ID))
                .map(Annotation::value)
                .findFirst()
                .orElse(Long.toString(mailbox.id()));
    }

    /// All that a client can learn of a user's mail, but for IMAP's ids.
    List<Object> seen(String user) {
        List<Object> all = new ArrayList<>(List.of(
                store.users().subscriptions(user),
                store.metadata().annotations(0, user),
                store.users().usage(user),
                store.grantedTo(user).size()));
        for (Mailbox each : store.mailboxes(user)) {
            all.add(List.of(
                    each.name(),
                    each.specialUse(),
                    each.acl(),
                    store.status(each.id()).uidNext(),
                    metadata(each, ANN),
                    metadata(each, BOB),
                    firstId(each)));
            rows(user, each.name())
                    .forEach(row -> all.add(List.of(
                            row.uid(),
                            new TreeSet<>(row.flags().names()),
                            row.internalDateSeconds(),
                            row.zoneMinutes(),
                            row.savedSeconds(),
                            Sha256.of(text(row.bodyId())))));
        }
        return all;
    }

    BackupResult run(BackupRequest.Job job) throws IOException {
        return run(new BackupRequest(job));
    }

    public BackupResult run(BackupRequest request) throws IOException {
        now = now.plusSeconds(1);
        return jobs.run(
                JsonMappers.COMPONENTS.readValue(
                        JsonMappers.COMPONENTS.writeValueAsBytes(request), BackupRequest.class),
                new ResultDraft());
    }

    void tick() throws IOException {
        jobs.tick(BackupSchedule.BACKUP);
        jobs.tick(BackupSchedule.DRILL);
        jobs.tickErasures();
    }

    BackupStatus status() {
        return BackupStatus.of(image());
    }

    @Override
    public boolean coordinates() {
        return true;
    }

    @Override
    public ClusterImage newestImage(Duration within) {
        beforeEachImage.run();
        return image();
    }

    @Override
    public Reply submit(Command command, Duration within) {
        return submit(command);
    }

    public Reply submit(Command command) {
        return cluster.decide(new Command.Request(UUID.randomUUID().toString(), command));
    }

    @Override
    public Optional<StorageGroup> replica(String group) {
        return Optional.of(stores.get(group).group());
    }

    @Override
    public LinkStream openBulk(String other, Opening opening) throws IOException {
        return partners.get(other).accept(opening);
    }

    public UserMail mail(String group, String storedAs) {
        if (storedAs.equals(unreachable)) {
            throw new StoreException(StoreException.Kind.NOT_OPEN, "no owner");
        }
        UserMail.Owner owner = new UserMail.Local(stores.get(group), () -> {
            beforeEachRequest.run();
            return true;
        });
        return new UserMail(owner, storedAs, storedAs, Duration.ofSeconds(30), StoreRuntime.system());
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public TrustedClock clock() {
        return clock;
    }

    @Override
    public void close() {
        partners.values().forEach(PartnerNode::awaitIdle);
        Path fetched = folder.resolve("repair");
        Wait.until("the repairs have ended", () -> Files.notExists(fetched) || PathUtils.isEmptyDirectory(fetched));
        stores.values().forEach(each -> each.group().close());
        memory.close();
    }
}
