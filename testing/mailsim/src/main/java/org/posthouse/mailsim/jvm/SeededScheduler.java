package org.posthouse.mailsim.jvm;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/// Runs the threads of all simulated processes on the calling thread, one at a time. A thread runs until it waits; then
/// the seed picks the next. When all wait, time jumps to the next timer.
public final class SeededScheduler {
    private static final long START_MILLIS =
            Instant.parse("2030-03-04T09:00:00Z").toEpochMilli();
    private static final long STEP_NANOS = 2_000;
    private static final long STALL_NANOS_MAX = 30_000_000;

    private static volatile SeededScheduler current;

    private final List<Strand> ready = new ArrayList<>();
    private final List<Thread> atMonitors = new ArrayList<>();
    private final List<SimProcess> processes = new ArrayList<>();
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>();
    private final SimNetwork network = new SimNetwork(this);
    private final SimProcess outside = newProcess("sim");
    private SplittableRandom random;
    private SplittableRandom entropy;
    private SimProcess process = outside;
    private Thread thread;
    private double stallChance;
    private long nanos = 1_000_000_000;
    private long alarmsSet;
    private long steps;
    private Throwable failure;

    /// A thread, as the JDK hands it over when it can go on.
    private final class Strand implements Executor {
        private final SimProcess owner;
        private Thread virtual;
        private Runnable continuation;

        Strand(SimProcess owner) {
            this.owner = owner;
        }

        @Override
        public void execute(Runnable next) {
            if (!BootHooks.simulated()) {
                fail(new IllegalStateException(Thread.currentThread() + " woke a simulated thread"));
                return;
            }
            continuation = next;
            ready.add(this);
        }
    }

    private static final class Alarm extends CompletableFuture<Void> implements Comparable<Alarm> {
        private final long due;
        private final long number;
        private Runnable action; // null once it is cancelled

        Alarm(long due, long number, Runnable action) {
            this.due = due;
            this.number = number;
            this.action = action;
        }

        @Override
        public boolean cancel(boolean interrupt) {
            action = null;
            return true;
        }

        @Override
        public int compareTo(Alarm other) {
            return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
        }
    }

    public SeededScheduler(long seed) {
        reseed(seed);
    }

    /// Returns the scheduler of the run that is under way.
    public static SeededScheduler current() {
        return current;
    }

    /// Runs until `main` returns or any thread fails, and then ends all processes.
    ///
    /// @return the first failure
    public Optional<Throwable> run(SimProcess.Body main) {
        current = this;
        BootHooks.statics = type -> process.statics(type);
        BootHooks.carrier = Thread.currentThread();
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> fail(thrown));
        try {
            Thread first = outside.start("main", main);
            while (failure == null && first.isAlive()) {
                step();
            }
            Throwable inStory = failure;
            leaveMonitors();
            failure = inStory;
            processes.forEach(SimProcess::kill);
            processes.forEach(SimProcess::closeResources);
        } finally {
            BootHooks.carrier = null;
            Thread.setDefaultUncaughtExceptionHandler(null);
        }
        return Optional.ofNullable(failure);
    }

    /// The JVM keeps each thread that waits at a monitor, and with it all memory of the run.
    private void leaveMonitors() {
        for (Thread waiting : List.copyOf(atMonitors)) {
            ready.clear();
            waiting.interrupt();
            List.copyOf(ready).forEach(this::proceed);
        }
    }

    private void step() {
        steps++;
        if (!alarms.isEmpty() && (ready.isEmpty() || alarms.peek().due <= nanos)) {
            Alarm alarm = alarms.poll();
            if (alarm.action != null) {
                nanos = Math.max(nanos, alarm.due);
                enter(outside);
                alarm.action.run();
            }
        } else if (ready.isEmpty()) {
            fail(new IllegalStateException("all threads wait for ever"));
        } else {
            Collections.swap(ready, random.nextInt(ready.size()), ready.size() - 1);
            resume(ready.removeLast());
        }
    }

    private void resume(Strand strand) {
        if (!strand.owner.alive()) {
            return;
        }
        long stall = random.nextDouble() < stallChance
                ? random.nextLong(STALL_NANOS_MAX)
                : strand.owner.frozenUntil() - nanos;
        if (stall > 0) {
            after(Duration.ofNanos(stall), () -> ready.add(strand));
            return;
        }
        proceed(strand);
    }

    private void proceed(Strand strand) {
        nanos += STEP_NANOS;
        enter(strand.owner);
        thread = strand.virtual;
        atMonitors.remove(thread);
        strand.continuation.run();
        if (VirtualThreads.waitsAtMonitor(thread)) {
            atMonitors.add(thread);
        }
        atMonitors.forEach(VirtualThreads::unblockIfReleased);
    }

    private void enter(SimProcess next) {
        process = next;
        entropy = random.split();
        BootHooks.nanos = nanos;
        BootHooks.wallMillis = START_MILLIS + nanos / 1_000_000 + next.clockErrorMillis();
    }

    Thread newThread(SimProcess owner, String name, Runnable work) {
        Strand strand = new Strand(owner);
        strand.virtual = VirtualThreads.create(strand, name, work);
        return strand.virtual;
    }

    public SimProcess newProcess(String name) {
        processes.add(new SimProcess(this, name));
        return processes.getLast();
    }

    /// Runs an action later, outside any thread. It must not wait.
    public void after(Duration delay, Runnable action) {
        var _ = schedule(delay.toNanos(), action);
    }

    Future<?> schedule(long delayNanos, Runnable action) {
        Alarm alarm = new Alarm(nanos + Math.min(delayNanos, Long.MAX_VALUE / 2), alarmsSet++, action);
        alarms.add(alarm);
        return alarm;
    }

    /// Lets time pass in which no thread runs, as if all machines were suspended.
    public void skip(Duration time) {
        nanos += time.toNanos();
        enter(process);
    }

    /// Makes the choices from here on independent of those before.
    public void reseed(long seed) {
        random = new SplittableRandom(seed);
    }

    /// Sets how often a thread that could go on is held up for some milliseconds.
    public void stallThreads(double chance) {
        stallChance = chance;
    }

    /// Ends the run after the current step.
    public void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /// Returns the source of the simulator's own choices.
    public RandomGenerator random() {
        return random;
    }

    /// Returns the randomness for simulated code. How much a step draws from it changes no other step.
    RandomGenerator entropy() {
        return entropy;
    }

    /// Returns the process of the running thread.
    public SimProcess process() {
        return process;
    }

    public SimNetwork network() {
        return network;
    }

    public long nanos() {
        return nanos;
    }

    long steps() {
        return steps;
    }

    Thread thread() {
        return thread;
    }
}
