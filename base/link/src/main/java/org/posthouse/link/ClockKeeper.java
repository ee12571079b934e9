package org.posthouse.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.posthouse.wire.ClockReport;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after the [TrustedClock] of a node or front end: compares it with the nodes' clocks, and keeps it in a file
/// for the next start.
public final class ClockKeeper implements LinkService {
    /// Kind of the call: the caller's [ClockReport], answered by the node's.
    public static final String KIND = "clock";

    /// Kind of the call by which an operator confirms the wall clock. The answer is the report afterwards.
    public static final String ACCEPT = "clock-accept";

    private static final String FILE = "clock";
    private static final Duration ASK_EVERY = Duration.ofSeconds(2);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(1);
    private static final Duration HEARD_FOR = Duration.ofSeconds(15);
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(ClockKeeper.class);

    private final TrustedClock clock;
    private final Path file;
    private final Map<String, Heard> heard = new ConcurrentHashMap<>(); // by peer
    private volatile Supplier<List<Link>> nodes = List::of;

    private record Heard(ClockReport report, long nanos) {}

    /// @param folder the process's own
    public ClockKeeper(TrustedClock clock, Path folder) {
        this.clock = clock;
        this.file = folder.resolve(FILE);
    }

    /// Sets the clock to where the last process left it. Call it before anything reads the clock.
    public void resume() {
        try {
            clock.resume(Files.readString(file, US_ASCII));
        } catch (NoSuchFileException _) {
            save();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "Cannot read the time of the last run from {}, going by this machine's clock: {}",
                    file,
                    e.toString());
        }
    }

    /// Answers the peers and operators of a node.
    public void register(LinkServices services) {
        services.register(KIND, LinkServices::everyone, this);
        services.register(ACCEPT, LinkServices::nodesAndFullOperators, this);
    }

    /// Keeps the clock until the process ends.
    ///
    /// @param nodes the links to the nodes, other than this process
    public void start(Supplier<List<Link>> nodes) {
        this.nodes = nodes;
        Thread.ofPlatform().daemon().name("clock").start(this::run);
    }

    private void run() {
        long saved = System.nanoTime() - SAVE_EVERY.toNanos();
        boolean distrusted = false;
        while (true) {
            compare(false);
            ClockReport report = clock.report();
            boolean changed = distrusted != (report.aheadMillis() != 0);
            if (changed) {
                distrusted = !distrusted;
                log(report);
            }
            if (changed || System.nanoTime() - saved >= SAVE_EVERY.toNanos()) {
                save();
                saved = System.nanoTime();
            }
            LockSupport.parkNanos(ASK_EVERY.toNanos());
        }
    }

    private static void log(ClockReport report) {
        if (report.aheadMillis() == 0) {
            LOG.info("This machine's clock is trusted again.");
        } else {
            LOG.warn(
                    "This machine's clock shows {}, but by this process's count or by its peers it is {}. Nothing"
                            + " expires by that clock until it is corrected or borne out; see 'posthouse status'.",
                    Instant.ofEpochMilli(report.wall()),
                    Instant.ofEpochMilli(report.trusted()));
        }
    }

    private void compare(boolean confirmed) {
        List<ClockReport> answers = new ArrayList<>();
        for (Link node : nodes.get()) {
            try {
                ClockReport answer =
                        read(node.call(new Opening(KIND, new TreeMap<>()), write(clock.report()), ANSWER_MAX));
                heard.put(node.peer(), new Heard(answer, System.nanoTime()));
                answers.add(answer);
            } catch (IOException e) {
                // A node of an earlier release does not know the call.
                LOG.debug("Failed to ask {} for the time, will retry: {}", node.peer(), e.getMessage());
            }
        }
        clock.hear(answers, confirmed);
    }

    private void save() {
        Path next = file.resolveSibling(FILE + ".next");
        try {
            Files.writeString(
                    next,
                    clock.memory() + "\n",
                    US_ASCII,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn("Failed to save the time in {}, will retry: {}", file, e.toString());
        }
    }

    /// What this process and the peers that it has heard lately say, by peer name.
    ///
    /// @param self this process's name as a peer
    public SortedMap<String, ClockReport> reports(String self) {
        heard.values().removeIf(each -> System.nanoTime() - each.nanos() > HEARD_FOR.toNanos());
        SortedMap<String, ClockReport> reports = new TreeMap<>();
        heard.forEach((peer, each) -> reports.put(peer, each.report()));
        reports.put(self, clock.report());
        return reports;
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        if (head.kind().equals(ACCEPT)) {
            LOG.info("{} confirms this machine's clock.", from.peer());
            compare(true);
        } else if (LinkServices.nodesAndFrontEnds(from.peer())) {
            heard.put(from.peer(), new Heard(read(request), System.nanoTime()));
        }
        return write(clock.report());
    }

    private static byte[] write(ClockReport report) {
        return (report.trusted() + " " + report.wall() + " " + report.witness()).getBytes(US_ASCII);
    }

    /// Reads the answer to either call. Later releases may add words to it.
    public static ClockReport read(byte[] message) throws IOException {
        String[] words = new String(message, US_ASCII).split(" ", -1);
        try {
            return new ClockReport(Long.parseLong(words[0]), Long.parseLong(words[1]), Boolean.parseBoolean(words[2]));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("malformed clock report", e);
        }
    }
}
