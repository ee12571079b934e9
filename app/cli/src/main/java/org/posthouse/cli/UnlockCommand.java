package org.posthouse.cli;

import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.cli.encryption.KeySource;
import org.posthouse.cli.encryption.ServiceFolder;
import org.posthouse.operations.Prompts;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import picocli.CommandLine.Command;

/// `posthouse unlock`.
@Command(
        name = "unlock",
        description = "Give this machine's encrypted folders their key, typed or on standard input. Its services"
                + " then start.")
final class UnlockCommand extends FolderCommand {

    @Override
    public Integer call() throws IOException {
        Machine machine = dir.thisMachine();
        FolderAccess.requireEntry(machine.dir());
        List<ServiceFolder> folders = Stream.of(MachineService.values())
                .map(service -> ServiceFolder.of(machine, service))
                .filter(folder -> folder.state().encrypted())
                .toList();
        if (folders.isEmpty()) {
            throw new IOException("nothing in " + machine.dir() + " is encrypted; see 'posthouse setup --encrypt'");
        }
        byte[] secret = KeySource.secretIn(read());
        for (ServiceFolder folder : folders) {
            folder.unlock(secret);
            say(folder.path() + " is unlocked.");
        }
        return 0;
    }

    private static byte[] read() throws IOException {
        Optional<Console> terminal = Prompts.terminal();
        if (terminal.isEmpty()) {
            return System.in.readNBytes(KeySource.SECRET_BYTES_MAX + 1);
        }
        char[] typed = terminal.get().readPassword("Passphrase: ");
        return typed == null ? new byte[0] : new String(typed).getBytes(StandardCharsets.UTF_8);
    }
}
