package org.posthouse.faults.accidents;

import java.io.Closeable;
import java.io.IOException;
import org.posthouse.testkit.ClusterStatus;

/// A firewall blocks the heir's replication port, and later one direction between the two survivors. Once `status`
/// says "safe" again, the owner dies.
final class BlockedPort implements Accident {
    private static final int REPLICATION_PORT = 2800;

    @Override
    public String name() {
        return "blocked-port";
    }

    @Override
    public void happen(Scene scene) throws IOException {
        String heir = vs1(scene.awaitWell()).heir();
        try (Closeable _ = scene.room().blockPort(heir, REPLICATION_PORT)) {
            scene.awaitTrouble("vs1 does not survive .* cannot reach " + heir + " on its replication port \\("
                    + scene.room().address(heir) + ":" + REPLICATION_PORT);
            scene.report().expect(scene.attempt("n1", "status --check").status() == 3, "'status --check' fails");
            scene.awaitMail();
        }
        ClusterStatus.VirtualServer server = vs1(scene.awaitWell());
        String third = server.replicas().stream()
                .map(ClusterStatus.Replica::node)
                .filter(node -> !node.equals(server.owner()) && !node.equals(server.heir()))
                .findFirst()
                .orElseThrow();
        try (Closeable _ = scene.room().blockDirection(third, server.heir())) {
            scene.awaitTrouble("vs1 does not survive .* " + third + " cannot reach " + server.heir());
            scene.type("n1", "status");
        }
        scene.type("n1", "status --wait 300");
        ClusterStatus.VirtualServer before = vs1(scene.cluster().status());
        String owner = before.owner();
        scene.cluster().kill(owner);
        scene.awaitMail("vs1");
        scene.awaitStatus("vs1 has failed over", now -> now.virtualServer("vs1")
                .filter(it -> it.online() && !before.epoch().equals(it.epoch()))
                .isPresent());
        scene.room().start(owner);
    }

    private static ClusterStatus.VirtualServer vs1(ClusterStatus status) {
        return status.virtualServer("vs1").orElseThrow();
    }
}
