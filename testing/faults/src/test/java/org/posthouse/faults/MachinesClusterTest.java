package org.posthouse.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.RunningSample;

/// Campaigns in short form on machines of their own, joined by token: links that are cut and addresses that move are
/// there only.
@Tag("cluster")
@ResourceLock(value = ShortForm.INTERFACES, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MachinesClusterTest {
    private static final ShortForm THREE = new ShortForm(folder -> MachineCluster.start(folder, 3, 1, false));

    @BeforeAll
    static void launcherIsThere() {
        Optional<String> missing = RunningSample.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
    }

    @AfterAll
    static void end() throws IOException {
        THREE.close();
    }

    /// The one that is killed loses its disk, and joins again.
    @Test
    @Order(1)
    void imapSessionsSurviveOwnersThatAreCutOffOrKilled() throws IOException {
        Optional<String> missing = MachineCluster.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        THREE.holds("sessions --sessions 24 --users 4 --turns 40 --rounds 2 --ways CUT,WIPE --rate 10".split(" "));
    }

    @Test
    @Order(2)
    void aVirtualServersOwnAddressMovesWithIt() throws IOException {
        assumeAddressesCanMove();
        try (THREE) {
            MovingAddress.answersAtEachOwner((MachineCluster) THREE.cluster());
        }
    }

    /// One node will do: the cluster is only to say who holds the address.
    @Test
    @Order(3)
    void anAddressOfTheFrontEndsAnswersElsewhereWhenItsHolderIsLost() throws IOException {
        assumeAddressesCanMove();
        ShortForm.alone("public-address --nodes 1 --rounds 1 --ways KILL".split(" "));
    }

    @Test
    @Order(4)
    void aCopySurvivesAShortDiskAFlippedBitAndTheLossOfEitherEnd() throws IOException {
        Optional<String> missing = MachineCluster.missingDisks(Path.of("/tmp"));
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        ShortForm.alone("catch-up --rounds copy+short+flip+restart+failover --wait-seconds 2".split(" "));
    }

    private static void assumeAddressesCanMove() {
        Optional<String> missing = MachineCluster.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        assumeTrue(Installed.program("arping").isPresent(), "arping is not installed (Debian: iputils-arping)");
    }
}
