package org.posthouse.replication.idle;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection to one peer's [BatchReceiver], with at most one batch unanswered. One thread sends; answers are
/// handled on the network's thread.
final class BatchStream implements StreamObserver<byte[]> {
    private static final Logger LOG = LoggerFactory.getLogger(BatchStream.class);
    private static final int WINDOW_BYTES = 1 << 20;

    private record Batch(List<IdleSender> senders, Timestamp sent) {}

    private final ManagedChannel channel;
    private StreamObserver<byte[]> requests;
    private volatile Batch unanswered;
    private volatile long answeredAt = System.nanoTime();
    private volatile boolean ended;

    private BatchStream(ManagedChannel channel) {
        this.channel = channel;
    }

    /// Connects in the background.
    ///
    /// @param tls null for none
    static BatchStream open(String address, SslContext tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address)
                .proxyDetector(_ -> null)
                .disableRetry()
                .flowControlWindow(WINDOW_BYTES) // a fixed window needs no pings
                .directExecutor();
        BatchStream stream = new BatchStream((tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build());
        stream.requests = ClientCalls.asyncBidiStreamingCall(
                stream.channel.newCall(BatchReceiver.METHOD, CallOptions.DEFAULT), stream);
        return stream;
    }

    /// @return false if nothing was sent
    boolean send(Map<IdleSender, ByteString> heartbeats) {
        if (ended || unanswered != null) {
            return false;
        }
        unanswered = new Batch(List.copyOf(heartbeats.keySet()), Timestamp.currentTime());
        requests.onNext(BatchReceiver.encode(heartbeats.values()));
        return true;
    }

    @Override
    public void onNext(byte[] accepted) {
        Batch batch = unanswered;
        if (ended || batch == null || accepted.length != batch.senders().size()) {
            close();
            return;
        }
        for (int i = 0; i < accepted.length; i++) {
            if (accepted[i] == BatchReceiver.ACCEPTED) {
                batch.senders().get(i).heartbeatAccepted(batch.sent());
            } else {
                batch.senders().get(i).resumeHeartbeats();
            }
        }
        answeredAt = System.nanoTime();
        unanswered = null;
    }

    /// An earlier release answers UNIMPLEMENTED.
    @Override
    public void onError(Throwable failure) {
        LOG.debug("{} takes no batches of heartbeats: {}", channel.authority(), failure.toString());
        close();
    }

    @Override
    public void onCompleted() {
        close();
    }

    private void resumeUnanswered() {
        Batch batch = unanswered;
        if (batch != null) {
            batch.senders().forEach(IdleSender::resumeHeartbeats);
        }
    }

    boolean closeIfSilent(Duration limit) {
        boolean silent = System.nanoTime() - answeredAt > limit.toNanos();
        if (silent) {
            close();
        }
        return silent;
    }

    void close() {
        ended = true;
        resumeUnanswered();
        channel.shutdownNow();
    }
}
