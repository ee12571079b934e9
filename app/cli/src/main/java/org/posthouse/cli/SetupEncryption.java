package org.posthouse.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.posthouse.cli.encryption.Conversion;
import org.posthouse.cli.encryption.KeySource;
import org.posthouse.cli.encryption.ServiceFolder;
import org.posthouse.files.Fscrypt;
import org.posthouse.files.OwnFolder;
import org.posthouse.operations.Questions;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import picocli.CommandLine.Option;

/// `setup --encrypt`. A folder with a new key command is handed to its service locked, so that a command which fails
/// there is found now, and not at the next boot.
final class SetupEncryption {
    private static final Duration UNLOCKED_WITHIN = Duration.ofSeconds(60);
    private static final long CLIENTS_SECONDS = 30;

    @Option(
            names = "--encrypt",
            description = "Have the kernel encrypt this machine's mail (docs/encryption.md). Converts a machine that"
                    + " is set up already.")
    private boolean wanted;

    @Option(
            names = "--key-command",
            paramLabel = "COMMAND",
            description = "With --encrypt: a shell command that prints the key, now and after each boot. Default: a"
                    + " passphrase, for 'posthouse unlock'.")
    private Optional<String> command = Optional.empty();

    /// Those whose service has yet to show that it gets the key.
    private final List<ServiceFolder> untried = new ArrayList<>();

    private Questions questions;
    private Consumer<String> say;
    private byte[] secret; // null until it is needed

    boolean wanted() {
        return wanted;
    }

    /// Before anything else looks into the machine's folders.
    void prepare(Machine machine, Questions questions, Consumer<String> say) throws IOException {
        this.questions = questions;
        this.say = say;
        if (!wanted) {
            if (command.isPresent()) {
                throw new IOException("--key-command needs --encrypt");
            }
            FolderKeys.require(machine);
            return;
        }
        if (Fscrypt.stateOf(machine.dir()).encrypted()) {
            throw new IOException(machine.dir() + " is encrypted already, by another tool: leave out --encrypt");
        }
        for (MachineService service : MachineService.values()) {
            ServiceFolder folder = ServiceFolder.of(machine, service);
            if (folder.state().encrypted()
                    && (command.isPresent() || FolderKeys.open(folder).isPresent())) {
                folder.unlock(secret());
                if (command.isPresent() && !command.equals(folder.keyCommand())) {
                    folder.keyCommand(command.get());
                    say.accept(folder.path() + " has the new key command.");
                }
            }
        }
        if (MachineService.of(machine).isEmpty()) {
            Conversion.requireSupport(machine.dir());
            var _ = secret();
        }
    }

    private byte[] secret() throws IOException {
        if (secret == null) {
            byte[] given = command.isPresent()
                    ? KeySource.printedBy(List.of("sh", "-c", command.get()))
                    : questions
                            .password("Passphrase of this machine", "--key-command")
                            .getBytes(StandardCharsets.UTF_8);
            if (given.length < KeySource.SECRET_BYTES_MIN) {
                throw new IOException("the key is too short: it needs " + KeySource.SECRET_BYTES_MIN + " characters");
            }
            secret = given;
        }
        return secret;
    }

    /// Makes the folder of a new service, before anything is written into it.
    void create(Machine machine, MachineService service) throws IOException {
        ServiceFolder folder = ServiceFolder.of(machine, service);
        if (wanted && !folder.state().encrypted()) {
            OwnFolder.make(folder.path());
            Conversion conversion = new Conversion(folder);
            conversion.check();
            conversion.run(secret(), command, () -> {}, false);
            command.ifPresent(_ -> untried.add(folder));
        }
    }

    /// Converts the folders of a machine that is set up. Services that run are drained first, and run again afterwards.
    void convert(Machine machine) throws IOException {
        List<MachineService> plain = MachineService.of(machine).stream()
                .filter(service -> wanted && ServiceFolder.of(machine, service).plain())
                .toList();
        for (MachineService service : plain) {
            new Conversion(ServiceFolder.of(machine, service)).check();
            var _ = secret();
        }
        for (MachineService service : MachineService.of(machine)) {
            ServiceFolder folder = ServiceFolder.of(machine, service);
            if (!plain.isEmpty() && !plain.contains(service)) {
                folder.unlock(secret()); // One machine has one secret.
            }
        }
        for (MachineService service : plain) {
            convert(machine, service);
        }
        if (!plain.isEmpty()) {
            say.accept("The disk's free space still holds the old, plain data: see"
                    + " docs/encryption.md#what-stays-readable");
        }
    }

    private void convert(Machine machine, MachineService service) throws IOException {
        ServiceFolder folder = ServiceFolder.of(machine, service);
        ServiceManager manager = ServiceManager.of(machine);
        boolean managed = manager.runs(service);
        Conversion.Stop stop = () -> {
            if (managed) {
                manager.restart(service);
            }
            requireStopped(machine, service);
        };
        Restarts.Restart work = () -> {
            say.accept("Encrypting " + folder.path() + " ...");
            new Conversion(folder).run(secret(), command, stop, managed && command.isPresent());
            if (command.isPresent() && managed) {
                awaitUnlocked(List.of(folder));
            } else if (command.isPresent()) {
                untried.add(folder);
            }
        };
        if (!managed || folder.converting()) {
            work.run();
            if (managed) {
                say.accept("If the first attempt left it drained, run 'posthouse " + service.word() + " resume "
                        + name(machine, service) + "'.");
            }
        } else if (Files.notExists(machine.dir().resolve("operator"))) {
            throw new IOException("this machine has no operator credentials. Drain " + name(machine, service)
                    + " on one that has, stop it here, and run this again");
        } else {
            try (ClusterControl control = ClusterControl.open(machine)) {
                Restarts restarts = new Restarts(control, true, say);
                switch (service) {
                    case NODE -> restarts.node(name(machine, service), true, work);
                    case FRONT_END -> restarts.frontEnd(name(machine, service), CLIENTS_SECONDS, work);
                }
            }
        }
    }

    private static String name(Machine machine, MachineService service) throws IOException {
        return switch (service) {
            case NODE -> machine.nodeFile().orElseThrow().name();
            case FRONT_END -> machine.frontEndFile().orElseThrow().name();
        };
    }

    /// A node of an earlier release does not reserve its folder, but has its port.
    private static void requireStopped(Machine machine, MachineService service) throws IOException {
        Optional<Machine.NodeFile> node = machine.nodeFile().filter(_ -> service == MachineService.NODE);
        if (node.isPresent() && DetachedSupervisor.portTaken(node.get())) {
            throw new IOException(node.get().name() + " is running: drain it, stop it, and run this again");
        }
    }

    /// Just before the services start.
    void lock() throws IOException {
        for (ServiceFolder folder : untried) {
            folder.lockIfUnused();
        }
    }

    /// After they were started.
    void awaitUnlocked() throws IOException {
        awaitUnlocked(untried);
    }

    private void awaitUnlocked(List<ServiceFolder> folders) throws IOException {
        if (ClusterControl.eventually(
                UNLOCKED_WITHIN, () -> folders.stream().allMatch(each -> each.state() == Fscrypt.State.UNLOCKED))) {
            return;
        }
        for (ServiceFolder folder : folders) {
            folder.unlock(secret());
        }
        throw new IOException("the key command works here, but not for the services; their log says why. They run"
                + " now, but would wait after a reboot. Mend the command, and run this again");
    }
}
