package org.posthouse.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.wire.AtomicFiles;
import org.posthouse.wire.ClockReport;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks after the [TrustedClock] of a node or front end: compares it with the nodes' clocks, and keeps it in a file
/// for the next start.
public final class ClockKeeper {
    /// Later releases may add words to the answer.
    private static final Codec<ClockReport> REPORT =
            Codec.text(report -> report.trusted() + " " + report.wall() + " " + report.witness(), ClockKeeper::parse);

    /// Asks a node for the time.
    public static final LinkCall<Void, ClockReport> TIME = LinkCall.of("clock", RequestCodec.NONE, REPORT)
            .from(LinkServices::everyone)
            .mayRepeat()
            .within(Duration.ofSeconds(1));

    /// Tells a node that its wall clock is right. It is a witness afterwards, unless its peers contradict that clock.
    public static final LinkCall<Void, ClockReport> ACCEPT =
            LinkCall.of("clock-accept", RequestCodec.NONE, REPORT).from(LinkServices::nodesAndFullOperators);

    private static final String FILE = "clock";
    private static final Duration ASK_EVERY = Duration.ofSeconds(2);
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    /// A starting process asks more often, to have its peers' word before it owns anything.
    private static final Duration FIRST_ASK_EVERY = Duration.ofMillis(200);

    private static final int FIRST_ROUNDS = 25;
    private static final Logger LOG = LoggerFactory.getLogger(ClockKeeper.class);

    private final TrustedClock clock;
    private final Path file;
    private volatile Supplier<List<Link>> nodes = List::of;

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
        TIME.answeredBy((_, _) -> clock.report()).vital().register(services);
        ACCEPT.answeredBy((caller, _) -> accept(caller.peer())).register(services);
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
        boolean doubted = false;
        for (long round = 0; ; round++) {
            compare(false);
            long ahead = clock.aheadMillis();
            boolean changed = doubted != (ahead != 0);
            if (changed) {
                doubted = !doubted;
                log(ahead);
            }
            if (changed || System.nanoTime() - saved >= SAVE_EVERY.toNanos()) {
                save();
                saved = System.nanoTime();
            }
            LockSupport.parkNanos((round < FIRST_ROUNDS ? FIRST_ASK_EVERY : ASK_EVERY).toNanos());
        }
    }

    private static void log(long aheadMillis) {
        if (aheadMillis == 0) {
            LOG.info("This machine's clock is trusted again.");
        } else {
            LOG.warn(
                    "This machine's clock is {} seconds {} the time that this process or its peers have counted."
                            + " Nothing expires by it until it is corrected or confirmed; see 'posthouse status'.",
                    Math.abs(aheadMillis) / 1000,
                    aheadMillis > 0 ? "ahead of" : "behind");
        }
    }

    private void compare(boolean confirmed) {
        List<ClockReport> answers = new ArrayList<>();
        for (Link node : nodes.get()) {
            try {
                answers.add(TIME.ask(node, null));
            } catch (IOException e) {
                // A node of an earlier release does not know the call.
                LOG.debug("Failed to ask {} for the time, will retry: {}", node.peer(), e.getMessage());
            }
        }
        clock.hear(answers, confirmed);
    }

    private synchronized void save() {
        try {
            AtomicFiles.write(file, (clock.memory() + "\n").getBytes(US_ASCII), AtomicFiles.Sync.CONTENT);
        } catch (IOException e) {
            LOG.warn("Failed to save the time in {}, will retry: {}", file, e.toString());
        }
    }

    private ClockReport accept(String by) {
        LOG.info("{} confirms this machine's clock.", by);
        compare(true);
        save();
        return clock.report();
    }

    private static ClockReport parse(String answer) throws IOException {
        String[] words = answer.split(" ", -1);
        try {
            return new ClockReport(Long.parseLong(words[0]), Long.parseLong(words[1]), Boolean.parseBoolean(words[2]));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("the node sent a malformed time", e);
        }
    }
}
