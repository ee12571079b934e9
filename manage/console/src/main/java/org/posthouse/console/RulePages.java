package org.posthouse.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.posthouse.admin.Permission.MANAGE_CLUSTER;
import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_CLUSTER;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.admin.ClusterView;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.Problem;
import org.posthouse.operations.flow.SieveOperations;

/// Sieve scripts: a user's, and the administrators'.
record RulePages(ClusterView cluster) {
    void register(PageRoutes routes) {
        routes.get("/flow", VIEW_CLUSTER, this::ofAdministrators);
        routes.get("/flow/script", MANAGE_CLUSTER, visit -> edit(visit, visit.field("owner"), "/flow"));
        routes.get("/people/user/rules", VIEW_PEOPLE, this::ofUser);
        routes.get("/people/user/script", MANAGE_PEOPLE, visit -> {
            String address = PeoplePages.online(visit, cluster).address();
            edit(visit, address, Text.url("/people/user/rules", "address", address));
        });
        routes.post("/scripts", Actions.adjusting(RulePages::upload));
    }

    /// Says when an administrators' script runs.
    static String stage(SieveOperations.Listed script) {
        String[] parts = script.owner().split(":", 2);
        return (parts[0].equals("global") ? "when included" : parts[0] + " users’ rules")
                + (parts.length == 1 ? "" : ", in " + Text.address(parts[1]));
    }

    private void ofAdministrators(Visit visit) {
        visit.show("rules", Map.of("image", cluster.image(), "scripts", list(visit, Optional.empty())));
    }

    private void ofUser(Visit visit) throws IOException {
        User user = PeoplePages.online(visit, cluster);
        visit.show("userRules", Map.of("user", user, "scripts", list(visit, Optional.of(user.address()))));
    }

    private static List<SieveOperations.Listed> list(Visit visit, Optional<String> owner) {
        return visit.run(new SieveOperations.ListAll(owner));
    }

    private static void edit(Visit visit, String owner, String back) {
        String name = visit.secret("name");
        String source = visit.run(new SieveOperations.Get(owner, Optional.of(name), Optional.empty()))
                .script();
        visit.show("script", Map.of("owner", owner, "name", name, "source", source, "back", back));
    }

    private static void upload(Visit visit, ObjectNode arguments) {
        String owner = visit.field("owner") + (visit.field("domain").isEmpty() ? "" : ":" + visit.field("domain"));
        boolean replace = !visit.field("replace").isEmpty();
        String name = replace ? visit.secret("name") : visit.field("name");
        if (!replace
                && list(visit, Optional.of(owner)).stream()
                        .anyMatch(script -> script.name().equals(name))) {
            throw new Problem(409, "there is already a script '" + name + "'; edit it, or choose another name");
        }
        byte[] source = visit.secret("script").replaceAll("\r?\n", "\r\n").getBytes(UTF_8); // RFC 5228, 2.2
        arguments
                .retain("activate")
                .put("owner", owner)
                .put("name", name)
                .put("file", Base64.getEncoder().encodeToString(source));
    }
}
