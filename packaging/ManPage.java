import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.posthouse.cli.Main;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// `java ManPage.java TEMPLATE PAGE`: writes the man page, with every command and option as `--help` has them.
final class ManPage {
    private final StringBuilder roff = new StringBuilder();

    void main(String[] arguments) throws IOException {
        subcommands(Main.commandLine().getCommandSpec());
        Files.writeString(
                Path.of(arguments[1]), Files.readString(Path.of(arguments[0])).replace("@COMMANDS@\n", roff));
    }

    private void subcommands(CommandSpec parent) {
        parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .forEach(this::command);
    }

    private void command(CommandSpec command) {
        roff.append(".SS ").append(line(command.qualifiedName()));
        roff.append(line(command.usageMessage().description()));
        command.positionalParameters().forEach(parameter -> argument(parameter.paramLabel(), parameter));
        for (OptionSpec option : command.options()) {
            if (!option.usageHelp() && !option.versionHelp()) {
                argument(option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : ""), option);
            }
        }
        subcommands(command);
    }

    private void argument(String label, ArgSpec argument) {
        if (!argument.hidden()) {
            roff.append(".TP\n.B ").append(line(label)).append(line(argument.description()));
        }
    }

    private static String line(String... parts) {
        String text = String.join(" ", parts).replace("%n", " ").replace("%%", "%");
        return "\\&" + text.replace('\n', ' ').replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq") + "\n";
    }
}
