package org.posthouse.sharing;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkStream;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.apply.ActionCodec;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.index.Meta;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers calls for the virtual servers that this node owns, one stream each.
///
/// A request is the server, a topic and the topic's arguments. A reply is `true`, the generation of the store's epochs
/// and the topic's result; or `false`, a [StoreException.Kind] and a message.
final class StoreCallService implements LinkService {
    static final String EXECUTE = "EXECUTE";
    static final String CATALOG = "CATALOG";

    private static final Duration REQUEST_WITHIN = Duration.ofSeconds(30);
    private static final int REQUEST_BYTES_MAX = 256 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(StoreCallService.class);

    private final ServerMap servers;
    private final Map<String, Function<String, ClusterStores.Handler>> topics = new ConcurrentHashMap<>();
    private final Map<String, CatalogFeed> feeds = new ConcurrentHashMap<>();

    StoreCallService(ServerMap servers) {
        this.servers = servers;
        for (StoreCall call : StoreCall.values()) {
            register(call.name(), _ -> call.handler());
        }
        register(EXECUTE, server -> (store, in, out) -> execute(server, store, in, out));
        register(CATALOG, server -> (store, in, out) -> feed(server, store).poll(in, out));
    }

    void register(String topic, Function<String, ClusterStores.Handler> byServer) {
        if (topics.putIfAbsent(topic, byServer) != null) {
            throw new IllegalStateException("the topic '" + topic + "' is taken");
        }
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        try (stream) {
            stream.readTimeout(REQUEST_WITHIN);
            stream.output().write(answer(stream.input().readNBytes(REQUEST_BYTES_MAX)));
            stream.finish();
        }
    }

    byte[] answer(byte[] request) {
        ByteReader in = new ByteReader(request);
        String server = in.text();
        String topic = in.text();
        try {
            return answer(server, topic, in);
        } catch (StoreException e) {
            return refusal(e.kind(), String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            LOG.error("{}: the call {} failed; please report this", server, topic, e);
            return refusal(StoreException.Kind.REFUSED, "internal error, it has been logged");
        }
    }

    private byte[] answer(String server, String topic, ByteReader in) throws IOException {
        MailStore store = servers.owned(server)
                .orElseThrow(
                        () -> new StoreException(StoreException.Kind.NOT_OPEN, "this node does not own " + server));
        Function<String, ClusterStores.Handler> handlers = topics.get(topic);
        if (handlers == null) {
            return refusal(StoreException.Kind.OVERLOADED, "the owner of this mailbox does not offer " + topic);
        }
        Epoch epoch = store.enter();
        if (store.source().group().level() < Meta.LEVEL_OF_MOVES) { // its numbers are not unique yet
            throw new StoreException(StoreException.Kind.NOT_OPEN, server + " is still being upgraded");
        }
        ByteWriter out = new ByteWriter().flag(true).number(epoch.generation());
        try {
            handlers.apply(server).answer(store, in, out);
        } catch (StoreException e) {
            store.confirm(epoch); // that a mailbox is missing was read too
            throw e;
        }
        store.confirm(epoch);
        return out.done();
    }

    private static byte[] refusal(StoreException.Kind kind, String message) {
        return new ByteWriter().flag(false).text(kind.name()).text(message).done();
    }

    private void execute(String server, MailStore store, ByteReader in, ByteWriter out) {
        CommandId command = StoreCodec.command(in);
        Duration deadline = Duration.ofMillis(in.number());
        Action<?> action = ActionCodec.decode(in.blob(), in);
        out.blob(ApplyResult.result(store.execute(command, action, deadline)));
        if (action instanceof Action.OfMailboxes<?>) {
            publish(server);
        }
    }

    /// See [CatalogFeed#publish].
    void publish(String server) {
        CatalogFeed feed = feeds.get(server);
        if (feed != null) {
            feed.publish();
        }
    }

    private CatalogFeed feed(String server, MailStore store) {
        Epoch epoch = store.enter();
        return feeds.compute(server, (_, feed) -> {
            if (feed != null && feed.isCurrent(epoch)) {
                return feed;
            }
            if (feed != null) {
                feed.close();
            }
            return new CatalogFeed(server, servers, store, epoch);
        });
    }

    /// Drops the feeds of servers that this node no longer owns.
    void review() {
        feeds.forEach((server, feed) -> {
            if (servers.owned(server).isEmpty() && feeds.remove(server, feed)) {
                feed.close();
            }
        });
    }
}
