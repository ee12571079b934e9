package org.posthouse.link.call;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Declares a message that nobody answers, and that may be lost. The name and the codec are a protocol between
/// releases.
///
/// @param senders decides by a peer's name whether it may send the notice
public record LinkNotice<M>(String name, RequestCodec<M> codec, Predicate<String> senders) {
    private static final Logger LOG = LoggerFactory.getLogger(LinkNotice.class);

    /// Returns whether the notice was queued.
    public boolean send(Link peer, M message) {
        try {
            RequestCodec.Encoded encoded = codec.encode(message);
            return peer.notice(new Opening(name, new TreeMap<>(encoded.fields())), encoded.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param handler runs on the link's reading thread, and must return at once
    public Offer takenBy(BiConsumer<Link, M> handler) {
        return Offer.streams(name, senders, new LinkService() {
            @Override
            public void notice(Link from, Opening head, byte[] message) {
                try {
                    handler.accept(from, codec.decode(head, message));
                } catch (IOException | IllegalArgumentException e) {
                    LOG.warn("Malformed notice '{}' from {}: {}", name, from.peer(), e.getMessage());
                }
            }
        });
    }
}
