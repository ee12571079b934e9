package org.posthouse.imap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.posthouse.testkit.Transcript;

/// `docs/imap-and-dovecot.md` says what the marks in the transcripts say. With `-Dtranscripts.write=true` it is
/// written anew.
class DifferencesTest {
    private static final Path PAGE = Path.of(System.getProperty("posthouse.root"), "docs/imap-and-dovecot.md");

    @Test
    void thePageSaysWhatTheMarksSay() throws IOException {
        String page = page(Transcript.readAll(Transcripts.FOLDER));
        if (Boolean.getBoolean("transcripts.write")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Files.readString(PAGE))
                .as("write it with -Dtest=DifferencesTest -Dtranscripts.write=true")
                .isEqualTo(page);
    }

    private static String page(List<Transcript> all) {
        List<String> lines = new ArrayList<>(List.of(
                "# IMAP differences from Dovecot",
                "",
                "The transcripts in `access/imap/src/test/resources/transcripts` run against Posthouse and Debian's",
                "Dovecot 2.3.19. `DifferencesTest` generates this page from their `# dovecot:` marks.",
                "`PeerTranscriptTest` checks that exactly the marked cases fail on Dovecot. If a whole file is one",
                "case, only its first difference is listed.",
                ""));
        lines.add("| In | Cases | What Dovecot does |");
        lines.add("|---|---|---|");
        var differing = grouped(all, "dovecot");
        differing.forEach((reason, cases) -> lines.add("| `" + cases.getFirst().file() + ".txt` | " + names(cases)
                + " | " + reason.substring(reason.indexOf(' ') + 1) + " |"));
        lines.addAll(List.of("", "## Cases that are not always compared", ""));
        lines.addAll(List.of("| Cases | Because |", "|---|---|"));
        Map<String, Integer> needs = new TreeMap<>();
        for (Transcript each : all) {
            if (each.mark("needs").isPresent()) {
                needs.merge(String.join(", ", new TreeSet<>(each.needs())), 1, Integer::sum);
            }
        }
        needs.forEach((need, count) -> lines.add("| " + count + " | only where the server offers " + need + " |"));
        all.stream()
                .flatMap(each ->
                        each
                                .mark("ours")
                                .map(reason -> "| `" + each.file() + ".txt` | ours: " + reason + " |")
                                .stream())
                .distinct()
                .forEach(lines::add);
        return String.join("\n", lines) + "\n";
    }

    /// By file and reason, in the order of the files.
    private static Map<String, List<Transcript>> grouped(List<Transcript> all, String word) {
        return all.stream()
                .filter(each -> each.mark(word).isPresent())
                .collect(Collectors.groupingBy(
                        each -> each.file() + " " + each.mark(word).get(), TreeMap::new, Collectors.toList()));
    }

    private static String names(List<Transcript> cases) {
        return cases.getFirst().number() == 0
                ? "the whole file"
                : cases.stream().map(each -> each.name().replace("|", "\\|")).collect(Collectors.joining("; "));
    }
}
