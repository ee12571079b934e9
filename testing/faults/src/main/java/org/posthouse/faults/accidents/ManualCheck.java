package org.posthouse.faults.accidents;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.posthouse.cli.Main;
import org.posthouse.faults.ManualPage;
import picocli.CommandLine;

/// Tells whether some pages of the manual show a command: the same subcommand, with at least the same options.
final class ManualCheck {
    private final CommandLine program = Main.commandLine();
    private final List<List<String>> shown = new ArrayList<>();

    ManualCheck(List<String> pages) throws IOException {
        for (String page : pages) {
            shown.addAll(ManualPage.named(page).commands());
        }
    }

    boolean shows(List<String> typed) {
        return shown.stream()
                .anyMatch(each -> subcommand(each).equals(subcommand(typed))
                        && options(each).containsAll(options(typed)));
    }

    private CommandLine subcommand(List<String> words) {
        CommandLine at = program;
        for (String word : words) {
            if (!at.getSubcommands().containsKey(word)) {
                break;
            }
            at = at.getSubcommands().get(word);
        }
        return at;
    }

    private static Set<String> options(List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith("--"))
                .map(word -> word.replaceFirst("=.*", ""))
                .collect(Collectors.toSet());
    }
}
