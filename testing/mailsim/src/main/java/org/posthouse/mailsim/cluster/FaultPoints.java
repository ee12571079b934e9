package org.posthouse.mailsim.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.mailsim.jvm.SeededScheduler;
import org.posthouse.mailsim.log.SeededGroup;
import org.posthouse.mailsim.log.SeededLogs;
import org.posthouse.mailsim.model.BrokenPromise;
import org.posthouse.mailsim.model.BrokenPromise.Promise;
import org.posthouse.mailstore.apply.Entry;

/// Faults that wait for a certain proposal or call.
public final class FaultPoints implements SeededLogs.Observer {
    /// The calls that go on all the time, and would use up every countdown.
    private static final Pattern CHATTER = Pattern.compile(
            "heartbeat|lease|clock|digest|trace|status|image|version|audit|routes|runs|ancestry|front-end|login");

    private final SimCluster cluster;
    private final Map<Long, Consumer<SeededGroup>> atProposals = new HashMap<>();
    private final Map<Long, BiConsumer<String, String>> atCalls = new HashMap<>();
    private final Map<String, Boolean> chatter = new HashMap<>();
    private final Map<String, Runnable> beforeFilings = new HashMap<>();
    private long proposals;
    private long calls;
    private boolean removalsDelayed;

    FaultPoints(SimCluster cluster) {
        this.cluster = cluster;
    }

    /// @param count 1 for the next proposal
    public void atProposal(int count, Consumer<SeededGroup> fault) {
        atProposals.put(proposals + count, fault);
    }

    /// @param fault is given the calling and the called process, up to 10 ms after the call has arrived
    public void atCall(int count, BiConsumer<String, String> fault) {
        atCalls.put(calls + count, fault);
    }

    /// Does some work during which one sender's delivery is held up between two of its log entries.
    ///
    /// @param count 1 for before the first entry that files or queues the message
    /// @param delay runs in the delivering thread
    public void delayingFiling(String sender, int count, Runnable delay, Retrying.Work work) throws IOException {
        AtomicInteger left = new AtomicInteger(count);
        beforeFilings.put(sender, () -> {
            if (left.decrementAndGet() == 0) {
                delay.run();
            }
        });
        try {
            work.run();
        } finally {
            beforeFilings.remove(sender);
        }
    }

    void filing(String sender) {
        Optional.ofNullable(beforeFilings.get(sender)).ifPresent(Runnable::run);
    }

    /// Does some work during which no job of `mail remove` gets its turn.
    public void delayingRemovals(Retrying.Work work) throws IOException {
        removalsDelayed = true;
        try {
            work.run();
        } finally {
            removalsDelayed = false;
        }
    }

    boolean removalsDelayed() {
        return removalsDelayed;
    }

    public void disarm() {
        atProposals.clear();
        atCalls.clear();
    }

    void called(String kind, String peer) {
        if (chatter.computeIfAbsent(kind, _ -> CHATTER.matcher(kind).find())) {
            return;
        }
        cluster.trace().add("call " + kind + " from " + peer);
        BiConsumer<String, String> fault = atCalls.remove(++calls);
        if (fault != null) {
            SeededScheduler scheduler = SeededScheduler.current();
            String called = scheduler.process().name();
            String caller = peer.startsWith("operator") ? "sim" : peer.substring(peer.indexOf(':') + 1);
            scheduler.after(
                    Duration.ofNanos(scheduler.random().nextLong(10_000_000)), () -> fault.accept(caller, called));
        }
    }

    @Override
    public void committing(SeededGroup group, byte[] entry) {
        cluster.trace()
                .add("entry " + group.name() + "/" + group.length() + " " + describe(group, entry) + " "
                        + Integer.toHexString(Arrays.hashCode(entry)));
        Optional.ofNullable(atProposals.remove(++proposals)).ifPresent(fault -> fault.accept(group));
    }

    private static String describe(SeededGroup group, byte[] entry) {
        if (entry.length == 0 || group.name().equals(ClusterImage.CLUSTER_GROUP)) {
            return new String(entry, 0, Math.min(entry.length, 300), StandardCharsets.UTF_8);
        }
        Entry decoded = Entry.decode(ByteBuffer.wrap(entry));
        return (decoded instanceof Entry.Act act ? act.action() : decoded)
                .getClass()
                .getSimpleName();
    }

    @Override
    public void elected(String group, String node) {
        cluster.disturb(node + " leads " + group, Duration.ZERO);
    }

    @Override
    public void repliesDiffer(String group, long index) {
        throw new BrokenPromise(
                Promise.REPLICAS_AGREE, "replicas of " + group + " answer entry " + index + " differently");
    }
}
