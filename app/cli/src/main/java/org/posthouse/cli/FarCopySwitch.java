package org.posthouse.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.posthouse.agent.NodeRecovery;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.services.text.TextTable;

/// What `posthouse site switch` tells the operator. The switch itself is a recovery ([Recovering]).
record FarCopySwitch(Recovering recovering, ClusterImage image, Node node) {

    /// @throws IOException if the node is in no far copy
    static FarCopySwitch of(Recovering recovering) throws IOException {
        ClusterImage image = recovering.recovery().image();
        Node node = image.nodes().get(recovering.setup().name());
        if (!node.farCopy()) {
            List<String> far = image.nodes().values().stream()
                    .filter(Node::farCopy)
                    .map(Node::name)
                    .toList();
            throw new IOException(node.name() + " is not in a far copy"
                    + (far.isEmpty() ? "" : "; " + String.join(", ", far) + (far.size() == 1 ? " is" : " are"))
                    + ". 'posthouse cluster recover' continues with any other node");
        }
        return new FarCopySwitch(recovering, image, node);
    }

    String site() {
        return node.site();
    }

    String report(long now) {
        TextTable table = new TextTable("VIRTUAL SERVER", "USERS", "MAY BE MISSING");
        for (VirtualServer server : image.virtualServers().values()) {
            table.row(
                    image.names().getOrDefault(server.name(), server.name()),
                    recovering.users(server.name()),
                    missing(server, now));
        }
        return "Switch of " + image.name() + " to the far copy " + site() + ", on " + node.name() + "\n\n"
                + table.within(100) + "\n" + consequences(recovering.lostNodes(), now);
    }

    String consequences(List<String> lost, long now) {
        NodeRecovery.Held settings = recovering.recovery().held().get(ClusterImage.CLUSTER_GROUP);
        return """
                If you switch:
                - Mail that was accepted after those times may be lost. Its senders were told that it had
                  arrived, and will not send it again.
                - Later flags, moves and deletions are undone. Queued mail may be sent a second time.
                - Mail programs keep what they have, but drop their copies of the lost mail.
                """
                + "- Users and settings are as of their last change known here"
                + (settings.lastMillis() < 0 ? "" : ", " + Recovering.time(settings.lastMillis(), now)) + ".\n"
                + "- " + String.join(", ", lost)
                + (lost.size() == 1 ? " leaves" : " leave") + " the cluster for good.\n\n"
                + "Make sure that they are off and stay off. If they are only cut off from here, they are still\n"
                + "serving, and a switch makes two clusters. If they can come back, waiting loses nothing.\n";
    }

    String missing(VirtualServer server, long now) {
        NodeRecovery recovery = recovering.recovery();
        NodeRecovery.Held held = recovery.held().get(server.name());
        if (server.shared().isPresent()) {
            return "ALL MAIL, unless " + server.shared().get().folder() + " can be mounted here";
        }
        if (held == null) {
            return "ALL MAIL: " + recovery.unusable(server.name()).orElse("there is no copy here")
                    + ". It will stay failed";
        }
        long complete = Math.max(held.lastMillis(), recovery.completeAt(server.name()));
        return changesAfter(complete, now) + (held.filling() ? "; this copy was still being filled" : "");
    }

    static String changesAfter(long complete, long now) {
        return complete <= 0 ? "changes of an unknown time" : "changes after " + Recovering.time(complete, now);
    }

    String next() {
        boolean sample = recovering.installation() instanceof ClusterFolder;
        List<String> steps = new ArrayList<>(List.of(start(node.name())));
        steps.addAll(publishing());
        steps.add("All mail is on this one machine. Add others, new or with empty folders: posthouse node "
                + (sample ? "add" : "admit NAME") + " --site SITE");
        return node.name() + " is the only node now, and " + site() + " an ordinary site. Next:\n" + numbered(steps)
                + Recovering.warning(recovering.lostNodes());
    }

    String start(String name) {
        return "Start the node: "
                + (recovering.installation() instanceof ClusterFolder sample
                        ? "posthouse node start " + name + " --dir " + sample.dir()
                        : "systemctl start posthouse-node");
    }

    /// The steps that bring clients and mail here.
    List<String> publishing() {
        List<String> frontEnds = image.frontEnds().sites().keySet().stream()
                .filter(name -> image.frontEnds().site(name).equals(site()))
                .toList();
        return List.of(
                frontEnds.isEmpty()
                        ? "This site has no front end. Add one: posthouse front-end admit NAME --site " + site()
                        : "Point the MX records and the name that clients use at " + String.join(", ", frontEnds) + ".",
                "Check the result, and what DNS must say now: posthouse status, posthouse domain dns DOMAIN");
    }

    static String numbered(List<String> steps) {
        return IntStream.range(0, steps.size())
                .mapToObj(k -> "  " + (k + 1) + ". " + steps.get(k) + "\n")
                .collect(Collectors.joining());
    }
}
