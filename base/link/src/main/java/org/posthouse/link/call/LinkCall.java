package org.posthouse.link.call;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.RemoteException;

/// Declares a call, as a constant in its feature's module (docs/design/features.md). The name and both codecs are a
/// protocol between releases.
///
/// @param callers decides by a peer's name whether it may make the call
/// @param level the lowest feature level at which every node answers the call
/// @param repeatable whether the call may be made again after an attempt whose outcome is unknown
/// @param timeout how long one attempt waits for its answer
/// @param streamedBytesMax the limit of a request that travels as a stream; 0 for a plain call
public record LinkCall<Q, A>(
        String name,
        RequestCodec<Q> request,
        Codec<A> result,
        Predicate<String> callers,
        int level,
        CallTarget<Q> target,
        boolean repeatable,
        Duration timeout,
        int streamedBytesMax) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /// Answers a call. A [CallRefusedException] reaches the caller as such; any other failure as a [RemoteException].
    @FunctionalInterface
    public interface Handler<Q, A> {
        A answer(CallContext context, Q request) throws IOException;
    }

    /// Declares a call that only nodes may make, to any node, and that is never repeated.
    public static <Q, A> LinkCall<Q, A> of(String name, RequestCodec<Q> request, Codec<A> result) {
        return new LinkCall<>(
                name, request, result, LinkServices::nodes, 0, new CallTarget.AnyNode<>(), false, DEFAULT_TIMEOUT, 0);
    }

    /// Declares a call with JSON both ways.
    public static <Q, A> LinkCall<Q, A> json(String name, Class<Q> request, Class<A> result) {
        return of(name, RequestCodec.body(Codec.json(request)), Codec.json(result));
    }

    public LinkCall<Q, A> from(Predicate<String> allowed) {
        return new LinkCall<>(name, request, result, allowed, level, target, repeatable, timeout, streamedBytesMax);
    }

    public LinkCall<Q, A> sinceLevel(int featureLevel) {
        return new LinkCall<>(
                name, request, result, callers, featureLevel, target, repeatable, timeout, streamedBytesMax);
    }

    /// Sends the call to the owner of the mail of the user whose address the request names.
    public LinkCall<Q, A> toUser(Function<Q, String> address) {
        return to(new CallTarget.User<>(address));
    }

    /// Sends the call to the owner of the virtual server that the request names.
    public LinkCall<Q, A> toServer(Function<Q, String> server) {
        return to(new CallTarget.Server<>(server));
    }

    public LinkCall<Q, A> toAllNodes() {
        return to(new CallTarget.AllNodes<>());
    }

    private LinkCall<Q, A> to(CallTarget<Q> other) {
        return new LinkCall<>(name, request, result, callers, level, other, repeatable, timeout, streamedBytesMax);
    }

    public LinkCall<Q, A> mayRepeat() {
        return new LinkCall<>(name, request, result, callers, level, target, true, timeout, streamedBytesMax);
    }

    public LinkCall<Q, A> within(Duration attempt) {
        return new LinkCall<>(name, request, result, callers, level, target, repeatable, attempt, streamedBytesMax);
    }

    /// Sends the request and its result as one stream, which lifts the limit of 4 MB. The result must not be empty.
    public LinkCall<Q, A> streamed(int requestBytesMax) {
        return new LinkCall<>(name, request, result, callers, level, target, repeatable, timeout, requestBytesMax);
    }

    public CallOffer<Q, A> answeredBy(Handler<Q, A> handler) {
        return new CallOffer<>(this, handler, false);
    }

    /// Makes one attempt at one peer. `Calls` finds the peer and retries.
    ///
    /// @throws CallRefusedException if the peer refused; nothing was changed
    public A ask(Link peer, Q asked) throws IOException {
        return ask(peer, asked, Map.of());
    }

    /// Makes one attempt with further head fields, which the handler finds in its [CallContext].
    public A ask(Link peer, Q asked, Map<String, String> moreFields) throws IOException {
        return ask(peer, asked, moreFields, _ -> {});
    }

    /// Makes one attempt that the caller can end early, by resetting the stream that `underWay` is given.
    public A ask(Link peer, Q asked, Map<String, String> moreFields, Consumer<LinkStream> underWay) throws IOException {
        RequestCodec.Encoded encoded = request.encode(asked);
        TreeMap<String, String> fields = new TreeMap<>(moreFields);
        fields.putAll(encoded.fields());
        Opening head = new Opening(name, fields);
        try {
            return result.decode(
                    streamedBytesMax == 0
                            ? peer.call(head, encoded.body(), timeout, underWay)
                            : read(peer.open(head, encoded.body()), underWay));
        } catch (RemoteException e) {
            Optional<CallRefusedException> refusal = CallRefusedException.in(e);
            throw refusal.isPresent() ? refusal.get() : e;
        }
    }

    private byte[] read(LinkStream stream, Consumer<LinkStream> underWay) throws IOException {
        try (stream) {
            underWay.accept(stream);
            stream.readTimeout(timeout);
            byte[] answer = stream.input().readAllBytes();
            if (answer.length == 0) {
                throw new IOException("the call ended without an answer");
            }
            return answer;
        }
    }
}
