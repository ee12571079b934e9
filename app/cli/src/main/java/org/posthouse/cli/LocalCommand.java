package org.posthouse.cli;

import java.io.PrintWriter;
import org.posthouse.services.machine.ClusterFolder;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A command that is not an operation, with its output.
abstract class LocalCommand {
    @Spec
    private CommandSpec spec;

    /// What the user gave makes no sense; the message says why.
    final ParameterException wrong(String message) {
        // Whose usage is shown: that of the subcommand that was given.
        CommandLine given = commandLine();
        while (given.getParseResult() != null && given.getParseResult().hasSubcommand()) {
            given = given.getParseResult().subcommand().commandSpec().commandLine();
        }
        return new ParameterException(given, message);
    }

    /// Returns the sample cluster if it has a process of this name.
    final ClusterFolder known(ClusterFolder folder, String name) {
        if (!folder.processes().contains(name)) {
            throw wrong("there is no '" + name + "' here, but " + String.join(", ", folder.processes()));
        }
        return folder;
    }

    /// Says what is done now, on standard error.
    final void tell(String progress) {
        commandLine().getErr().println(progress);
        commandLine().getErr().flush();
    }

    /// Prints a table or a sentence.
    final int say(Object text) {
        PrintWriter out = commandLine().getOut();
        String printed = text.toString();
        out.print(printed.endsWith("\n") ? printed : printed + "\n");
        out.flush();
        return CommandLine.ExitCode.OK;
    }

    final CommandLine commandLine() {
        return spec.commandLine();
    }
}
