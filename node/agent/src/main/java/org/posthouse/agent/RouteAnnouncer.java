package org.posthouse.agent;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.posthouse.cluster.Certificates;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FrontEnds;
import org.posthouse.cluster.LoginOffer;
import org.posthouse.cluster.NewsOffer;
import org.posthouse.cluster.NodeAddresses;
import org.posthouse.cluster.Pop3Offer;
import org.posthouse.cluster.PublicAddresses;
import org.posthouse.cluster.Route;
import org.posthouse.cluster.SieveOffer;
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
    /// In the opening of a stream: the reader wants to hear of certificates that are refused. One of an earlier release
    /// would not understand.
    static final String REVOKED_FIELD = "revoked";

    /// In the opening of a stream: the reader wants to hear what operators want of front ends. As above.
    static final String FRONT_ENDS_FIELD = "front-ends";

    /// In the opening of a stream: the reader wants to hear who holds which public address. As above.
    static final String ADDRESSES_FIELD = "public-addresses";

    /// In the opening of a stream: the reader wants to hear of log-ins that failed elsewhere. As above.
    static final String LOGIN_FAILURES_FIELD = "login-failures";

    private final Map<BlockingQueue<String>, Set<String>> listeners = new ConcurrentHashMap<>(); // with what they want
    private final Map<String, Integer> readers = new ConcurrentSkipListMap<>(); // streams, by peer
    private volatile List<Certificates.Revoked> revoked = List.of();
    private volatile NodeAddresses nodes = NodeAddresses.of(ClusterImage.EMPTY);
    private volatile FrontEnds.Told frontEnds = new FrontEnds.Told(0, FrontEnds.NONE);
    private volatile PublicAddresses.Told addresses = new PublicAddresses.Told(0, Collections.emptySortedMap());
    private volatile LoginOffer offer = LoginOffer.STANDARD;
    private volatile Pop3Offer pop3 = Pop3Offer.NONE;
    private volatile NewsOffer news = NewsOffer.NONE;
    private volatile SieveOffer sieve = SieveOffer.NONE;
    private volatile boolean closed;

    RouteAnnouncer(Supplier<Collection<Route>> known) {
        this.known = known;
    }

    /// Sends a route to all listeners; returns at once.
    void publish(Route route) {
        publish(route.line());
    }

    /// Sends the nodes' addresses to all listeners, if they are others than before; returns at once. To be called from
    /// one thread at a time.
    void publish(NodeAddresses now) {
        if (!now.addresses().equals(nodes.addresses())) {
            nodes = now;
            publish(now.line());
        }
    }

    /// Sends those that are refused and were not before to the listeners that want it; returns at once. To be called
    /// from one thread at a time.
    void publish(List<Certificates.Revoked> now) {
        List<Certificates.Revoked> before = revoked;
        if (now.equals(before)) {
            return;
        }
        revoked = now;
        for (Certificates.Revoked one : now) {
            if (!before.contains(one)) {
                publish(one.line(), REVOKED_FIELD);
            }
        }
    }

    /// Sends what operators want of front ends to the listeners that want it, if it is something else than before;
    /// returns at once. To be called from one thread at a time.
    void publish(FrontEnds.Told now) {
        // The first one is sent even if it is empty: a front end may have missed the end of its drain.
        if (frontEnds.version() == 0 || !now.all().equals(frontEnds.all())) {
            frontEnds = now;
            publish(now.line(), FRONT_ENDS_FIELD);
        }
    }

    /// Sends who holds which public address to the listeners that want it, if it is something else than before;
    /// returns at once. To be called from one thread at a time.
    void publish(PublicAddresses.Told now) {
        if (addresses.version() == 0 || !now.all().equals(addresses.all())) {
            addresses = now;
            publish(now.line(), ADDRESSES_FIELD);
        }
    }

    /// The same for the log-in mechanisms that clients are offered.
    void publish(LoginOffer now) {
        if (now.supersedes(offer)) {
            offer = now;
            publish(now.line(), LoginOffer.WORD);
        }
    }

    /// The same for what is offered of POP3, to those whose opening has its word.
    void publish(Pop3Offer now) {
        if (pop3.version() == 0 || !now.sameAs(pop3)) {
            pop3 = now;
            publish(now.line(), Pop3Offer.WORD);
        }
    }

    /// The same for news.
    void publish(NewsOffer now) {
        if (news.version() == 0 || !now.sameAs(news)) {
            news = now;
            publish(now.line(), NewsOffer.WORD);
        }
    }

    /// The same for ManageSieve.
    void publish(SieveOffer now) {
        if (sieve.version() == 0 || now.offered() != sieve.offered()) {
            sieve = now;
            publish(now.line(), SieveOffer.WORD);
        }
    }

    /// Says once more who holds which public address, to the listeners that want it; returns at once.
    void repeatAddresses() {
        PublicAddresses.Told now = addresses;
        if (!now.all().isEmpty()) {
            publish(now.line(), ADDRESSES_FIELD);
        }
    }

    /// Tells the listeners that want it of a failed log-in, but those who are behind: that is no reason to cut anybody
    /// off. Returns at once.
    void publish(LoginFailure failure) {
        offer(failure.line(), LOGIN_FAILURES_FIELD);
    }

    /// The same of one that succeeded, to those whose opening has its word.
    void publish(LoginSuccess success) {
        offer(success.line(), LoginSuccess.WORD);
    }

    private void offer(String line, String wanted) {
        listeners.forEach((listener, wants) -> {
            if (wants.contains(wanted) && listener.remainingCapacity() > WAITING_MAX / 2) {
                boolean _ = listener.offer(line);
            }
        });
    }

    private void publish(String line) {
        publish(line, "");
    }

    /// @param wanted what a listener must want; `""` for nothing
    private void publish(String line, String wanted) {
        listeners.forEach((listener, wants) -> {
            boolean concerned = wanted.isEmpty() || wants.contains(wanted);
            // A reader that takes nothing is cut off; it opens a new stream and begins with what is known then.
            if (concerned && !listener.offer(line)) {
                listeners.remove(listener);
            }
        });
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        BlockingQueue<String> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
        Set<String> wants = Set.copyOf(stream.opening().fields().keySet());
        listeners.put(waiting, wants);
        readers.merge(from.peer(), 1, Integer::sum);
        try (stream) {
            OutputStream out = stream.output();
            for (Certificates.Revoked one : wants.contains(REVOKED_FIELD) ? revoked : List.<Certificates.Revoked>of()) {
                write(out, one.line());
            }
            if (wants.contains(FRONT_ENDS_FIELD) && frontEnds.version() > 0) {
                write(out, frontEnds.line());
            }
            if (wants.contains(ADDRESSES_FIELD) && addresses.version() > 0) {
                write(out, addresses.line());
            }
            if (wants.contains(LoginOffer.WORD) && offer.version() > 0) {
                write(out, offer.line());
            }
            if (wants.contains(Pop3Offer.WORD)) {
                write(out, pop3.line());
            }
            if (wants.contains(NewsOffer.WORD)) {
                write(out, news.line());
            }
            if (wants.contains(SieveOffer.WORD)) {
                write(out, sieve.line());
            }
            if (!nodes.addresses().isEmpty()) {
                write(out, nodes.line());
            }
            for (Route route : known.get()) {
                write(out, route.line());
            }
            out.flush();
            while (!closed && from.up() && (listeners.containsKey(waiting) || !waiting.isEmpty())) {
                String line = waiting.poll(STILL_THERE_SECONDS, TimeUnit.SECONDS);
                if (line != null) {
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
