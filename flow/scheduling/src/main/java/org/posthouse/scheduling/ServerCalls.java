package org.posthouse.scheduling;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.records.RecordCodec;

/// Questions to the owner of a virtual server, as JSON. A question may arrive more than once.
public final class ServerCalls {
    private final Map<String, BiFunction<Server, ByteReader, String>> handlers = new ConcurrentHashMap<>();
    private final Transport transport;

    /// Where a question has arrived.
    public record Server(String name, MailStore store) {
        /// @throws StoreException if the user is on another virtual server by now
        public UserCollections open(User user, InstantSource clock) {
            if (!user.virtualServer().equals(name) || store.numbers().hasLeft(user.address())) {
                throw StoreException.moving();
            }
            return UserCollections.open(store, user.address(), clock);
        }
    }

    public record Topic<Q, A>(String name, Class<Q> question, Class<A> answer) {}

    /// Brings a message to [#serve] on a server's owner.
    public interface Transport {
        /// Waits out a failover.
        ///
        /// @throws StoreException if nobody answers, or as the handler did
        byte[] send(String server, byte[] message);

        /// Of a virtual server that this node owns. Unlike a session's, it outlives a logout.
        Optional<MailStore> owned(String server);

        /// Runs work whose calls give up soon; empty if one did.
        default <T> Optional<T> briefly(Supplier<T> work) {
            return Optional.of(work.get());
        }

        /// Whether a server's users have calendars.
        default boolean hasCalendars(String server) {
            return true;
        }
    }

    ServerCalls(Transport transport) {
        this.transport = transport;
    }

    public Transport transport() {
        return transport;
    }

    public <Q, A> void register(Topic<Q, A> topic, BiFunction<Server, Q, A> handler) {
        RecordCodec<Q> questions = RecordCodec.json(topic.question);
        RecordCodec<A> answers = RecordCodec.json(topic.answer);
        handlers.put(topic.name, (server, in) -> answers.encoder()
                .apply(handler.apply(server, questions.decoder().apply(in.text()))));
    }

    public <Q, A> A ask(String server, Topic<Q, A> topic, Q question) {
        String json = RecordCodec.<Q>json(topic.question).encoder().apply(question);
        byte[] answer = transport.send(
                server, new ByteWriter().text(topic.name).text(json).done());
        return RecordCodec.<A>json(topic.answer).decoder().apply(new String(answer, UTF_8));
    }

    public byte[] serve(Server server, byte[] message) {
        ByteReader in = new ByteReader(message);
        return handlers.get(in.text()).apply(server, in).getBytes(UTF_8);
    }
}
