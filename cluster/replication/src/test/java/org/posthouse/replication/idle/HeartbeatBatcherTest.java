package org.posthouse.replication.idle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.posthouse.testkit.Wait;

class HeartbeatBatcherTest {
    private final HeartbeatBatcher batcher = new HeartbeatBatcher(Duration.ofMinutes(1), null);
    private final List<Sender> senders = List.of(new Sender(1), new Sender(2), new Sender(3));
    private Server peer;

    private final class Sender implements IdleSender {
        private final List<String> told = new CopyOnWriteArrayList<>();
        private Optional<ByteString> heartbeat;
        private volatile Timestamp leaseFrom;

        Sender(long term) {
            heartbeat = Optional.of(AppendEntriesRequestProto.newBuilder()
                    .setLeaderTerm(term)
                    .build()
                    .toByteString());
        }

        @Override
        public String address() {
            return "127.0.0.1:" + peer.getPort();
        }

        @Override
        public Optional<ByteString> idleHeartbeat() {
            return heartbeat;
        }

        @Override
        public void heartbeatAccepted(Timestamp sent) {
            leaseFrom = sent;
            told.add("accepted");
        }

        @Override
        public void resumeHeartbeats() {
            told.add("resume");
        }
    }

    private void sendTo(ServerServiceDefinition... services) throws IOException {
        peer = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addServices(List.of(services))
                .build()
                .start();
        senders.forEach(batcher::add);
        batcher.send();
    }

    private List<String> next() {
        Wait.until("all senders to be told", () -> senders.stream().noneMatch(sender -> sender.told.isEmpty()));
        return senders.stream().map(sender -> sender.told.removeFirst()).toList();
    }

    private static AppendEntriesReplyProto reply(AppendResult result) {
        return AppendEntriesReplyProto.newBuilder().setResult(result).build();
    }

    @AfterEach
    void stop() {
        batcher.closeStreams();
        peer.shutdownNow();
    }

    @Test
    void aRefusalConcernsOnlyItsOwnGroup() throws IOException {
        sendTo(BatchReceiver.service(request -> switch ((int) request.getLeaderTerm()) {
            case 1 -> CompletableFuture.completedFuture(reply(AppendResult.NOT_LEADER));
            case 2 -> CompletableFuture.completedFuture(reply(AppendResult.SUCCESS));
            default -> throw new IOException("no such group");
        }));
        assertThat(next()).containsExactly("resume", "accepted", "resume");
    }

    @Test
    void aLateAnswerIsNotWaitedForAndDoesNotLengthenTheLease() throws IOException {
        CompletableFuture<AppendEntriesReplyProto> late = new CompletableFuture<>();
        sendTo(BatchReceiver.service(_ -> late));
        Timestamp afterSending = Timestamp.currentTime();

        batcher.send();
        assertThat(next()).containsOnly("resume");
        late.complete(reply(AppendResult.SUCCESS));
        assertThat(next()).containsOnly("accepted");
        assertThat(senders.getFirst().leaseFrom).isLessThanOrEqualTo(afterSending);
    }

    @Test
    void anEarlierReleaseGetsSingleHeartbeats() throws IOException {
        sendTo();
        assertThat(next()).containsOnly("resume");
    }

    @Test
    void tooFewIdleGroupsSendTheirOwn() throws IOException {
        senders.getFirst().heartbeat = Optional.empty();
        sendTo(BatchReceiver.service(_ -> CompletableFuture.completedFuture(reply(AppendResult.SUCCESS))));
        assertThat(next()).containsOnly("resume");
    }
}
