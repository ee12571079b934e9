package org.posthouse.console;

import static org.posthouse.admin.Permission.VIEW_PEOPLE;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.admin.Authorization;
import org.posthouse.admin.ClusterView;
import org.posthouse.admin.Problem;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.MailingList;
import org.posthouse.transport.DomainFooter;

/// Aliases, forwards, lists and domains.
record AddressPages(ClusterView cluster) {
    void register(PageRoutes routes) {
        routes.get("/addresses", VIEW_PEOPLE, table("aliases", DirectoryImage::aliases));
        routes.get("/addresses/forwards", VIEW_PEOPLE, table("forwards", DirectoryImage::forwards));
        routes.get("/addresses/lists", VIEW_PEOPLE, table("lists", DirectoryImage::lists));
        routes.get("/addresses/domains", VIEW_PEOPLE, table("domains", DirectoryImage::domains));
        routes.get("/addresses/list", VIEW_PEOPLE, this::members);
        routes.get("/addresses/domain", VIEW_PEOPLE, this::domain);
        routes.post("/addresses/domain", Actions.adjusting((visit, arguments) -> arguments
                .retain("domain")
                .put("property-value", visit.field("property") + "=" + visit.field("value"))));
    }

    /// The domain of the field `name`.
    static DirectoryImage.Domain named(Visit visit, ClusterImage image) throws IOException {
        String name = visit.field("name");
        Authorization.requireSees(visit.caller(), name);
        return Optional.ofNullable(image.directory().domains().get(name))
                .orElseThrow(() -> new Problem(404, "there is no domain '" + name + "'"));
    }

    private void domain(Visit visit) throws IOException {
        ClusterImage image = cluster.image();
        DirectoryImage.Domain domain = named(visit, image);
        visit.show(
                "domain",
                Map.of("domain", domain, "footer", DomainFooter.TABLE.get(image, FlowPages.ascii(domain.name()))));
    }

    private <T> PageRoutes.Page table(String template, Function<DirectoryImage, Map<String, T>> entries) {
        return visit -> {
            Predicate<String> wanted = Paged.search(visit).and(visit.caller()::sees);
            Stream<T> found = entries.apply(cluster.image().directory()).entrySet().stream()
                    .filter(entry -> wanted.test(entry.getKey()))
                    .map(Map.Entry::getValue);
            visit.show(template, Map.of("page", Paged.of(visit, found)));
        };
    }

    private void members(Visit visit) throws IOException {
        String address = visit.field("address");
        Authorization.requireSees(visit.caller(), address);
        MailingList list = cluster.image().directory().lists().get(address);
        if (list == null) {
            throw new Problem(404, "there is no list '" + address + "'");
        }
        visit.show(
                "list",
                Map.of(
                        "directory",
                        cluster.image().directory(),
                        "list",
                        list,
                        "page",
                        Paged.of(visit, list.members().stream().filter(Paged.search(visit)))));
    }
}
