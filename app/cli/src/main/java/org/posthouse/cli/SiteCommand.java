package org.posthouse.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.posthouse.operations.Prompts;
import org.posthouse.operations.Questions;
import org.posthouse.services.machine.Installation;
import org.posthouse.services.machine.NodeSetup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The `site` command that acts on this machine.
@Command(
        name = "site",
        mixinStandardHelpOptions = true,
        description = "Say which machines can be lost together, keep a far copy, and switch to it.")
final class SiteCommand extends OperatorCommand {

    @Command(
            name = "switch",
            mixinStandardHelpOptions = true,
            description = "Continue on this stopped node of a far copy after the other sites are lost. Shows what may"
                    + " be missing, then asks for confirmation at a terminal.",
            exitCodeListHeading = "Exit status:%n",
            exitCodeList = {"0:shown, or done", "1:refused"})
    int switchOver(
            @Mixin DirOption dir,
            @Parameters(paramLabel = "NAME", arity = "0..1", description = "The node, in a sample cluster.")
                    Optional<String> name,
            @Option(names = "--yes", description = "Switch without asking.") boolean yes)
            throws IOException {
        Installation installation = dir.open();
        NodeSetup setup = Recovering.node(installation, name, this::wrong);
        Optional<String> interrupted = Recovering.resume(installation, setup, yes);
        if (interrupted.isPresent()) {
            return say(interrupted.get());
        }
        Recovering recovering = Recovering.look(installation, setup);
        FarCopySwitch plan = FarCopySwitch.of(recovering);
        say(plan.report(System.currentTimeMillis()));
        List<String> objections = recovering.objections();
        if (!objections.isEmpty()) {
            throw new IOException("cannot switch: " + String.join(" ", objections));
        }
        if (!yes && !confirmed(plan.site())) {
            return say("Nothing was changed. To switch, give the command again with --yes.");
        }
        // Read again: the question may have been open for long.
        Recovering.look(installation, setup)
                .act("an operator switched to the far copy " + plan.site(), System.currentTimeMillis());
        return say(plan.next());
    }

    private boolean confirmed(String site) throws IOException {
        return Prompts.terminal().isPresent()
                && new Questions(Prompts.terminal(), System.in, commandLine().getOut())
                        .ask("To switch, type " + site, "--yes", Optional.empty(), "", typed -> typed)
                        .equals(site);
    }
}
