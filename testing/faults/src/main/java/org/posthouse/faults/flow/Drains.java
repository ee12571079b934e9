package org.posthouse.faults.flow;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.posthouse.faults.CampaignReport;
import org.posthouse.faults.soak.Symptoms;
import org.posthouse.testkit.RunningCluster;

/// FaultEvidence that a front end is drained.
final class Drains {
    private Drains() {}

    static void expectShown(CampaignReport report, RunningCluster cluster, String frontEnd) throws IOException {
        report.fault(Symptoms.soon(() -> shown(cluster, frontEnd)), "status shows %s drained", frontEnd);
    }

    private static boolean shown(RunningCluster cluster, String frontEnd) throws IOException {
        return new ObjectMapper()
                .readTree(cluster.command("status", "--json"))
                .path("frontEnds")
                .valueStream()
                .anyMatch(each -> each.path("name").asText().equals(frontEnd)
                        && each.path("drained").asBoolean());
    }
}
