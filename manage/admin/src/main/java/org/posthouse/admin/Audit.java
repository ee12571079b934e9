package org.posthouse.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.posthouse.budget.Budget;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.cluster.values.Reply;
import org.posthouse.formats.JsonMappers;
import org.posthouse.formats.LogText;
import org.posthouse.http.Peers;
import org.posthouse.link.Link;
import org.posthouse.link.call.Offer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The audit log. An entry is on two disks before its action is answered, and soon on all. Sign-ins, people's own
/// changes and denials have a shelf of their own, and so has what lesser roles do: no flood of theirs pushes out what
/// the cluster's administrators did.
public final class Audit {
    /// Of each shelf, on each node, until the settings are known.
    public static final long SHELF_BYTES_MAX = 1 << 30;

    private static final Logger LOG = LoggerFactory.getLogger(Audit.class);
    private static final int SEGMENTS_PER_SHELF = 128;
    private static final int SEGMENT_BYTES = 512 << 10;
    private static final String PEOPLE = "people";
    private static final int COPIES = 2;
    private static final int WAITING_MAX = 1000;

    private final AuditFiles files;
    private final AuditCopies copies;
    private final AuditScrubber scrubber;
    private final Supplier<List<Link>> nodes;
    private final InstantSource clock;
    private final long segmentBytes;
    private final Map<String, Place> ends = new HashMap<>(); // by shelf
    private final AtomicLong lastMillis = new AtomicLong();

    /// A disk that hangs must not hold up the command that moves mail away from it.
    private final Executor disk = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().daemon().name("audit-disk").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private volatile Listener listener = (_, _, _) -> {};
    private volatile List<String> crowded = List.of();

    /// Hears of each command that was carried out, before it is answered.
    public interface Listener {
        void changed(AuditEntry action, ClusterImage before, ClusterImage after);
    }

    private record Place(String segment, long offset) {}

    /// Hands a command to the cluster.
    public interface Submission {
        Reply submit() throws IOException;
    }

    /// @param nodes links to the others
    public Audit(Path folder, long shelfBytesMax, Supplier<List<Link>> nodes, InstantSource clock) {
        this.files = new AuditFiles(folder, shelfBytesMax);
        this.copies = new AuditCopies(files);
        this.scrubber = new AuditScrubber(files);
        this.segmentBytes = Math.min(SEGMENT_BYTES, shelfBytesMax / SEGMENTS_PER_SHELF);
        this.nodes = nodes;
        this.clock = clock;
    }

    public void onChange(Listener only) {
        listener = only;
    }

    /// Sets how long entries are kept, and the room of each shelf.
    void limit(Duration age, long shelfBytesMax) {
        files.limit(age, shelfBytesMax);
    }

    /// Returns the shelves that were nearly full at the last [#maintain].
    List<String> crowded() {
        return crowded;
    }

    public AuditSegments segments() {
        return new AuditSegments(files, copies, scrubber, nodes, clock);
    }

    /// Offers what other nodes need.
    Offer offer() {
        return copies.offer();
    }

    /// Submits a command and records what it changes. That is found by deciding it here as the coordinator does, since
    /// the next image may hold other people's changes too.
    ///
    /// @param before the newest image
    public Reply submit(AuditEntry action, ClusterImage before, Command command, Submission submission)
            throws IOException {
        Reply reply;
        try {
            reply = submission.submit();
        } catch (IOException e) {
            record(action.with("", ImageDiff.between(before, after(before, command)))); // it may have been carried out
            throw e;
        }
        if (reply.accepted()) {
            ClusterImage after = after(before, command);
            record(action.with("", ImageDiff.between(before, after)).ended(AuditEntry.DONE, ""));
            listener.changed(action, before, after);
        } else {
            record(action.ended(AuditEntry.FAILED, reply.message()));
        }
        return reply;
    }

    private ClusterImage after(ClusterImage before, Command command) {
        long now = clock.millis();
        var change = new Change(
                before.version(), now, Coordinator.decide(before, command, now).events());
        return change.applyTo(before).image();
    }

    /// Writes a part of an action. If no disk takes it, it goes to the node's log and the action goes on.
    public void record(AuditEntry part) {
        record(part, shelf(part));
    }

    /// Writes what a user has done with a mail program.
    public void recordOwn(AuditEntry entry) {
        record(entry, PEOPLE);
    }

    private void record(AuditEntry part, String shelf) {
        long wall = clock.millis();
        // Parts within one millisecond keep their order.
        long now = lastMillis.updateAndGet(last -> last >= wall && last < wall + 1000 ? last + 1 : wall);
        String json = JsonMappers.DATA
                .valueToTree(part.with(AuditEntry.time(now), part.changes()))
                .toString();
        if (append(shelf, List.of(json), now) == 0) {
            LOG.error("Failed to write an audit entry to any disk: {}", LogText.escaped(json));
        }
    }

    /// Keeps logins, each a JSON object, for the stream to syslog.
    public void recordLogins(List<String> logins) throws IOException {
        if (append(AuditFiles.LOGINS, logins, clock.millis()) == 0) {
            throw new IOException("no disk has taken the logins");
        }
    }

    /// @return how many copies there are
    private int append(String shelf, List<String> objects, long now) {
        byte[] line = objects.stream()
                .map(json -> AuditLines.sealed(json) + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        List<Link> others = nodes.get();
        BlockingQueue<Boolean> results = new ArrayBlockingQueue<>(others.size() + 1);
        Place place;
        synchronized (ends) {
            place = reserve(shelf, line.length, now);
            disk.execute(() -> results.add(store(shelf, place, line)));
        }
        others.forEach(node -> Thread.startVirtualThread(
                () -> results.add(made(() -> copies.push(node, place.segment(), place.offset(), line)))));
        return await(results, others.size() + 1);
    }

    private static String shelf(AuditEntry part) {
        if (part.via().equals(AuditEntry.OWN_PAGE) || part.outcome().equals(AuditEntry.DENIED)) {
            return PEOPLE;
        }
        Role role = GuardedCall.current().map(call -> call.caller().role()).orElse(Role.CLUSTER);
        return role == Role.CLUSTER && !part.via().equals(AuditEntry.SCIM) ? "changes" : "delegated";
    }

    private Place reserve(String shelf, int bytes, long now) {
        Place end = ends.get(shelf);
        if (end == null
                || end.offset() >= segmentBytes
                || !end.segment().startsWith(AuditFiles.day(AuditEntry.time(now)))) {
            end = new Place(AuditFiles.newName(shelf, now), 0);
        }
        ends.put(shelf, new Place(end.segment(), end.offset() + bytes));
        return end;
    }

    private boolean store(String shelf, Place place, byte[] line) {
        boolean stored = made(() -> {
            files.write(place.segment(), place.offset(), line);
            return files.length(place.segment()) > place.offset();
        });
        if (!stored) {
            synchronized (ends) {
                ends.remove(shelf); // nothing can follow a gap
            }
        }
        return stored;
    }

    private static boolean made(Budget.Task<Boolean, IOException> copy) {
        try {
            return copy.run();
        } catch (IOException e) {
            LOG.debug("Failed to replicate an audit entry: {}", e.toString());
            return false;
        }
    }

    /// @return how many copies there are
    private static int await(BlockingQueue<Boolean> results, int asked) {
        long end = System.nanoTime() + Peers.DEADLINE.toNanos();
        int made = 0;
        try {
            for (int i = 0; i < asked && made < COPIES; i++) {
                made += Objects.equals(results.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS), true) ? 1 : 0;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return made;
    }

    /// Searches what this node and those that it reaches have.
    public AuditQuery.Found find(AuditQuery query) throws IOException {
        return find(query, Integer.MAX_VALUE);
    }

    /// The same with only the first changes of each entry, which costs much less.
    public AuditQuery.Found find(AuditQuery query, int changesMax) throws IOException {
        fetch();
        return query.run(files, changesMax);
    }

    /// Fetches what this node lacks, deletes what is beyond the limits, and looks for damage.
    public void maintain() throws IOException {
        files.rescan();
        fetch();
        crowded = files.crowded(TrustedClock.earliest(clock).toEpochMilli());
        files.prune(TrustedClock.earliest(clock).toEpochMilli());
        scrubber.round(nodes.get(), TrustedClock.earliest(clock).toEpochMilli());
    }

    private void fetch() {
        segments().fetch();
    }
}
