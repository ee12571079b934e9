package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.posthouse.cli.Typed.said;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.formats.JsonMappers;
import org.posthouse.link.Authority;
import org.posthouse.operations.support.Certified;
import org.posthouse.operations.support.InventoryFile;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.text.Reports;
import org.posthouse.support.Catalog;
import org.posthouse.support.ClusterFacts;
import org.posthouse.support.NodeFacts;
import org.posthouse.support.Report;
import org.posthouse.support.Rule;

class ValidateCommandTest {
    private static final Path EXAMPLES = Path.of(System.getProperty("posthouse.root"), "docs/inventories");

    @TempDir
    private Path folder;

    @Test
    void anInventoryIsReportedAsTextAsJsonAndAsAPage() throws IOException {
        String file = EXAMPLES.resolve("pacemaker.yaml").toString();
        Path page = folder.resolve("report.html");
        assertThat(said(3, "validate", "--inventory", file, "--html", page.toString()))
                .contains("acme is unsupported, by front-end-on-node");
        assertThat(Files.readString(page)).startsWith("<!doctype html>").contains("Pacemaker decides");
        String said = said(3, "validate", "--inventory", file, "--json");
        JsonNode json = JsonMappers.INDENTED.readTree(said);
        assertThat(json.path("level").asText()).isEqualTo("unsupported");
        assertThat(json.path("verdicts").size()).isGreaterThan(30);
        said(0, "validate", "--inventory", EXAMPLES.resolve("planned.yaml").toString());
    }

    private String validateNodes(int status, String nodes, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("few.yaml"), """
                cluster: {name: acme}
                nodes: [%s]
                virtual-servers: [{name: vs1, owner: n1, replicas: [n1]}]
                """.formatted(nodes));
        return said(
                status,
                Stream.concat(Stream.of("validate", "--inventory=" + file), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void aSingleMachinesLackOfRedundancyIsSetApartAsInTheConsole() throws IOException {
        Path page = folder.resolve("report.html");
        assertThat(validateNodes(0, "{name: n1}", "--html=" + page))
                .contains("Nothing to put right on this single machine", "0 errors, 0 warnings")
                .containsSubsequence("ONE MACHINE HAS NO REDUNDANCY", "quorum-survives-node")
                .doesNotContain("ERRORS", "WARNINGS");
        assertThat(page).content().contains("One machine has no redundancy").doesNotContain("broken (error)");

        String said = validateNodes(0, "{name: n1}", "--json");
        assertThat(JsonMappers.INDENTED.readTree(said).path("verdicts"))
                .filteredOn(verdict -> verdict.path("rule").asText().equals("quorum-survives-node"))
                .extracting(verdict -> verdict.path("outcome").asText())
                .containsExactly("BROKEN");
    }

    @Test
    void itsOtherFaultsCountAndSoDoesTheLackInALargerCluster() throws IOException {
        assertThat(validateNodes(3, "{name: n1, file-system: tmpfs}"))
                .contains("1 thing to put right", "ERRORS", "NO REDUNDANCY");

        assertThat(validateNodes(3, "{name: n1}, {name: n2}"))
                .containsSubsequence("ERRORS", "quorum-survives-node")
                .doesNotContain("NO REDUNDANCY");
    }

    @Test
    void aBrokenInventoryIsAnErrorWithItsPlace() throws IOException {
        Path file = folder.resolve("broken.yaml");
        Files.writeString(file, "cluster: {name: a}\nnodes: [{nam: n1}]\n");
        assertThat(said(1, "validate", "--inventory", file.toString()))
                .contains("broken.yaml, line 2, column 9: a node needs 'name'");
    }

    @Test
    void aRuleIsExplainedAndAnUnknownOneIsAWrongArgument() {
        assertThat(said(0, "validate", "--explain", "front-end-on-node"))
                .contains("KB 837852")
                .contains("unsupported at best");
        assertThat(said(2, "validate", "--explain", "nonsense"))
                .contains("there is no rule 'nonsense', but third-party-service");
    }

    @Test
    void aPlanIsProposedAndCanBeValidated() throws IOException {
        String from = EXAMPLES.resolve("exchange-2003.yaml").toString();
        String said = said(0, "plan", "--from", from, "--json");
        assertThat(JsonMappers.INDENTED.readTree(said).fieldNames())
                .toIterable()
                .containsExactly("planned", "why", "bytes", "steps");
        said = said(0, "plan", "--from", from);
        assertThat(said).contains("EVS1: owner n1, heir n4").contains("The loss of any one node is survived");
        List<String> commands = said.lines()
                .filter(line -> line.startsWith("  posthouse "))
                .map(line -> line.replaceAll("^ *posthouse | +(#|&&).*", ""))
                .toList();
        assertThat(commands)
                .containsSubsequence(
                        "setup --admit n4",
                        "group create evs3",
                        "user point --all --at imaps://old.example.com:993 --master-user CORP/migrator/%n",
                        "user move-in --all");
        commands.stream()
                .map(line -> line.split(" "))
                .forEach(words -> Main.commandLineFor(words[0]).parseArgs(words));
        said = said(0, "plan", "--from", from, "--inventory");
        Path plan = folder.resolve("plan.yaml");
        Files.writeString(plan, said);
        said(0, "validate", "--inventory", plan.toString());
    }

    @Test
    void reportsAreKeptListedAndCompared() throws IOException {
        Reports reports = new Reports(folder);
        ClusterFacts planned = InventoryFile.read(EXAMPLES.resolve("planned.yaml"));
        ClusterFacts pacemaker = InventoryFile.read(EXAMPLES.resolve("pacemaker.yaml"));
        said(1, "validate", "--compare", "--dir", folder.toString());
        String first = reports.keep(Report.of(planned, Catalog.builtIn(), 1_000_000, "a test"));
        reports.keep(Report.of(pacemaker, Catalog.builtIn(), 2_000_000, "a test"));
        assertThat(said(3, "validate", "--compare", "--dir", folder.toString()))
                .contains("Was supported, is unsupported now.")
                .contains("+ third-party-service: acme");
        said(0, "validate", "--dir", folder.toString(), "--compare", first, first);
        String said = said(0, "validate", "--json", "--dir", folder.toString(), "--compare", first, first);
        assertThat(JsonMappers.INDENTED.readTree(said).fieldNames())
                .toIterable()
                .containsExactly("before", "after", "added", "gone");
        assertThat(said(0, "validate", "--history", "--dir", folder.toString())).contains(first + "  supported");
        for (int i = 0; i < Reports.KEPT_MAX + 3; i++) {
            reports.keep(Report.of(planned, Catalog.builtIn(), 3_000_000 + i * 1000L, "a test"));
        }
        assertThat(reports.names()).hasSize(Reports.KEPT_MAX).doesNotContain(first);
    }

    @Test
    void aCertifiedRunCountsForAsLongAsItsSignatureFits() throws IOException {
        Machine machine = new Machine(folder);
        Authority authority = Authority.create(machine.authority(), "acme");
        authority.issuePeer("operator:admin", List.of("127.0.0.1"), folder.resolve("operator/tls"));
        Report passed = Report.of(tested(), Catalog.builtIn(), 1_000_000, "a test");
        assertThat(passed.with(Rule.Outcome.BROKEN).stream().map(Rule.Verdict::rule))
                .containsExactly("kernel-tested");
        Path record = Certified.make(machine, passed);
        Report again = Report.of(tested(), Certified.catalog(machine), 1_000_000, "a test");
        assertThat(again.with(Rule.Outcome.BROKEN)).isEmpty();
        Files.writeString(record, Files.readString(record).replace("5.4.0", "5.5.0"));
        assertThatThrownBy(() -> Certified.catalog(machine)).hasMessageContaining("invalid signature");

        Path stranger = folder.resolve("stranger");
        Authority.create(stranger.resolve("ca"), "stranger")
                .issuePeer("operator:admin", List.of("127.0.0.1"), stranger.resolve("operator/tls"));
        Path foreign = Certified.make(new Machine(stranger), passed);
        Files.move(foreign, record, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> Certified.catalog(machine)).hasMessageContaining("is not signed by an operator");
    }

    /// The planned example, as if it had been measured, on a kernel that nobody has tried.
    private static ClusterFacts tested() throws IOException {
        ClusterFacts planned = InventoryFile.read(EXAMPLES.resolve("planned.yaml"));
        List<NodeFacts> nodes = planned.nodes().stream()
                .map(node -> new NodeFacts(
                        node.name(),
                        node.witness(),
                        node.votes(),
                        true,
                        node.place(),
                        new NodeFacts.Platform(
                                node.platform().operatingSystem(),
                                Optional.of("5.4.0"),
                                node.platform().java(),
                                node.platform().release(),
                                node.platform().processors(),
                                node.platform().memoryBytes(),
                                node.platform().clockSource(),
                                Optional.empty()),
                        new NodeFacts.Folder(
                                node.folder().fileSystem(),
                                node.folder().mountOptions(),
                                node.folder().freeBytes(),
                                node.folder().totalBytes(),
                                node.folder().writeCache(),
                                node.folder().rotating(),
                                Optional.of(new NodeFacts.Fsync(200, 90, 200, 900, 4000))),
                        Optional.of(true),
                        Optional.of("fscrypt"),
                        node.limits(),
                        node.interfaces(),
                        node.addresses(),
                        node.certificates(),
                        node.duties()))
                .toList();
        return new ClusterFacts(
                planned.name(),
                true,
                planned.mailServer(),
                planned.service(),
                planned.catalogued(),
                nodes,
                planned.frontEnds(),
                planned.directoryServers(),
                planned.virtualServers(),
                planned.paths(),
                Optional.empty(),
                List.of());
    }
}
