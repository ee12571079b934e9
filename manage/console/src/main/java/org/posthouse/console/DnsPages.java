package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_CLUSTER;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.admin.ClusterView;
import org.posthouse.cluster.directory.DirectoryImage.Domain;
import org.posthouse.http.Problem;

/// A domain's DNS records. The page shows at once, and then fetches the check, which waits for name servers.
record DnsPages(ClusterView cluster) {
    static final String PATH = "/addresses/domain/dns";

    /// An element of `domain dns --sections --json`.
    record Section(String name, boolean optional, List<String> notes, List<Entry> entries, String text) {
        record Entry(String name, String type, String value) {}

        /// The notes that are sentences, each on a line.
        String explanation() {
            return notes.stream()
                    .filter(note -> !note.startsWith(" "))
                    .map(note -> note + (note.endsWith(".") ? "\n" : " "))
                    .collect(Collectors.joining());
        }

        /// The indented notes: the lines of a file.
        String file() {
            return String.join(
                    "\n",
                    notes.stream()
                            .filter(note -> note.startsWith(" "))
                            .map(String::strip)
                            .toList());
        }
    }

    /// One of the `records` of `domain dns --check --json`.
    record Finding(String record, String name, String state, String found, String effect) {
        boolean faulty() {
            return state.equals("missing") || state.equals("wrong");
        }

        Tone tone() {
            return switch (state) {
                case "ok" -> Tone.GOOD;
                case "optional" -> Tone.PLAIN;
                default -> faulty() ? Tone.BAD : Tone.WARN;
            };
        }

        /// The name of the section that it is shown in.
        String section() {
            return switch (record) {
                case "HELO", "HELO SPF", "PTR" -> "SPF";
                default -> record.split(" ", 2)[0];
            };
        }
    }

    /// @param problem why there was no check; `""` if there was one
    record Check(List<Finding> findings, String problem) {
        Headline headline() {
            long faulty = findings.stream().filter(Finding::faulty).count();
            long unknown = findings.stream()
                    .filter(each -> each.state().equals("unknown"))
                    .count();
            if (!problem.isEmpty()) {
                return new Headline(Tone.WARN, "DNS could not be checked", problem);
            }
            if (faulty > 0) {
                return new Headline(
                        Tone.BAD,
                        Text.count(faulty, "record") + (faulty == 1 ? " is" : " are") + " missing or wrong",
                        "Enter the records below at your DNS provider. A change can take hours to show.");
            }
            return unknown > 0
                    ? new Headline(
                            Tone.WARN,
                            Text.count(unknown, "record") + " could not be checked",
                            "The reasons are below.")
                    : new Headline(Tone.GOOD, "DNS is in order", "All required records are published.");
        }

        List<Finding> of(Section section) {
            return findings.stream()
                    .filter(each -> each.section().equals(section.name()))
                    .toList();
        }
    }

    void register(PageRoutes routes) {
        routes.get(PATH, MANAGE_CLUSTER, this::show);
    }

    private void show(Visit visit) throws IOException {
        Domain domain = AddressPages.named(visit, cluster.image());
        ObjectNode arguments = visit.arguments().put("domain", domain.name()).put("sections", true);
        List<Section> sections = Results.list(visit.run("domain dns", arguments), Section.class);
        Optional<Check> check = visit.field("check").isEmpty() ? Optional.empty() : Optional.of(check(visit, domain));
        visit.show("domainDns", Map.of("domain", domain, "sections", sections, "check", check));
    }

    private static Check check(Visit visit, Domain domain) {
        ObjectNode arguments =
                visit.arguments("name-server").put("domain", domain.name()).put("check", true);
        try {
            return new Check(Results.list(visit.run("domain dns", arguments).path("records"), Finding.class), "");
        } catch (Problem problem) {
            return new Check(List.of(), Text.sentence(problem.getMessage()));
        }
    }
}
