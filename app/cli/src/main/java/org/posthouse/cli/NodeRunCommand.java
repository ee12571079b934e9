package org.posthouse.cli;

import java.io.IOException;
import java.util.Optional;
import org.posthouse.app.NodeProcess;
import org.posthouse.budget.Rush;
import org.posthouse.cli.container.HealthFile;
import org.posthouse.cli.container.NodeReadiness;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.machine.Installation;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.services.machine.OwnAddress;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `posthouse node run`. It has a class of its own so that a node starts without reading all `node` commands' options.
@Command(name = "run", description = "Run this machine's node in the foreground.")
final class NodeRunCommand extends FolderCommand {
    private static final int EXIT_TO_RESTART = 75; // EX_TEMPFAIL

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The node, in a sample cluster.")
    private Optional<String> name = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Precedence.take();
        Rush.watch();
        FolderAccess.requireEntry(dir.path());
        FolderKeys.await(dir.path(), MachineService.NODE, name);
        Installation installation = dir.open();
        NodeSetup setup = switch (installation) {
            case Machine machine -> {
                OwnAddress.await(machine, MachineService.NODE);
                yield machine.node();
            }
            case ClusterFolder sample -> {
                String node = name.orElseThrow(() -> wrong("missing NAME: a node of the sample cluster"));
                yield known(sample, node).node(node);
            }
        };
        FolderAccess.requireForNode(dir.path(), setup.folder());
        RecoveryJournal.requireNone(setup);
        NodeProcess.run(setup, agent -> {
            ServedCommands.start(installation.dir(), setup.folder(), agent);
            if (installation instanceof Machine machine) {
                OwnAddress.watch(
                        machine, setup, agent.linkAddress().getAddress(), agent::seekNodes, NodeRunCommand::restart);
                Doorkeeper _ = Doorkeeper.start(machine, agent);
                HealthFile.keep(new NodeReadiness(setup.name(), agent));
            }
        });
        return CommandLine.ExitCode.OK;
    }

    /// Ends the node in order; its service manager starts it again.
    private static void restart(String reason) {
        LoggerFactory.getLogger(NodeRunCommand.class).warn("This node exits, to be started again: {}.", reason);
        System.exit(EXIT_TO_RESTART);
    }
}
