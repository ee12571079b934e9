package org.posthouse.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.SampleCluster;

/// Campaigns in short form on machines of their own, joined by token: links that are cut and addresses that move are
/// there only.
@Tag("cluster")
@ResourceLock(value = ShortForm.INTERFACES, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
class MachinesClusterTest {
    @BeforeAll
    static void launcherIsThere() {
        Optional<String> missing = SampleCluster.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
    }

    /// One that lost its disk joins again. Where there can be no such machines, an owner is killed at least.
    @Test
    void imapSessionsSurviveOwnersThatAreKilledCutOffOrLoseTheirDisk() throws IOException {
        Optional<String> missing = MachineCluster.missing();
        if (missing.isPresent()) {
            System.out.println("without cut links: " + missing.get());
            ShortForm.alone("kill-rounds --rounds 1 --nodes n1 --rate 30".split(" "));
        } else {
            ShortForm.alone(
                    "sessions --sessions 24 --users 4 --turns 40 --rounds 3 --ways KILL,CUT,WIPE --rate 10".split(" "));
        }
    }

    /// One node will do: the cluster is only to say who holds the address.
    @Test
    void anAddressOfTheFrontEndsAnswersElsewhereWhenItsHolderIsLost() throws IOException {
        Optional<String> missing = MachineCluster.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        ShortForm.alone("public-address --nodes 1 --rounds 1 --ways KILL,FREEZE,DRAIN".split(" "));
    }
}
