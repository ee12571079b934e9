package org.posthouse.agent;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.posthouse.cluster.Certificates;
import org.posthouse.cluster.PublicAddresses;
import org.posthouse.cluster.Route;
import org.posthouse.cluster.offers.NewsOffer;
import org.posthouse.cluster.offers.Pop3Offer;
import org.posthouse.cluster.offers.SieveOffer;
import org.posthouse.cluster.offers.TlsOffer;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkStream;
import org.posthouse.login.LoginFailure;
import org.posthouse.login.LoginSuccess;

/// Tells whoever opened a stream of kind `routes` where virtual servers are served, and where the nodes are: at the
/// start what is known, then a line at once when a gate opens on this node, or when nodes join or leave, which
/// certificates are refused, what operators want of front ends, and who holds which public address. The reader sends
/// nothing.
public final class RouteAnnouncer implements LinkService {
    static final String KIND = "routes";
    private static final String FRONT_END = "front-end:";
    private static final int WAITING_MAX = 1000;
    private static final long STILL_THERE_SECONDS = 10;

    private final Supplier<Collection<Route>> known;

    private final Set<BlockingQueue<String>> listeners = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> readers = new ConcurrentSkipListMap<>(); // streams, by peer
    private volatile List<Certificates.Revoked> revoked = List.of();
    /// The newest line of each kind, by its first word.
    private final Map<String, String> standing = new ConcurrentSkipListMap<>();

    private volatile boolean closed;

    RouteAnnouncer(Supplier<Collection<Route>> known) {
        this.known = known;
        List.of(Pop3Offer.NONE.line(), NewsOffer.NONE.line(), SieveOffer.NONE.line())
                .forEach(this::announce);
    }

    /// Sends a route to all listeners; returns at once.
    void publish(Route route) {
        publish(route.line());
    }

    /// Sends a line `word version ...` to all listeners, and to those that come later, unless only its version is new.
    /// The first of an image is always sent: a front end may have missed the end of its drain. Returns at once.
    /// To be called from one thread at a time.
    void announce(String line) {
        String[] now = line.split(" ", 3);
        String[] before = standing.getOrDefault(now[0], now[0] + " 0").split(" ", 3);
        boolean same = Arrays.equals(now, 2, now.length, before, 2, before.length);
        if (before[1].equals("0") || !same) {
            standing.put(now[0], line);
            publish(line);
        }
    }

    /// Sends those that are refused and were not before to all listeners; returns at once. To be called
    /// from one thread at a time.
    void publish(List<Certificates.Revoked> now) {
        List<Certificates.Revoked> before = revoked;
        if (now.equals(before)) {
            return;
        }
        revoked = now;
        for (Certificates.Revoked one : now) {
            if (!before.contains(one)) {
                publish(one.line());
            }
        }
    }

    /// Says once more who holds which public address, to all listeners; returns at once.
    void repeatAddresses() {
        String line = standing.getOrDefault(PublicAddresses.WORD, "");
        if (line.split(" ").length > 2) {
            publish(line);
        }
    }

    /// Tells all listeners of a failed log-in, but those who are behind: that is no reason to cut anybody
    /// off. Returns at once.
    void publish(LoginFailure failure) {
        offer(failure.line());
    }

    /// The same of one that succeeded.
    void publish(LoginSuccess success) {
        offer(success.line());
    }

    private void offer(String line) {
        for (BlockingQueue<String> listener : listeners) {
            if (listener.remainingCapacity() > WAITING_MAX / 2) {
                boolean _ = listener.offer(line);
            }
        }
    }

    /// A reader that takes nothing is cut off; it opens a new stream and begins with what is known then.
    private void publish(String line) {
        listeners.removeIf(listener -> !listener.offer(line));
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        BlockingQueue<String> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
        listeners.add(waiting);
        readers.merge(from.peer(), 1, Integer::sum);
        try (stream) {
            OutputStream out = stream.output();
            for (Certificates.Revoked one : revoked) {
                write(out, one.line());
            }
            // A front end of 0.4.0 does not ask for the TLS profile, and ends the stream at a line that it does not
            // know.
            Predicate<String> wanted = line -> !line.startsWith(TlsOffer.WORD + " ")
                    || stream.opening().fields().containsKey(TlsOffer.WORD);
            for (String line : standing.values().stream().filter(wanted).toList()) {
                write(out, line);
            }
            for (Route route : known.get()) {
                write(out, route.line());
            }
            out.flush();
            while (!closed && from.up() && (listeners.contains(waiting) || !waiting.isEmpty())) {
                String line = waiting.poll(STILL_THERE_SECONDS, TimeUnit.SECONDS);
                if (line != null && wanted.test(line)) {
                    write(out, line);
                    out.flush();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            readers.computeIfPresent(from.peer(), (_, streams) -> streams > 1 ? streams - 1 : null);
            listeners.remove(waiting);
        }
    }

    /// Names of the front ends that are told routes from here.
    public List<String> frontEnds() {
        return readers.keySet().stream()
                .filter(peer -> peer.startsWith(FRONT_END))
                .map(peer -> peer.substring(FRONT_END.length()))
                .toList();
    }

    private static void write(OutputStream out, String line) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    void close() {
        closed = true;
    }
}
