package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.posthouse.operations.rescue.NodeRescue;
import org.posthouse.operations.rescue.RescueReport;
import org.posthouse.services.machine.LocalFiles;
import org.posthouse.services.machine.Machine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `posthouse node rescue`. It finds the node by its folders, since the machine's settings may be damaged too.
@Command(
        name = "rescue",
        description = "Write all readable mail, calendars and users of a stopped, damaged node to files, and name"
                + " the rest. Changes nothing. Exits with 3 if anything is lost.")
final class NodeRescueCommand extends FolderCommand {
    private static final int EXIT_INCOMPLETE = 3;

    @Mixin
    private JsonOption json;

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "The node, in a sample cluster with several.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--to", required = true, paramLabel = "FOLDER", description = "A new folder, on a healthy disk.")
    private Path to;

    @Override
    public Integer call() throws IOException {
        RescueReport.Summary summary = NodeRescue.run(node(), to, this::tell);
        say(json.show(summary, summary.text()));
        return summary.losses() == 0 ? 0 : EXIT_INCOMPLETE;
    }

    private Path node() throws IOException {
        // A failing disk is often mounted read-only, and the usual default passes over such a folder.
        Path folder = Files.exists(dir.path()) ? dir.path() : dir.thisMachine().dir();
        FolderKeys.require(new Machine(folder));
        Path own = new Machine(folder).nodeFolder();
        if (NodeRescue.holdsData(own)) {
            return own;
        }
        List<Path> nodes = LocalFiles.entries(folder).stream()
                .filter(NodeRescue::holdsData)
                .filter(node -> name.map(node::endsWith).orElse(true))
                .toList();
        if (nodes.size() > 1) {
            throw wrong("missing NODE: " + folder + " has several");
        } else if (nodes.isEmpty()) {
            throw new IOException(
                    "found no data of " + name.orElse("a node") + " in " + folder + "; check --dir, or use sudo");
        }
        return nodes.getFirst();
    }
}
