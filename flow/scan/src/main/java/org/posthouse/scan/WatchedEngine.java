package org.posthouse.scan;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.posthouse.jobs.Background;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An engine with its health and its limits. It is in service while it answers and its signatures have passed the
/// [Trial]. Until [#start] and after [#stop] it counts as down, and holds nothing.
public final class WatchedEngine {
    private static final Duration CHECK_EVERY = Duration.ofSeconds(5);
    private static final Duration RECHECK_AFTER = Duration.ofMillis(500);
    private static final int RECHECKS_MAX = 120;
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    /// Signatures can change while their version does not.
    private static final Duration TRIAL_EVERY = Duration.ofMinutes(5);

    private static final Duration TRIAL_BACKS_FINDS_FOR = Duration.ofSeconds(2);
    private static final Status OFFLINE = new Status(State.DOWN, "it is not online", Signatures.UNKNOWN);
    private static final Logger LOG = LoggerFactory.getLogger(WatchedEngine.class);

    public enum State {
        UP,
        DOWN,
        /// It answers, but failed its trial.
        HELD_BACK
    }

    /// @param reason why it is not up, else empty
    public record Status(State state, String reason, Signatures signatures) {}

    /// @param scansMax at one time
    /// @param timeout of one scan
    /// @param priority lower is asked first
    public record Settings(Purpose purpose, int scansMax, Duration timeout, long messageBytesMax, int priority) {}

    private final String name;
    private final Engine engine;
    private final Settings settings;
    private final Semaphore slots;

    /// Large messages leave a quarter of the slots to small ones, which would otherwise wait behind a few slow scans.
    private final Semaphore largeSlots;

    private final AtomicInteger outages = new AtomicInteger();
    private final RepeatedErrors errors = new RepeatedErrors();
    private volatile Status status = OFFLINE;
    private volatile Watch watch;
    private volatile boolean trialDue;

    /// The version in service before it was last held back: the bad signatures may have answered under it.
    private volatile String doubtfulVersion;

    public WatchedEngine(String name, Engine engine, Settings settings) {
        this.name = name;
        this.engine = engine;
        this.settings = settings;
        this.slots = new Semaphore(settings.scansMax(), true);
        this.largeSlots = new Semaphore(settings.scansMax() - settings.scansMax() / 4, true);
    }

    public String name() {
        return name;
    }

    public Settings settings() {
        return settings;
    }

    /// As last seen; does not wait.
    public Status status() {
        return status;
    }

    /// Tries the engine, then keeps watching it, also while it is down or held back.
    public Status start(Background background) {
        Watch begun = new Watch(background);
        replaceWatch(begun);
        begun.check();
        background.start("watch-engine-" + name, begun);
        return status;
    }

    public void stop() {
        replaceWatch(null);
    }

    private synchronized void replaceWatch(Watch next) {
        Watch old = watch;
        watch = next;
        status = OFFLINE;
        if (old != null) {
            old.doubts.release();
        }
    }

    /// Asks the engine now, and tries it if its signatures are new.
    public Status check() {
        Watch current = watch;
        if (current != null) {
            current.check();
        }
        return status;
    }

    /// Finds out what a virus engine that is up lets pass unscanned. Takes three scans, one of them large.
    ///
    /// @param messageBytesMax the largest message that the cluster accepts
    /// @return sentences for an operator
    public List<String> audit(long messageBytesMax) {
        return settings.purpose() == Purpose.VIRUS && status.state() == State.UP
                ? BlindSpotTrial.run(Math.min(messageBytesMax, settings.messageBytesMax()), this::probe)
                : List.of();
    }

    private ScanReport probe(Body sample) {
        try (Deadline deadline = new Deadline(settings.timeout())) {
            return ask(sample, Origin.UNKNOWN, deadline);
        }
    }

    /// Whether no scan is under way.
    public boolean idle() {
        return slots.availablePermits() == settings.scansMax();
    }

    /// Rises whenever it is found out of service.
    int outages() {
        return outages.get();
    }

    EngineSelection.Candidate candidate() {
        Status now = status;
        int waiting = slots.getQueueLength() + largeSlots.getQueueLength();
        double scans = settings.scansMax() - slots.availablePermits() + waiting;
        return new EngineSelection.Candidate(
                name,
                now.state() == State.UP,
                scans / settings.scansMax(),
                settings.priority(),
                now.signatures().builtMillis());
    }

    Opinion opinion(ScanReport report) {
        return new Opinion(name, settings.purpose(), status.signatures().version(), report);
    }

    /// Whether it is in service and would say the same again.
    boolean standsBy(Opinion earlier) {
        return status.state() == State.UP
                && opinion(earlier.report()).equals(earlier)
                && !(earlier.report().answered() && earlier.signatures().equals(doubtfulVersion));
    }

    Opinion scan(Body body, String hash, Origin origin, Deadline whole) {
        if (body.length() > settings.messageBytesMax()) {
            return opinion(ScanReport.unscanned(WorstCase.TOO_LARGE, "over " + settings.messageBytesMax() + " bytes"));
        }
        Status before = status;
        if (before.state() != State.UP) {
            return opinion(ScanReport.unscanned(WorstCase.NO_ENGINE, before.reason()));
        }
        boolean large = body.length() > Body.SMALL_BYTES_MAX;
        if (!takeSlot(large, whole)) {
            int running = settings.scansMax() - slots.availablePermits();
            return opinion(ScanReport.unscanned(WorstCase.NO_ENGINE, "it is busy with " + running + " scans"));
        }
        ScanReport report;
        try (Deadline deadline = new Deadline(settings.timeout())) {
            whole.closes(deadline::close);
            report = status.state() == State.UP
                    ? errors.note(hash, ask(body, origin, deadline))
                    : ScanReport.unscanned(WorstCase.NO_ENGINE, status.reason());
            if (report.has(Finding.Kind.VIRUS) && !trusted(before.signatures(), deadline)) {
                report = ScanReport.unscanned(WorstCase.NO_ENGINE, status.reason());
            }
        } finally {
            slots.release();
            largeSlots.release(large ? 1 : 0);
        }
        Watch current = watch;
        boolean cancelled = whole.passed() && whole.leftNanos() > 0;
        if (current != null && !cancelled && !report.answered() && !report.has(WorstCase.TOO_LARGE)) {
            trialDue = true;
            current.doubts.release();
        }
        // After an update in between, nobody knows which signatures answered.
        String version = before.signatures().equals(status.signatures())
                ? before.signatures().version()
                : "";
        return new Opinion(name, settings.purpose(), version, report);
    }

    /// A find may come from an update since the last check, and a bad update must not cost good mail.
    private boolean trusted(Signatures tried, Deadline deadline) {
        Watch current = watch;
        try {
            if (current != null) {
                current.confirm(!engine.signatures(deadline).equals(tried));
            }
        } catch (IOException _) { // It has died since, which does not speak for the message.
        }
        return status.state() != State.HELD_BACK;
    }

    /// Leaves time for the scan, or for another engine.
    private boolean takeSlot(boolean large, Deadline whole) {
        long kept = whole.leftNanos() / 2;
        if (large && !take(largeSlots, kept)) {
            return false;
        }
        boolean taken = take(slots, whole.leftNanos() - kept);
        largeSlots.release(large && !taken ? 1 : 0);
        return taken;
    }

    private static boolean take(Semaphore slots, long nanos) {
        try {
            return slots.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private ScanReport ask(Body body, Origin origin, Deadline deadline) {
        try {
            return engine.scan(body, origin, deadline);
        } catch (IOException e) {
            WorstCase failure = e instanceof ProtocolException ? WorstCase.NONSENSE : WorstCase.NO_ENGINE;
            return ScanReport.unscanned(deadline.passed() ? WorstCase.TIMEOUT : failure, why(e, deadline));
        } catch (RuntimeException e) {
            LOG.error("Scanning with {} failed", name, e);
            return ScanReport.unscanned(WorstCase.NONSENSE, e.toString());
        }
    }

    private static String why(Exception failure, Deadline deadline) {
        return deadline.passed()
                ? "no answer in time"
                : ScanReport.printable(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }

    private final class Watch implements Runnable {
        final Semaphore doubts = new Semaphore(0);

        private final Background background;
        private long triedNanos;

        Watch(Background background) {
            this.background = background;
        }

        @Override
        public void run() {
            try {
                for (int rechecks = 0; watch == this; ) {
                    background.sleep(RECHECK_AFTER);
                    rechecks = status.state() == State.DOWN ? rechecks + 1 : 0;
                    if (rechecks == 0 || rechecks > RECHECKS_MAX) {
                        var _ = doubts.tryAcquire(CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
                    }
                    doubts.drainPermits();
                    check();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        synchronized void confirm(boolean updated) {
            if (status.state() == State.UP
                    && (updated || background.nanos() - triedNanos > TRIAL_BACKS_FINDS_FOR.toNanos())) {
                trialDue = true;
                check();
            }
        }

        synchronized void check() {
            if (watch != this) {
                return;
            }
            Status found = examine();
            synchronized (WatchedEngine.this) {
                if (watch != this) {
                    return;
                }
                if (found.state() != State.UP) {
                    outages.incrementAndGet();
                    errors.outage();
                }
                Status before = status;
                if (before.state() == State.UP && found.state() == State.HELD_BACK) {
                    doubtfulVersion = before.signatures().version();
                }
                status = found;
            }
        }

        private Status examine() {
            Status before = status;
            Signatures signatures;
            Deadline deadline = new Deadline(Collections.min(List.of(ANSWER_WITHIN, settings.timeout())));
            try {
                signatures = engine.signatures(deadline);
            } catch (IOException | RuntimeException e) {
                return new Status(State.DOWN, why(e, deadline), before.signatures());
            } finally {
                deadline.close();
            }
            if (before.state() == State.UP
                    && signatures.equals(before.signatures())
                    && !trialDue
                    && background.nanos() - triedNanos < TRIAL_EVERY.toNanos()) {
                return before;
            }
            trialDue = false;
            Status tried = Trial.run(settings.purpose(), signatures, WatchedEngine.this::probe);
            triedNanos = background.nanos();
            // A filter passes without a test, which shows nothing about its health.
            if (tried.state() == State.UP && settings.purpose() != Purpose.FILTER) {
                errors.trialPassed();
            }
            return tried;
        }
    }
}
