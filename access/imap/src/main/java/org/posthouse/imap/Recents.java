package org.posthouse.imap;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.posthouse.mailstore.MailboxStatus;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.HomeServer;
import org.posthouse.sharing.Patience;

/// Where the recent messages of mailboxes begin for who comes next. The store knows it as of the last SELECT; what came
/// since and was told to a session that has the mailbox selected is recent there and nowhere else (RFC 3501 section
/// 2.3.2). Of one virtual server, in memory: another owner may count such a message once more.
public final class Recents {
    private static final String TOPIC = "imap.recent";

    private final Map<Long, Long> told = new ConcurrentHashMap<>(); // UIDs below, by mailbox
    private final Optional<HomeServer> cluster;

    Recents(Optional<HomeServer> cluster) {
        this.cluster = cluster;
    }

    /// Keeps them for other servers' sessions too: a call notes what was told, and returns the highest so far.
    static void offer(ClusterStores stores, Function<String, Optional<Recents>> byServer) {
        stores.register(TOPIC, server -> (_, in, out) -> {
            long mailboxId = in.number();
            long uidNext = in.number();
            Optional<Recents> recents = byServer.apply(server);
            recents.filter(_ -> uidNext > 0).ifPresent(own -> own.told(mailboxId, uidNext));
            out.number(recents.map(own -> own.told.get(mailboxId)).orElse(0L));
        });
    }

    private boolean isElsewhere(long mailboxId) {
        return cluster.isPresent() && ClusterStores.isRemote(mailboxId);
    }

    private long ask(long mailboxId, long uidNext) {
        ClusterStores stores = cluster.orElseThrow().stores();
        ByteWriter request =
                new ByteWriter().number(ClusterStores.nativeId(mailboxId)).number(uidNext);
        return Patience.briefly(() ->
                        stores.ask(stores.serverOf(mailboxId), TOPIC, request).number())
                .orElse(0L);
    }

    /// A session was told of the messages below a UID.
    void told(long mailboxId, long uidNext) {
        if (isElsewhere(mailboxId)) {
            long _ = ask(mailboxId, uidNext);
            return;
        }
        told.merge(mailboxId, uidNext, Math::max);
    }

    /// The first UID of which no session has been told.
    public long first(long mailboxId, MailboxStatus status) {
        if (isElsewhere(mailboxId)) {
            return Math.max(status.firstRecent(), status.firstRecent() < status.uidNext() ? ask(mailboxId, 0) : 0);
        }
        long first = Math.max(status.firstRecent(), told.getOrDefault(mailboxId, 0L));
        if (first == status.firstRecent()) {
            told.remove(mailboxId, first);
        }
        return first;
    }
}
