package org.posthouse.faults;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Short forms of more campaigns, each on a cluster of its own: half an hour together.
@Tag("cluster")
@ResourceLock(value = ShortForm.INTERFACES, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
@EnabledIfSystemProperty(
        named = "posthouse.campaigns",
        matches = "true",
        disabledReason = "they run with -Dposthouse.campaigns=true")
class MoreCampaignsClusterTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill-rounds --rounds 1 --nodes n1,n2,n3,n4 --rate 40",
                "kill-rounds --freeze --rounds 1 --nodes n1,n2 --rate 40",
                "upgrade --rate 20",
                "cold-start --seconds 5",
                "wipe --seconds 8",
                "backup --seconds 5 --rate 20",
                "grow --rate 40",
                "witness --rate 30",
                "kept-clients --rounds 3 --messages 100",
                "majority",
                "public-address --nodes 1 --rounds 1 --ways FREEZE,DRAIN",
                "pacemaker --ways FREEZE --rate 10",
                "acme",
                "move-in --users 4 --messages 4000",
                "scanning --messages 500 --rate 40 --seconds 6",
                "sites --nodes 1",
                "leaving --small --rounds 3 --ways KILL,MOVE,DRAIN",
                "machines --minutes 0 --seconds 4 --certificate-seconds 90",
                "logins --users 100",
                "soak --minutes 0",
            })
    void holds(String campaign) throws IOException {
        ShortForm.alone(campaign.split(" "));
    }
}
