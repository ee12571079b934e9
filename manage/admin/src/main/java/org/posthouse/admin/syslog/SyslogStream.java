package org.posthouse.admin.syslog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.posthouse.admin.Audit;
import org.posthouse.admin.AuditEntry;
import org.posthouse.admin.AuditLengths;
import org.posthouse.admin.AuditSegments;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.directory.ProviderTls;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.SavedLog;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.formats.JsonMappers;
import org.posthouse.http.Peers;
import org.posthouse.jobs.Tick;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.wire.tls.Misconfiguration;

/// Has the coordinator send the audit log's lines to the [SyslogReceiver]. Every node has all segments, and learns how
/// much of each has been received. That number only grows, and only after the receiver has read the lines, so a node
/// that knows too little sends some again and leaves none out.
///
/// As a [SavedLog] it adds those numbers to the segments, so that a restored cluster does not send everything again.
public final class SyslogStream implements Feature, SavedLog {
    public static final LinkCall<Void, State> STATE = LinkCall.of(
                    "syslog-state", RequestCodec.NONE, Codec.json(State.class))
            .from(LinkServices::nodesAndOperators)
            .mayRepeat();

    private static final LinkCall<Progress, Void> TELL = LinkCall.of(
                    "syslog-tell", RequestCodec.body(Codec.json(Progress.class)), Codec.NONE)
            .within(Peers.DEADLINE);
    private static final LinkCall<Void, Progress> ASK = LinkCall.of(
                    "syslog-ask", RequestCodec.NONE, Codec.json(Progress.class))
            .within(Peers.DEADLINE);

    private static final int BATCH_BYTES = 2 << 20;

    /// Begins the name of the progress in a backup, which comes after those of the segments.
    private static final String SAVED = "sent-";

    private final LocalNode node;
    private final Audit audit;
    private final AuditSegments segments;
    private final Secrets secrets;
    private final AuditLengths file;
    private final Map<String, Long> sent = new ConcurrentHashMap<>();
    private volatile String failure = "";

    /// Present while this node is the sender.
    private Optional<Connection> sending = Optional.empty();

    /// @param failure why the last attempt failed; `""` if it did not
    public record State(long waitingBytes, String failure) {}

    /// @param sent bytes by segment
    record Progress(Map<String, Long> sent, String failure) {}

    private record Connection(SyslogReceiver receiver, SSLContext context) {}

    public SyslogStream(LocalNode node, Audit audit, Secrets secrets) {
        this.node = node;
        this.audit = audit;
        this.segments = audit.segments();
        this.secrets = secrets;
        file = new AuditLengths(node.folder().resolve("audit-sent"));
        sent.putAll(file.read());
    }

    @Override
    public List<Offer> calls() {
        return List.of(
                STATE.answeredBy((_, _) -> state()),
                ASK.answeredBy((_, _) -> new Progress(sent, failure)),
                TELL.answeredBy((_, progress) -> {
                    learn(progress);
                    failure = progress.failure;
                    return null;
                }),
                LoginFeed.KEEP.answeredBy((caller, batch) -> {
                    keep(caller.peer().replaceFirst(".*:", ""), batch);
                    return null;
                }));
    }

    @Override
    public List<Tick> ticks() {
        return List.of(
                new Tick("syslog", Duration.ofSeconds(2), this::round),
                new Tick("syslog-progress", Duration.ofSeconds(30), this::save));
    }

    /// Feeds the logins at this node's own ports into the stream, until the process ends.
    public void startProcessWork() {
        LoginFeed feed = new LoginFeed(node.name(), batch -> keep(node.name(), batch));
        feed.start(node.background());
        Runtime.getRuntime().addShutdownHook(new Thread(feed::flush, "end-login-feed"));
    }

    private void keep(String process, LoginFeed.Batch batch) throws IOException {
        ClusterImage image = node.image();
        if (!image.created()) {
            throw new IOException(node.name() + " does not know its cluster yet");
        }
        if (SyslogReceiver.of(image).isPresent()) {
            audit.recordLogins(batch.logins().stream()
                    .map(timed -> JsonMappers.DATA
                            .<ObjectNode>valueToTree(timed.login())
                            .put("time", AuditEntry.time(timed.millis()))
                            .put("process", process)
                            .put("event", timed.event())
                            .toString())
                    .toList());
        }
    }

    State state() {
        return new State(
                segments.lengths().entrySet().stream()
                        .mapToLong(each -> Math.max(0, each.getValue() - sent.getOrDefault(each.getKey(), 0L)))
                        .sum(),
                failure);
    }

    /// Tells of a stream that is stuck.
    public List<Misconfiguration> problems() {
        String cause = failure;
        return SyslogReceiver.of(node.image()).filter(_ -> node.coordinates() && !cause.isEmpty()).stream()
                .map(receiver -> new Misconfiguration(
                        "syslog-stuck",
                        receiver.address(),
                        "nothing reaches the syslog receiver " + receiver.address() + ": " + cause,
                        "Users notice nothing. Audit entries wait for it, and logins for up to 7 days.",
                        "Remove the cause. The stream goes on by itself; see 'posthouse syslog show'."))
                .toList();
    }

    /// Sends what waits, if this node is the sender.
    synchronized void round() {
        ClusterImage image = node.image();
        Optional<SyslogReceiver> wanted = SyslogReceiver.of(image);
        if (!node.coordinates() || (wanted.isEmpty() && sending.isEmpty())) {
            sending = Optional.empty();
        } else if (BackupStatus.holdsRestoredMail(image)) {
            sending = Optional.empty();
            report(Map.of(), "this cluster is a restored copy until 'posthouse backup setup' with --take-over");
        } else {
            try {
                sendTo(wanted, image);
            } catch (IOException | RuntimeException e) {
                report(Map.of(), ProviderTls.reason(e));
            }
        }
    }

    private void sendTo(Optional<SyslogReceiver> wanted, ClusterImage image) throws IOException {
        if (sending.isPresent() && !wanted.equals(sending.map(Connection::receiver))) {
            Connection former = sending.get();
            sending = Optional.empty();
            if (failure.isEmpty()) {
                boolean _ = sendBatch(former, image); // It learns who has taken the stream from it.
            }
        }
        if (wanted.isEmpty()) {
            return;
        }
        if (sending.isEmpty()) {
            segments.fetch();
            Peers.each(node.peers(), peer -> learn(ASK.ask(peer, null)));
            String sealed = SyslogReceiver.TABLE.secret(image, SyslogReceiver.KEY);
            String key = sealed.isEmpty() ? "" : secrets.open(Keyring.Purpose.SYSLOG, sealed);
            sending = Optional.of(new Connection(wanted.get(), wanted.get().context(key)));
        }
        boolean more = true;
        while (more
                && node.coordinates()
                && !node.stopped()
                && SyslogReceiver.of(node.image()).equals(wanted)) {
            more = sendBatch(sending.get(), image);
        }
    }

    /// @return whether more may wait
    private boolean sendBatch(Connection to, ClusterImage image) throws IOException {
        SyslogFrames frames = new SyslogFrames(image.name());
        Map<String, Long> reached = new HashMap<>();
        for (var segment : segments.lengths().entrySet()) {
            String name = segment.getKey();
            long offset = sent.getOrDefault(name, 0L);
            if (offset < segment.getValue() && frames.size() < BATCH_BYTES) {
                for (AuditSegments.Line line : segments.lines(name, offset)) {
                    if (line.json().isPresent() && AuditSegments.hasLogins(name)) {
                        frames.addLogin(line.json().get());
                    } else if (line.json().isPresent()) {
                        frames.addEntry(
                                name.replace("jsonl", "") + line.start(),
                                line.json().get());
                    }
                    reached.put(name, line.end());
                }
            }
        }
        if (frames.size() > 0) {
            to.receiver.send(to.context, frames.bytes());
        }
        report(reached, "");
        return frames.size() >= BATCH_BYTES;
    }

    private void report(Map<String, Long> reached, String cause) {
        if (!reached.isEmpty() || !cause.equals(failure)) {
            Progress progress = new Progress(reached, cause);
            learn(progress);
            failure = cause;
            Peers.each(node.peers(), peer -> TELL.ask(peer, progress));
        }
    }

    private void learn(Progress progress) {
        progress.sent.forEach((name, bytes) -> sent.merge(name, bytes, Math::max));
    }

    /// Writes the progress to this node's disk. A start repeats what was sent after that, unless another node knows it.
    void save() throws IOException {
        synchronized (file) {
            SortedMap<String, Long> present = segments.lengths();
            if (!present.isEmpty()) { // A newer segment that is missing here is still to be fetched.
                sent.keySet().removeIf(name -> !present.containsKey(name) && name.compareTo(present.lastKey()) < 0);
            }
            file.save(Map.copyOf(sent));
        }
    }

    @Override
    public SortedMap<String, Long> files() throws IOException {
        SortedMap<String, Long> all = segments.files();
        if (SyslogReceiver.of(node.image()).isPresent()) {
            Peers.each(node.peers(), peer -> learn(ASK.ask(peer, null)));
        }
        if (!sent.isEmpty()) {
            all.put(SAVED + node.clock().stamps().millis() + ".json", (long) read(SAVED).length);
        }
        return all;
    }

    @Override
    public byte[] read(String name) throws IOException {
        return name.startsWith(SAVED)
                ? JsonMappers.DATA.writeValueAsBytes(new Progress(sent, ""))
                : segments.read(name);
    }

    @Override
    public void restore(String name, byte[] content) throws IOException {
        if (name.startsWith(SAVED)) {
            report(JsonMappers.DATA.readValue(content, Progress.class).sent, failure);
            save();
        } else {
            segments.restore(name, content);
        }
    }
}
