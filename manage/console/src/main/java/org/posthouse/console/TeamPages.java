package org.posthouse.console;

import static org.posthouse.admin.Permission.VIEW_PEOPLE;

import java.io.IOException;
import java.util.Map;
import java.util.function.Predicate;
import org.posthouse.admin.ClusterView;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.SendRight;

/// Team mailboxes, and the members and delegates of one mailbox.
record TeamPages(ClusterView cluster) {
    void register(PageRoutes routes) {
        routes.get("/people/teams", VIEW_PEOPLE, this::list);
        routes.get("/people/user/access", VIEW_PEOPLE, this::access);
    }

    /// Completes "they send".
    static String words(SendRight right) {
        return switch (right) {
            case AS -> "as this address";
            case ON_BEHALF -> "on its behalf";
            case NONE -> "nothing from it";
        };
    }

    private void list(Visit visit) {
        ClusterImage image = cluster.image();
        Predicate<String> wanted = Paged.search(visit);
        var teams = image.directory().users().values().stream()
                .filter(user -> user.team() && visit.caller().sees(user.address()))
                .filter(user -> wanted.test(user.address()) || wanted.test(user.displayName()));
        visit.show("teams", Map.of("image", image, "page", Paged.of(visit, teams)));
    }

    private void access(Visit visit) throws IOException {
        User user = PeoplePages.named(visit, cluster);
        visit.show("userAccess", Map.of("directory", cluster.image().directory(), "user", user));
    }
}
