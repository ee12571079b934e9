package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.Subprocess;

/// The units `posthouse-node` and `posthouse-front-end`.
record SystemdUnits(Machine machine) implements ServiceManager {

    /// Whether systemd runs (sd_booted(3)) and has units for this folder.
    static boolean serve(Machine machine) throws IOException {
        return Files.isDirectory(Path.of("/run/systemd/system"))
                && machine.dir().equals(DirOption.INSTALLED)
                && !property(MachineService.NODE, "LoadState").equals("not-found");
    }

    /// The account that the services run as.
    static String account() throws IOException {
        String user = property(MachineService.NODE, "User");
        return user.isEmpty() ? "root" : user;
    }

    @Override
    public String start() throws IOException {
        // A new disk, or a folder that root has copied, belongs to root.
        FolderOwner.giveTo(account(), machine.dir());
        for (MachineService service : MachineService.of(machine)) {
            var _ = Subprocess.run(List.of("systemctl", "enable", "--now", service.unit()));
        }
        return "systemd runs it, also after a reboot. Logs: journalctl -u 'posthouse-*'";
    }

    @Override
    public boolean runs(MachineService service) throws IOException {
        return property(service, "ActiveState").matches("active|activating");
    }

    @Override
    public void restart(MachineService service) throws IOException {
        var _ = Subprocess.run(List.of("systemctl", "restart", service.unit()));
    }

    private static String property(MachineService service, String name) throws IOException {
        return Subprocess.run(List.of("systemctl", "show", "--value", "--property", name, service.unit()));
    }
}
