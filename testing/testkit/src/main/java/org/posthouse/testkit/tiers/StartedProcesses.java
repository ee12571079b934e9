package org.posthouse.testkit.tiers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The CPU time of the processes that tests have started. They are recognised by a variable that they inherit, because
/// the nodes of a cluster outlive the command that starts them. What a process uses after the last look is missed.
final class StartedProcesses {
    private final String variable;
    private Map<ProcessHandle, Boolean> known = new HashMap<>();
    private final Map<ProcessHandle, Duration> used = new HashMap<>();

    /// @param variable as `NAME=value`
    StartedProcesses(String variable) {
        this.variable = variable;
    }

    /// What they have used since the last call.
    Duration usedSince() {
        Map<ProcessHandle, Boolean> alive = new HashMap<>();
        Duration more = Duration.ZERO;
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            boolean ours = known.computeIfAbsent(process, this::inherited);
            alive.put(process, ours);
            if (ours) {
                Duration before = used.getOrDefault(process, Duration.ZERO);
                Duration now = process.info().totalCpuDuration().orElse(before);
                used.put(process, now);
                more = more.plus(now.minus(before));
            }
        }
        known = alive;
        used.keySet().retainAll(alive.keySet());
        return more;
    }

    private boolean inherited(ProcessHandle process) {
        try {
            String environment =
                    Files.readString(Path.of("/proc", Long.toString(process.pid()), "environ"), ISO_8859_1);
            return !process.equals(ProcessHandle.current())
                    && List.of(environment.split("\0")).contains(variable);
        } catch (IOException _) {
            return false; // It has ended, or is another user's.
        }
    }
}
