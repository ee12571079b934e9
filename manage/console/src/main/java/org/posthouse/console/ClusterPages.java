package org.posthouse.console;

import static org.posthouse.admin.Permission.MANAGE_CLUSTER;
import static org.posthouse.admin.Permission.VIEW_CLUSTER;

import java.util.Map;
import java.util.function.BiFunction;
import org.posthouse.admin.ClusterView;

/// Virtual servers, nodes and front ends. The progress of a move or drain is read from the cluster's state, not from
/// a task, so it is still shown when the node that began it has died.
record ClusterPages(ClusterView cluster) {
    void register(PageRoutes routes) {
        routes.get("/servers", VIEW_CLUSTER, all("servers"));
        routes.get("/servers/{name}", VIEW_CLUSTER, one("server", Snapshot::server));
        routes.get("/servers/{name}/move", MANAGE_CLUSTER, one("serverMove", Snapshot::server));
        routes.get("/nodes", VIEW_CLUSTER, all("nodes"));
        routes.get("/nodes/{name}", VIEW_CLUSTER, one("node", Snapshot::node));
        routes.get("/nodes/{name}/drain", MANAGE_CLUSTER, one("nodeDrain", Snapshot::node));
        routes.get("/sites", VIEW_CLUSTER, all("sites"));
        routes.get("/front-ends", VIEW_CLUSTER, all("frontEnds"));
        routes.get("/front-ends/{name}/drain", MANAGE_CLUSTER, one("frontEndDrain", Snapshot::frontEnd));
    }

    private PageRoutes.Page all(String template) {
        return visit -> visit.show(template, Map.of("cluster", Snapshot.of(cluster)));
    }

    private PageRoutes.Page one(String template, BiFunction<Snapshot, String, ?> lookup) {
        return visit -> {
            Snapshot now = Snapshot.of(cluster);
            visit.show(template, Map.of("cluster", now, "it", lookup.apply(now, visit.path("name"))));
        };
    }
}
