package org.posthouse.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Short forms of more campaigns, each on a cluster of its own: half an hour together.
/// `-Dposthouse.campaigns=true` runs all of them, and a number picks two, as CI does for each commit.
@Tag("cluster")
@Tag("slow")
@ResourceLock(value = ShortForm.INTERFACES, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
class MoreCampaignsClusterTest {
    private static final String CHOICE = System.getProperty("posthouse.campaigns", "");
    private static final List<String> ALL = List.of(
            "kill-rounds --rounds 1 --nodes n1,n2,n3,n4 --rate 40",
            "kill-rounds --freeze --rounds 1 --nodes n1,n2 --rate 40",
            "upgrade --rate 20",
            "cold-start --seconds 5",
            "wipe --seconds 8",
            "backup --seconds 5 --rate 20",
            "restore",
            "grow --rate 40",
            "witness --rate 30",
            "stretched --seconds 5 --rounds 1 --cut-seconds 4 --rate 20",
            "kept-clients --rounds 3 --messages 100",
            "moves --users 3 --messages 300 --sessions 8 --rate 10 --phases SWITCHING",
            "majority",
            "managesieve --rounds 2",
            "dav --rounds 2 --clients 4",
            "public-address --nodes 1 --rounds 1 --ways FREEZE,DRAIN",
            "pacemaker --ways FREEZE --rate 10",
            "acme",
            "move-in --users 4 --messages 4000",
            "scanning --messages 500 --rate 40 --seconds 6",
            "learning --lessons 60",
            "interop --nodes 1",
            "rules --rounds 2",
            "leaving --small --rounds 3 --ways KILL,MOVE,DRAIN",
            "machines --minutes 0 --seconds 4 --certificate-seconds 90",
            "accidents --some 1",
            "logins --users 100",
            "neighbours --seconds 1 --only zones,free-busy,nicknames,mime-header",
            "soak --minutes 0 --memory-every 1");

    static List<String> campaigns() {
        if (!CHOICE.matches("\\d+")) {
            return ALL;
        }
        int first = Math.floorMod(Long.parseLong(CHOICE), ALL.size());
        return List.of(ALL.get(first), ALL.get((first + ALL.size() / 2) % ALL.size()));
    }

    @ParameterizedTest
    @MethodSource("campaigns")
    void holds(String campaign) throws IOException {
        assumeTrue(CHOICE.matches("true|\\d+"), "slow campaigns run with -Dposthouse.campaigns=true");
        Optional<String> missing = ShortForm.missing(campaign.split(" "));
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        // The JMAP client trusts only the first cluster that it meets in a JVM, and `jmap` runs in this one.
        if (campaign.startsWith("moves ")) {
            ShortForm.forked(campaign.split(" "));
        } else {
            ShortForm.alone(campaign.split(" "));
        }
    }
}
