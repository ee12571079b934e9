package org.posthouse.operations.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.session.SessionsService;

/// Lists mail sessions by asking each node's [SessionsService].
public final class SessionsClient {
    private SessionsClient() {}

    /// Asks all nodes that are up.
    ///
    /// @param user canonical address; `""` for all
    /// @param missing is told what the list lacks
    public static List<SessionsService.Row> gather(ClusterControl control, String user, Consumer<String> missing)
            throws IOException {
        ClusterImage image = control.image();
        if (!user.isEmpty() && !image.directory().users().containsKey(user)) {
            throw new IOException("no user " + user);
        }
        List<SessionsService.Row> rows = new ArrayList<>();
        for (Node node : image.nodes().values().stream().filter(Node::up).toList()) {
            try {
                List<SessionsService.Row> its = List.of(SessionsService.CALL.ask(control.own(node.name()), user));
                rows.addAll(its);
                if (its.size() == SessionsService.LISTED_MAX) {
                    missing.accept("Of the sessions on " + node.name() + " only " + SessionsService.LISTED_MAX
                            + " are listed.");
                }
            } catch (IOException e) {
                missing.accept("The sessions on " + node.name() + " are missing: " + e.getMessage());
            }
        }
        control.caller().ifPresent(caller -> rows.removeIf(row -> !caller.sees(row.user())));
        rows.sort(Comparator.comparing(SessionsService.Row::user).thenComparing(SessionsService.Row::since));
        return rows;
    }
}
