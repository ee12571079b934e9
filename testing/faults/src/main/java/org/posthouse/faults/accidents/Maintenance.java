package org.posthouse.faults.accidents;

import java.io.IOException;
import java.util.List;

/// An owner is rebooted for maintenance.
final class Maintenance implements Accident {
    @Override
    public String name() {
        return "maintenance";
    }

    @Override
    public List<String> pages() {
        return List.of("operate");
    }

    @Override
    public void happen(Scene scene) throws IOException {
        String owner = scene.owner("vs2");
        scene.type("n1", "node drain " + owner);
        scene.room().stop(owner);
        scene.awaitTrouble(owner + " is down");
        scene.awaitMail();
        scene.room().start(owner);
        scene.type("n1", "node resume " + owner);
    }
}
