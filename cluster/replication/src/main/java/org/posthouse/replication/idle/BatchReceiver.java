package org.posthouse.replication.idle;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.KnownLength;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// Hands each heartbeat of a batch to its group. A batch is a sequence of AppendEntries requests, each after its
/// length in four bytes. The answer has one byte for each: [#ACCEPTED], or 0.
public final class BatchReceiver implements StreamObserver<byte[]> {
    static final byte ACCEPTED = 1;
    private static final String SERVICE = "posthouse.Heartbeats";

    static final MethodDescriptor<byte[], byte[]> METHOD = MethodDescriptor.newBuilder(new Raw(), new Raw())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(SERVICE + "/batches")
            .build();

    /// The groups of this process.
    public interface Groups {
        CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException;
    }

    private final Groups groups;
    private final StreamObserver<byte[]> answers;
    private byte[] lastBatch = {};
    private List<AppendEntriesRequestProto> heartbeats = List.of(); // of that batch, which usually repeats

    private BatchReceiver(Groups groups, StreamObserver<byte[]> answers) {
        this.groups = groups;
        this.answers = answers;
    }

    public static ServerServiceDefinition service(Groups groups) {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(METHOD, ServerCalls.asyncBidiStreamingCall(answers -> new BatchReceiver(groups, answers)))
                .build();
    }

    static byte[] encode(Collection<ByteString> heartbeats) {
        int size = 0;
        for (ByteString heartbeat : heartbeats) {
            size += Integer.BYTES + heartbeat.size();
        }
        ByteBuffer batch = ByteBuffer.allocate(size);
        heartbeats.forEach(heartbeat -> heartbeat.copyTo(batch.putInt(heartbeat.size())));
        return batch.array();
    }

    /// What it throws ends the stream.
    private static List<AppendEntriesRequestProto> decode(byte[] batch) {
        List<AppendEntriesRequestProto> decoded = new ArrayList<>();
        try {
            for (ByteBuffer rest = ByteBuffer.wrap(batch); rest.hasRemaining(); ) {
                int length = rest.getInt();
                decoded.add(AppendEntriesRequestProto.parseFrom(rest.slice(rest.position(), length)));
                rest.position(rest.position() + length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("malformed batch of heartbeats", e);
        }
        return decoded;
    }

    @Override
    public void onNext(byte[] batch) {
        ReplyExecutor.inBatch(() -> take(batch));
    }

    private void take(byte[] batch) {
        if (!Arrays.equals(batch, lastBatch)) {
            heartbeats = decode(batch);
            lastBatch = batch;
        }
        byte[] accepted = new byte[heartbeats.size()];
        CompletableFuture<?>[] replies = new CompletableFuture<?>[accepted.length];
        Arrays.setAll(replies, i -> append(heartbeats.get(i)).thenAccept(reply -> {
            if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                accepted[i] = ACCEPTED;
            }
        }));
        var _ = CompletableFuture.allOf(replies).whenComplete((_, _) -> answer(accepted));
    }

    /// The leader learns the reason for a failure from its own next heartbeat.
    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto heartbeat) {
        try {
            return groups.append(heartbeat);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized void answer(byte[] accepted) {
        answers.onNext(accepted);
    }

    @Override
    public void onError(Throwable failure) {
        // The peer has gone, and nothing is kept for it.
    }

    @Override
    public synchronized void onCompleted() {
        answers.onCompleted();
    }

    private static final class Raw implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message instanceof KnownLength
                        ? message.readNBytes(message.available())
                        : message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
