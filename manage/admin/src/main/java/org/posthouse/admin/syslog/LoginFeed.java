package org.posthouse.admin.syslog;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.posthouse.clock.TrustedClock;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.login.AccessLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the logins of one process to the nodes' disks, without making a client wait. A login goes at once, and those
/// of the next moment go together. They wait in memory while no node takes them.
public final class LoginFeed {
    static final LinkCall<Batch, Void> KEEP = LinkCall.of(
                    "keep-logins", RequestCodec.body(Codec.json(Batch.class)), Codec.NONE)
            .from(LinkServices::nodesAndFrontEnds)
            .within(Duration.ofSeconds(5));

    static final int WAITING_MAX = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(LoginFeed.class);
    private static final int BATCH_MAX = 500;
    private static final Duration GATHER = Duration.ofMillis(250);

    private final String run = UUID.randomUUID().toString();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private final BlockingQueue<Timed> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
    private final Semaphore arrived = new Semaphore(0);
    private final List<Timed> underWay = new ArrayList<>();
    private final String process;
    private final Keeper keeper;

    /// @param event stays the same if the login is sent again
    record Timed(String event, long millis, AccessLog.Attempt login) {}

    record Batch(List<Timed> logins) {}

    interface Keeper {
        void keep(Batch batch) throws IOException;
    }

    LoginFeed(String process, Keeper keeper) {
        this.process = process;
        this.keeper = keeper;
    }

    public static LoginFeed ofFrontEnd(String name, Supplier<List<Link>> nodes) {
        return new LoginFeed(name, batch -> {
            IOException failure = new IOException("no node is connected");
            for (Link node : nodes.get()) {
                try {
                    Void _ = KEEP.ask(node, batch);
                    return;
                } catch (IOException e) {
                    failure = e;
                }
            }
            throw failure;
        });
    }

    /// Runs for as long as the process lives. A process has one feed.
    public void start(Background background) {
        AccessLog.listen(this::add);
        background.startHeavy("login-feed", () -> {
            while (true) {
                arrived.acquireUninterruptibly();
                do {
                    arrived.drainPermits();
                    flush();
                    background.sleep(GATHER);
                } while (behind());
            }
        });
    }

    void add(AccessLog.Attempt login) {
        if (waiting.offer(timed(login))) {
            arrived.release();
        } else {
            lost.incrementAndGet();
        }
    }

    private Timed timed(AccessLog.Attempt login) {
        return new Timed(
                run + "." + numbers.incrementAndGet(), TrustedClock.system().millis(), login);
    }

    private synchronized boolean behind() {
        return !underWay.isEmpty() || !waiting.isEmpty();
    }

    /// Hands over what waits, as far as a node takes it.
    public synchronized void flush() {
        try {
            for (int batches = 0; batches <= WAITING_MAX / BATCH_MAX && (behind() || lost.get() > 0); batches++) {
                waiting.drainTo(underWay, BATCH_MAX - underWay.size());
                if (underWay.size() < BATCH_MAX && lost.get() > 0) {
                    String gap = lost.getAndSet(0) + " logins are only in the log of " + process;
                    underWay.add(timed(new AccessLog.Attempt("lost", "", "", false, "", gap)));
                }
                keeper.keep(new Batch(List.copyOf(underWay)));
                underWay.clear();
            }
        } catch (IOException e) {
            LOG.debug("Failed to hand over logins, will retry: {}", e.toString());
        }
    }
}
