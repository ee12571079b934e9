package org.posthouse.replication.idle;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the heartbeats of this process' idle leaders, one batch for each peer. They are Raft's own heartbeats at the
/// usual interval, so elections and leases work as without it. A sender whose heartbeat is refused, or not answered
/// within an interval, goes back to sending its own.
public final class HeartbeatBatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatBatcher.class);

    /// Fewer are not worth another connection.
    private static final int BATCH_MIN = 3;

    /// A stream without an answer for so many intervals is closed. Only then is a failed one replaced.
    private static final int SILENT_INTERVALS_MAX = 60;

    private final Duration interval;
    private final SslContext tls;
    private final Set<IdleSender> senders = ConcurrentHashMap.newKeySet();
    private final Map<String, BatchStream> streams = new HashMap<>(); // by address; of the thread
    private volatile boolean closed;

    /// @param tls for connections to peers; null for none
    public HeartbeatBatcher(Duration interval, SslContext tls) {
        this.interval = interval;
        this.tls = tls;
    }

    public void start() {
        Thread.ofPlatform().daemon().name("heartbeat-batcher").start(this::run);
    }

    public void add(IdleSender sender) {
        senders.add(sender);
    }

    public void remove(IdleSender sender) {
        senders.remove(sender);
    }

    private void run() {
        try {
            while (!closed) {
                long next = System.nanoTime() + interval.toNanos();
                try {
                    send();
                } catch (RuntimeException e) {
                    LOG.warn("Failed to send a batch of heartbeats, will retry", e);
                    senders.forEach(IdleSender::resumeHeartbeats);
                }
                sleepUntil(next);
            }
        } finally {
            closeStreams();
        }
    }

    private static void sleepUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    void send() {
        Map<String, Map<IdleSender, ByteString>> batches = new HashMap<>();
        for (IdleSender sender : senders) {
            sender.idleHeartbeat()
                    .ifPresentOrElse(
                            heartbeat -> batches.computeIfAbsent(sender.address(), _ -> new LinkedHashMap<>())
                                    .put(sender, heartbeat),
                            sender::resumeHeartbeats);
        }
        streams.values().removeIf(stream -> stream.closeIfSilent(interval.multipliedBy(SILENT_INTERVALS_MAX)));
        batches.forEach((address, batch) -> {
            if (batch.size() < BATCH_MIN || !stream(address).send(batch)) {
                batch.keySet().forEach(IdleSender::resumeHeartbeats);
            }
        });
    }

    private BatchStream stream(String address) {
        return streams.computeIfAbsent(address, _ -> BatchStream.open(address, tls));
    }

    void closeStreams() {
        streams.values().forEach(BatchStream::close);
        senders.forEach(IdleSender::resumeHeartbeats);
    }

    /// Returns at once; the thread ends within an interval.
    @Override
    public void close() {
        closed = true;
    }
}
