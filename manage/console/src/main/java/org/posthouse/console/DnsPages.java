package org.posthouse.console;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.admin.ClusterView;
import org.posthouse.admin.Permission;
import org.posthouse.cluster.directory.DirectoryImage.Domain;
import org.posthouse.http.Problem;
import org.posthouse.operations.flow.DomainDnsOperations;
import org.posthouse.operations.flow.NameServerOption;
import org.posthouse.services.checks.DnsFinding;
import org.posthouse.services.checks.ZoneRecords.Section;

/// A domain's DNS records. The page shows at once, and then fetches the check, which waits for name servers.
record DnsPages(ClusterView cluster) {
    static final String PATH = "/addresses/domain/dns";

    /// @param problem why there was no check; `""` if there was one
    record Check(List<DnsFinding> findings, String problem) {
        Headline headline() {
            long faulty =
                    findings.stream().filter(each -> each.state().faulty()).count();
            long unknown = findings.stream()
                    .filter(each -> each.state() == DnsFinding.State.UNKNOWN)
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

        List<DnsFinding> of(Section section) {
            return findings.stream()
                    .filter(each -> sectionName(each).equals(section.name()))
                    .toList();
        }
    }

    void register(PageRoutes routes) {
        routes.get(PATH, Permission.MANAGE_TENANT, this::show);
    }

    /// The notes of a section that are sentences, each on a line.
    static String explanation(Section section) {
        return section.notes().stream()
                .filter(note -> !note.startsWith(" "))
                .map(note -> note + (note.endsWith(".") ? "\n" : " "))
                .collect(Collectors.joining());
    }

    /// The indented notes of a section, which are the lines of a file.
    static String file(Section section) {
        return section.notes().stream()
                .filter(note -> note.startsWith(" "))
                .map(String::strip)
                .collect(Collectors.joining("\n"));
    }

    static Tone tone(DnsFinding finding) {
        return switch (finding.state()) {
            case OK -> Tone.GOOD;
            case OPTIONAL -> Tone.PLAIN;
            case UNKNOWN -> Tone.WARN;
            case MISSING, WRONG -> Tone.BAD;
        };
    }

    /// The name of the section in which a finding is shown.
    private static String sectionName(DnsFinding finding) {
        return switch (finding.record()) {
            case "HELO", "HELO SPF", "PTR" -> "SPF";
            default -> finding.record().split(" ", 2)[0];
        };
    }

    private void show(Visit visit) throws IOException {
        Domain domain = AddressPages.named(visit, cluster.image());
        var dns = new DomainDnsOperations.Dns(
                domain.name(), Optional.empty(), false, true, new NameServerOption(Optional.empty()));
        List<Section> sections = Results.list(visit.json(PageRequest.of(dns)), Section.class);
        Optional<Check> check = visit.field("check").isEmpty() ? Optional.empty() : Optional.of(check(visit, domain));
        visit.show("domainDns", Map.of("domain", domain, "sections", sections, "check", check));
    }

    private static Check check(Visit visit, Domain domain) {
        var dns = new DomainDnsOperations.Dns(
                domain.name(), Optional.empty(), true, false, new NameServerOption(visit.optional("name-server")));
        try {
            return new Check(Results.list(visit.json(PageRequest.of(dns)).path("records"), DnsFinding.class), "");
        } catch (Problem problem) {
            return new Check(List.of(), Text.sentence(problem.getMessage()));
        }
    }
}
