package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.operations.support.InventoryFile;
import org.posthouse.operations.support.YamlReader;
import org.posthouse.support.Catalog;
import org.posthouse.support.ClusterFacts;
import org.posthouse.support.InventoryText;
import org.posthouse.support.LayoutPlan;
import org.posthouse.support.Report;
import org.posthouse.support.Rule;
import org.posthouse.support.SupportLevel;

class InventoryFileTest {
    private static final Path EXAMPLES = Path.of(System.getProperty("posthouse.root"), "docs/inventories");
    private static final String NODES = "nodes: [{name: n1}]\n";

    static Stream<Arguments> broken() {
        return Stream.of(
                line("", "line 1, column 1: the file is empty"),
                line("hello", "line 1, column 1: an inventory must be a mapping (KEY: VALUE), not 'hello'"),
                line("- a\n", "line 1, column 1: an inventory must be a mapping (KEY: VALUE), not a list"),
                line("cluster: {}\n" + NODES, "line 1, column 10: 'cluster' needs 'name'"),
                line("cluster: {name: a}\n", "line 1, column 1: an inventory needs 'nodes' with at least one entry"),
                line(
                        "cluster: {name: a}\nnodes: []\n",
                        "line 2, column 8: an inventory needs 'nodes' with at least one entry"),
                line(
                        "cluster: {name: a}\n" + NODES + "vritual-servers: []\n",
                        "line 3, column 1: an inventory has no 'vritual-servers' (did you mean 'virtual-servers'?)"),
                line("cluster: {name: a, nmae: b}\n" + NODES, "line 1, column 20: 'cluster' has no 'nmae'"),
                line(
                        "cluster: {name: a}\nnodes:\n  - name: n1\n    memory: lots\n",
                        "line 4, column 13: 'memory' must be a size such as 500 MB, 16 GB or 2 TB, not 'lots'"),
                line(
                        "cluster: {name: a}\nnodes:\n  - name: n1\n    processors: many\n",
                        "line 4, column 17: 'processors' must be a whole number from 1 to 10000, not 'many'"),
                line(
                        "cluster: {name: a}\nnodes:\n  - name: n1\n    processors: 0\n",
                        "line 4, column 17: 'processors' must be a whole number from 1 to 10000, not '0'"),
                line(
                        "cluster: {name: a}\nnodes:\n  - name: n1\n    witness: yes\n",
                        "line 4, column 14: 'witness' must be true or false, not 'yes'"),
                line(
                        "cluster: {name: [a]}\n" + NODES,
                        "line 1, column 17: 'name' of 'cluster' must be a text, not a list"),
                line("cluster: {name: }\n" + NODES, "'name' of 'cluster' must be a text, not empty"),
                line(
                        "cluster: {name: a}\nnodes: n1\n",
                        "line 2, column 8: 'nodes' of an inventory must be a list, not 'n1'"),
                line(
                        "cluster: {name: a}\nnodes: [n1]\n",
                        "line 2, column 9: a node must be a mapping (KEY: VALUE), not 'n1'"),
                line(
                        "cluster: {name: a}\nnodes: [{name: n1}, {name: n1}]\n",
                        "line 2, column 8: 'n1' is the name of two of the nodes"),
                line(
                        "cluster: {name: a, mail-server: exchange-2010}\n" + NODES,
                        "line 1, column 33: 'mail-server' must be one of posthouse,"),
                line(
                        "cluster: {name: a}\n" + NODES + "virtual-servers: [{name: v, replicas: [n1, n2]}]\n",
                        "line 3, column 44: a name of a node must be one of n1, not 'n2'"),
                line("cluster: {name: a, name: b}\n" + NODES, "line 1, column 20: 'name' is a duplicate key"),
                line("cluster: &c {name: a}\n" + NODES, "line 1, column 10: &c: anchors are not supported"),
                line("cluster: {name: a}\nnodes: *x\n", "line 2, column 8: *x: aliases are not supported"),
                line("a: &a [*a]\n", "line 1, column 4: &a: anchors are not supported"),
                line(
                        "cluster: !!java.net.URL [x]\n",
                        "line 1, column 10: tag:yaml.org,2002:java.net.URL: tags are not"),
                line(
                        "cluster: {name: a}\n---\ncluster: {name: b}\n",
                        "line 2, column 1: a second document is not allowed"),
                line("cluster: {name: a\n" + NODES, "line 2, column 6"),
                line("cluster: {name: 'a\n", "line 2, column 1"),
                line("cluster:\n\tname: a\n", "line 2, column 1"),
                line("[".repeat(5000), "line 1, column 22: nested more than 20 levels deep"),
                line("a: \u0007", "line 1"));
    }

    private static Arguments line(String text, String says) {
        return Arguments.of(text, says);
    }

    @ParameterizedTest
    @MethodSource("broken")
    void whatIsBrokenIsRefusedWithItsPlace(String text, String says) {
        assertThatThrownBy(() -> InventoryFile.read("inventory.yaml", text))
                .isInstanceOf(YamlReader.Refusal.class)
                .hasMessageStartingWith("inventory.yaml, line ")
                .hasMessageContaining(says);
    }

    @Test
    void aBombIsRefusedAtItsFirstAnchor() {
        StringBuilder bomb = new StringBuilder("a: &a [x,x,x,x,x,x,x,x,x]\n");
        for (char c = 'b'; c < 'k'; c++) {
            bomb.append(c).append(": &").append(c).append(" [");
            bomb.append(("*" + (char) (c - 1) + ",").repeat(8))
                    .append('*')
                    .append((char) (c - 1))
                    .append("]\n");
        }
        assertThatThrownBy(() -> InventoryFile.read("bomb.yaml", bomb.toString()))
                .hasMessage("bomb.yaml, line 1, column 4: &a: anchors are not supported, write each value out");
    }

    @Test
    void tenMegabytesAreRefusedWhereTheFirstEnds(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("large.yaml");
        Files.writeString(file, "- 0123456789abcde\n".repeat(600_000));
        assertThatThrownBy(() -> InventoryFile.read(file))
                .isInstanceOf(YamlReader.Refusal.class)
                .hasMessageContaining("line 58255, column 5: the file is larger than 1 MB");
        Files.write(file, new byte[] {'a', ':', ' ', '\n', (byte) 0xff, (byte) 0xfe});
        assertThatThrownBy(() -> InventoryFile.read(file)).hasMessageContaining("line 2, column 1: invalid UTF-8");
    }

    /// As Notepad and spreadsheets save it.
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void anInventoryMayComeFromWindows(String charset, @TempDir Path folder) throws IOException {
        Path planned = EXAMPLES.resolve("planned.yaml");
        Path file = folder.resolve("planned.yaml");
        String text = Files.readString(planned)
                .replaceAll(": true\\b", ": TRUE")
                .replaceAll(": false\\b", ": False")
                .replace("\n", "\r\n");
        assertThat(text).contains(": TRUE");
        Files.write(file, ("\ufeff" + text).getBytes(Charset.forName(charset)));
        assertThat(InventoryFile.read(file)).isEqualTo(InventoryFile.read(planned));
    }

    @Test
    void theExamplesAreJudgedAsTheirCommentsSay() throws IOException {
        Report exchange = report("exchange-2003.yaml");
        assertThat(exchange.level()).isEqualTo(SupportLevel.SUPPORTED);
        assertThat(exchange.with(Rule.Outcome.BROKEN)).isEmpty();
        Report planned = report("planned.yaml");
        assertThat(planned.level()).isEqualTo(SupportLevel.SUPPORTED);
        assertThat(planned.survives()).first().isEqualTo("The loss of any one node is survived.");
        Report pacemaker = report("pacemaker.yaml");
        assertThat(pacemaker.level()).isEqualTo(SupportLevel.UNSUPPORTED);
        assertThat(pacemaker.with(Rule.Outcome.BROKEN).stream().map(Rule.Verdict::rule))
                .contains("third-party-service", "third-party-vendor", "front-end-on-node", "two-front-ends");
    }

    private static Report report(String example) throws IOException {
        return Report.of(InventoryFile.read(EXAMPLES.resolve(example)), Catalog.builtIn(), 0, example);
    }

    @Test
    void aPlanCanBeReadBackAsAnInventory() throws IOException {
        LayoutPlan plan = LayoutPlan.of(InventoryFile.read(EXAMPLES.resolve("exchange-2003.yaml")));
        ClusterFacts again = InventoryFile.read("plan.yaml", InventoryText.of(plan.planned()));
        assertThat(again).isEqualTo(plan.planned());
    }
}
