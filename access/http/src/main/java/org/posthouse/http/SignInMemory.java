package org.posthouse.http;

import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.posthouse.feature.LocalNode;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.login.LoginThrottle;
import org.posthouse.wire.JsonMappers;

/// What nodes tell each other of sign-ins and keep only in memory: failures, so that a guesser gains nothing by
/// reaching another node, and the sessions and used codes of a time without quorum.
final class SignInMemory implements LinkService {
    static final String KIND = "sign-in-memory";

    private static final int ENTRIES_MAX = 10_000;

    /// A code has only six digits: ten tries, then one in five minutes.
    private static final LoginThrottle.Limits CODES = new LoginThrottle.Limits(
            10, Integer.MAX_VALUE, 10, Duration.ofMinutes(5), Duration.ZERO, Duration.ZERO, ENTRIES_MAX);

    final LoginThrottle passwords;
    final LoginThrottle codes;

    private final LocalNode node;
    private final InstantSource clock;
    private final Map<String, WebSession> sessions = new ConcurrentHashMap<>();
    private final Map<String, Long> spentUntil = new ConcurrentHashMap<>();

    enum News {
        WRONG_PASSWORD,
        RIGHT_PASSWORD,
        WRONG_CODE,
        OPENED,
        SPENT
    }

    SignInMemory(LocalNode node, LoginThrottle.Limits limits, InstantSource clock, LongSupplier nanos) {
        this.node = node;
        this.clock = clock;
        passwords = new LoginThrottle(limits, nanos);
        codes = new LoginThrottle(CODES, nanos);
        passwords.listen((client, user) -> tell(News.WRONG_PASSWORD, client, user));
        codes.listen((client, user) -> tell(News.WRONG_CODE, client, user));
    }

    /// Returns at once.
    void tell(News news, InetAddress client, String user) {
        node.peers().forEach(peer -> peer.notice(head(news, user, client.getHostAddress()), new byte[0]));
    }

    Optional<WebSession> session(String key) {
        return Optional.ofNullable(sessions.get(key));
    }

    void open(WebSession session) {
        share(head(
                News.OPENED,
                session.key(),
                JsonMappers.DATA.valueToTree(session).toString()));
    }

    /// Whether a session was ended, or a code used, without a quorum.
    boolean spent(String key) {
        return spentUntil.containsKey(key);
    }

    void spend(String key, long until) {
        share(head(News.SPENT, key, Long.toString(until)));
    }

    /// Waits for the others: the browser's next request may reach any of them.
    private void share(Opening head) {
        forget();
        if (sessions.size() + spentUntil.size() >= ENTRIES_MAX) {
            throw new Problem(503, "too many have signed in while the cluster had no quorum; try again later");
        }
        learn(head);
        Peers.each(node.peers(), peer -> peer.call(head, new byte[0], Peers.DEADLINE));
    }

    void forget() {
        long now = clock.millis();
        sessions.values().removeIf(session -> session.expires() < now);
        spentUntil.values().removeIf(until -> until < now);
    }

    private static Opening head(News news, String key, String value) {
        return new Opening(KIND, new TreeMap<>(Map.of("news", news.name(), "key", key, "value", value)));
    }

    private void learn(Opening head) {
        String key = head.field("key");
        String value = head.field("value");
        switch (News.valueOf(head.field("news"))) {
            case WRONG_PASSWORD -> passwords.learned(address(value), key);
            case RIGHT_PASSWORD -> passwords.succeeded(address(value), key);
            case WRONG_CODE -> codes.learned(address(value), key);
            case OPENED -> sessions.put(key, WebSession.TABLE.read(value));
            case SPENT -> spentUntil.put(key, Long.valueOf(value));
        }
    }

    /// Its zone means nothing here.
    private static InetAddress address(String text) {
        return InetAddress.ofLiteral(text.split("%", 2)[0]);
    }

    @Override
    public void notice(Link from, Opening head, byte[] message) {
        learn(head);
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) {
        learn(head);
        return new byte[0];
    }
}
