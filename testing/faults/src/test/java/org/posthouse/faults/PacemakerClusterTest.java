package org.posthouse.faults;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.posthouse.testkit.PacemakerCluster;

/// Pacemaker in place of our own cluster service, on shared storage, with fencing.
class PacemakerClusterTest {
    @Test
    void underPacemakerNothingIsLostAndNothingServesTwice() throws IOException {
        Optional<String> missing = PacemakerCluster.missing();
        assumeTrue(missing.isEmpty(), () -> "skipped: " + missing.get());
        ShortForm.alone("pacemaker", "--ways", "NODE", "--rate", "10");
    }
}
