package org.posthouse.jmap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.posthouse.jmap.index.EmailIndexes;
import org.posthouse.mailstore.ForwardingStore;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.views.Watches;

/// JMAP on two virtual servers, 0 and 1, whose messages to each other can fail.
final class TwoServers implements AutoCloseable {
    private static final JmapFixture SECOND = new JmapFixture();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(SECOND::close));
    }

    private final String domain = UUID.randomUUID() + ".example";
    private final Map<String, Server> homes = new ConcurrentHashMap<>();
    private final List<Server> servers = List.of(new Server(JmapFixture.shared()), new Server(SECOND));
    private final AtomicInteger untilLoss = new AtomicInteger(-1);

    JmapFixture.User add(String name, int server) {
        Server home = servers.get(server);
        homes.put(name + "@" + domain, home);
        return home.fixture.user(name + "@" + domain, home.jmap);
    }

    JmapFixture fixture(JmapFixture.User user) {
        return homes.get(user.address()).fixture;
    }

    /// The other server cannot reach it any more.
    void down(int server) {
        servers.get(server).down = true;
    }

    /// After so many answers, one is lost; -1 for none.
    void loseAnswer(int after) {
        untilLoss.set(after);
    }

    String upload(JmapFixture.User user, String text) throws IOException {
        return homes.get(user.address())
                .writing
                .blobs()
                .upload(user.caller(), new ByteArrayInputStream(text.getBytes(UTF_8)))
                .blobId();
    }

    Optional<String> download(JmapFixture.User user, String accountId, String blobId) {
        Blobs blobs = homes.get(user.address()).writing.blobs();
        try (Blobs.Download blob = blobs.download(user.jmap().accounts(user.caller()), accountId, blobId)
                .orElse(null)) {
            return blob == null
                    ? Optional.empty()
                    : Optional.of(new String(blob.stream().readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.jmap.close());
    }

    private final class Server implements JmapCluster {
        final JmapFixture fixture;
        final Writing writing = new Writing(new Sending(List::of, Optional::empty), InstantSource.system());
        final Jmap jmap;
        volatile boolean down;

        Server(JmapFixture fixture) {
            this.fixture = fixture;
            this.jmap = new Jmap(fixture::quotaBytes, Optional::empty, writing, EmailIndexes.SHARED, this);
        }

        @Override
        public MailStore view(JmapCaller caller) {
            return new ForwardingStore(caller.store()) {
                @Override
                public List<Mailbox> grantedTo(String user) {
                    return servers.stream()
                            .flatMap(each -> each.fixture.store().grantedTo(user).stream())
                            .toList();
                }

                @Override
                public Watches watches() {
                    return new Watches(source()) {
                        @Override
                        public MailStore.Watch user(String user, Runnable changed) {
                            return homes.getOrDefault(user, Server.this)
                                    .fixture
                                    .store()
                                    .watches()
                                    .user(user, changed);
                        }
                    };
                }
            };
        }

        @Override
        public Location locate(String user) {
            return !homes.containsKey(user)
                    ? Location.NOWHERE
                    : homes.get(user).equals(this) ? Location.HERE : Location.ELSEWHERE;
        }

        @Override
        public byte[] send(String user, byte[] message) throws IOException {
            Server to = homes.get(user);
            if (to.down) {
                throw new IOException("down");
            }
            byte[] answer = to.jmap.serve(to.fixture.store(), message);
            if (untilLoss.getAndDecrement() == 0) {
                throw new IOException("answer lost");
            }
            return answer;
        }

        @Override
        public Optional<String> user(String address) {
            return Optional.of(address).filter(homes::containsKey);
        }
    }
}
