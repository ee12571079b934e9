package org.posthouse.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ReleaseNames;
import org.posthouse.link.Link;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.services.UpgradeService;
import org.posthouse.services.UpgradeService.Answer;
import org.posthouse.services.UpgradeService.Step;
import org.posthouse.services.machine.Build;
import org.posthouse.services.text.TextTable;

/// What the nodes run and have installed, and what may follow.
///
/// @param level the format in use: the image's feature level
record UpgradePlan(int level, SortedMap<String, Answer> nodes) {

    /// Asks all nodes.
    ///
    /// @throws IOException if this program is too old for the cluster
    static UpgradePlan gather(ClusterControl control, Step step) throws IOException {
        // Before the image, which such a program cannot read.
        Link first = control.nodes().getFirst();
        int told = answer(() -> UpgradeService.CALL.ask(first, Step.TELL)).clusterLevel();
        Optional<String> tooOld = refusal("this program", Build.own(), told);
        if (tooOld.isPresent()) {
            throw new IOException(tooOld.get());
        }
        ClusterImage image = control.image();
        SortedMap<String, Answer> nodes = new TreeMap<>();
        for (String node : image.nodes().keySet()) {
            nodes.put(node, answer(() -> UpgradeService.CALL.ask(control.own(node), step)));
        }
        return new UpgradePlan(image.featureLevel(), nodes);
    }

    private interface Question {
        Answer put() throws IOException;
    }

    private static Answer answer(Question question) {
        try {
            return question.put();
        } catch (IOException _) {
            return Answer.NONE;
        }
    }

    private static Optional<String> refusal(String which, Build program, int level) {
        return program.featureLevel() >= level
                ? Optional.empty()
                : Optional.of(which + ", " + program + ", cannot follow: format " + level + " is switched on. Install "
                        + ReleaseNames.introducing(level) + " again before anything restarts");
    }

    /// The nodes that may not be running what they have installed.
    List<String> due() {
        return nodes.keySet().stream()
                .filter(name ->
                        !nodes.get(name).running().sameBuild(nodes.get(name).installed()))
                .toList();
    }

    /// Why these cannot be restarted from here.
    ///
    /// @param unknownToo whether to restart with a program that does not say what it reads
    List<String> obstacles(boolean unknownToo) {
        List<String> found = new ArrayList<>();
        for (String name : due()) {
            Answer node = nodes.get(name);
            if (node.equals(Answer.NONE)) {
                found.add(name + " is down, or too old to query: run 'posthouse upgrade --here' on its machine");
            } else if (!node.supervised()) {
                found.add("nothing would start " + name + " again: run it by its unit, or by 'posthouse run'");
            } else if (!node.installed().equals(Build.UNKNOWN)) {
                refusal("the program on " + name, node.installed(), level).ifPresent(found::add);
            } else if (!unknownToo) {
                found.add("the program on " + name
                        + " is broken, or too old to report its formats; use --force if you know that it reads "
                        + ReleaseNames.format(level));
            }
        }
        return found;
    }

    /// The newest format that all nodes read. One that does not answer, as just after its restart, is assumed to run
    /// this program.
    int readable() {
        return nodes.values().stream()
                .mapToInt(node -> node.equals(Answer.NONE)
                        ? ClusterImage.FEATURE_LEVEL
                        : node.running().featureLevel())
                .min()
                .orElse(0);
    }

    /// What it means that a program follows.
    String verdict(Build program) {
        return "This program, " + program + ", can follow: the cluster uses format " + level
                + ". That is the format of " + ReleaseNames.introducing(level) + ".";
    }

    TextTable table() {
        TextTable table = new TextTable("NODE", "RUNS", "INSTALLED");
        nodes.forEach(
                (name, node) -> table.row(name, node.running(), node.installed().toString()));
        return table;
    }
}
