package org.posthouse.cli;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Prints the commands of the release on the class path, as [ReleasedCommandsTest] reads them.
/// `released/write` runs it.
final class ListCommands {
    private ListCommands() {}

    static void main() {
        list("", Main.commandLine());
    }

    private static void list(String before, CommandLine parent) {
        new TreeMap<>(parent.getSubcommands()).forEach((name, command) -> {
            List<? extends ArgSpec> parameters = command.getCommandSpec().positionalParameters();
            Set<String> options = new TreeSet<>();
            command.getCommandSpec().optionsMap().forEach((word, option) -> options.add(word + marks(word, option)));
            IO.println(String.join(
                    ":",
                    before + name,
                    "" + parameters.stream().mapToLong(one -> one.arity().min()).sum(),
                    "" + parameters.stream().mapToLong(one -> one.arity().max()).sum(),
                    String.join(" ", options)));
            list(before + name + " ", command);
        });
    }

    private static String marks(String word, OptionSpec option) {
        boolean required = option.required() && option.group() == null && word.equals(option.longestName());
        return (option.arity().max() > 0 ? "=" : "") + (required ? "!" : "");
    }
}
