package org.posthouse.faults.moves;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.posthouse.faults.CampaignReport;
import org.posthouse.testkit.Pop3Client;
import org.posthouse.testkit.RunningCluster;

/// One POP3 session that lasts through all moves, and reads the same messages again and again.
public final class Pop3Follower implements Follower {
    private static final Duration REPLY_LIMIT = Duration.ofMinutes(3);

    private final InetSocketAddress door;
    private final String user;
    private final Pop3Client client;
    private final List<String> uidls;
    private final List<List<String>> messages = new ArrayList<>();
    private int turns;

    /// @param user whose inbox has mail
    public Pop3Follower(InetSocketAddress door, String user) throws IOException {
        this.door = door;
        this.user = user;
        client = Pop3Client.connect(door, REPLY_LIMIT);
        client.login(user, RunningCluster.PASSWORD);
        uidls = client.uidls();
        for (int number = 1; number <= uidls.size(); number++) {
            messages.add(client.lines("RETR " + number));
        }
    }

    @Override
    public String name() {
        return "POP3";
    }

    @Override
    public void turn() throws IOException {
        int index = turns++ % messages.size();
        if (!client.lines("RETR " + (index + 1)).equals(messages.get(index))) {
            throw new IOException("message " + (index + 1) + " has changed");
        }
        if (!client.uidls().equals(uidls)) {
            throw new IOException("the session's UIDLs have changed");
        }
    }

    @Override
    public void verify(CampaignReport report) throws IOException {
        client.ok("QUIT");
        try (Pop3Client next = Pop3Client.connect(door, REPLY_LIMIT)) {
            next.login(user, RunningCluster.PASSWORD);
            report.expect(
                    next.uidls().stream().limit(uidls.size()).toList().equals(uidls),
                    "a POP3 session lasted for %d downloads, and the next one finds the same UIDLs",
                    turns);
            next.ok("QUIT");
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
