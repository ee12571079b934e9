package org.posthouse.services.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// A process that runs on a machine of a real cluster.
public enum MachineService {
    NODE,
    FRONT_END;

    /// Its command, and its folder.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String unit() {
        return "posthouse-" + word();
    }

    public Path file(Machine machine) {
        return machine.dir().resolve(word() + ".json");
    }

    /// Those that are set up there.
    public static List<MachineService> of(Machine machine) {
        return Stream.of(values())
                .filter(each -> machine.settings(each).exists()
                        && !Files.exists(machine.dir().resolve(Machine.SETUP_BEGUN)))
                .toList();
    }
}
