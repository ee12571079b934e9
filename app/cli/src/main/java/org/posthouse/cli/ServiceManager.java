package org.posthouse.cli;

import java.io.IOException;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;

/// What keeps a machine's node and front end running.
interface ServiceManager {
    /// Starts those that are set up and do not run.
    ///
    /// @return for people: how they run, and where they log
    String start() throws IOException;

    /// Whether it runs that one now.
    boolean runs(MachineService service) throws IOException;

    /// Ends one in order, and starts it with the program that is installed.
    void restart(MachineService service) throws IOException;

    /// systemd where it has our units for this folder, else `posthouse run`.
    static ServiceManager of(Machine machine) throws IOException {
        DetachedSupervisor own = new DetachedSupervisor(machine);
        return !own.running() && SystemdUnits.serve(machine) ? new SystemdUnits(machine) : own;
    }
}
