package org.posthouse.faults.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.posthouse.faults.CampaignReport;
import org.posthouse.faults.moves.Follower;
import org.posthouse.testkit.RunningSample;

/// The JMAP client of Ltt.rs on an account that only gets new mail, so no change may name an email that it has.
public final class JmapFollower implements Follower {
    /// The library gives up a request after 10 s.
    private static final int TIMEOUTS_MAX = 12;

    private final InetSocketAddress https;
    private final String user;
    private final JmapCopy copy;
    private final int first;
    private int changes;
    private int timeouts;

    public JmapFollower(RunningSample cluster, String user) throws IOException {
        this.user = user;
        https = JmapSync.trustedDoor(cluster);
        copy = read();
        first = copy.ids().size();
    }

    /// Why it cannot run here.
    public static Optional<String> missing() {
        return new JmapSync().missing();
    }

    private JmapCopy read() throws IOException {
        JmapCopy fresh = new JmapCopy(https, user);
        for (int tries = 1; ; tries++) {
            try {
                fresh.read();
                return fresh;
            } catch (SocketTimeoutException e) {
                if (tries == TIMEOUTS_MAX) {
                    throw e;
                }
            }
        }
    }

    @Override
    public String name() {
        return "JMAP";
    }

    @Override
    public void turn() throws IOException {
        try {
            changes += copy.follow().changes();
            timeouts = 0;
        } catch (SocketTimeoutException e) {
            if (++timeouts == TIMEOUTS_MAX) {
                throw e;
            }
        }
    }

    @Override
    public void verify(CampaignReport report) throws IOException {
        int before;
        do {
            before = changes;
            turn();
        } while (changes > before || timeouts > 0);
        int added = copy.ids().size() - first;
        report.expect(changes == added, "Ltt.rs' client fetched %d emails, of which %d were new", changes, added);
        try (JmapCopy fresh = read()) {
            report.expect(
                    fresh.ids().equals(copy.ids()),
                    "a new copy has the same ids for its %d emails, their threads, blobs and mailboxes",
                    fresh.ids().size());
        }
        report.expect(copy.conversationsAgree() && copy.countsAgree(), "its conversations and counts are the server's");
    }

    @Override
    public void close() {
        copy.close();
    }
}
