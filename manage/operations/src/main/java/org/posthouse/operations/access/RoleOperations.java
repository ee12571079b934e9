package org.posthouse.operations.access;

import static org.posthouse.admin.Permission.MANAGE_ACCESS;
import static org.posthouse.admin.Permission.VIEW_AUDIT;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.admin.BearerTokens;
import org.posthouse.admin.Grant;
import org.posthouse.admin.GuardedCall;
import org.posthouse.admin.Role;
import org.posthouse.admin.Roles;
import org.posthouse.admin.Unconfirmed;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.services.text.TextTable;

@Topic(name = "role", help = "Make users administrators in the console.")
public final class RoleOperations {
    /// To which a role or token is limited.
    public record Domains(
            @Arg(value = "--domain DOMAIN", help = "Limit domain, help-desk or compliance to these domains.")
            List<String> typed,

            @Arg(value = "--tenant NAME", help = "The tenant of the role tenant or the scope scim.")
            Optional<String> tenant) {
        Grant grant(ClusterImage image, String role) {
            if (tenant.isPresent() && Role.parse(role) != Role.TENANT && Role.parse(role) != Role.SCIM) {
                throw new IllegalArgumentException("--tenant goes with the role tenant or the scope scim");
            }
            return Grant.parse(
                    image, role, Stream.concat(typed.stream(), tenant.stream()).toList());
        }
    }

    @Op(name = "role grant", needs = MANAGE_ACCESS, is = CHANGE, help = "Give a user a role, in place of any other.")
    public record Give(
            Domains domains,
            @Arg("USER") String typed,

            @Arg(value = "ROLE", help = "cluster, tenant, domain, help-desk, compliance or read-only.")
            String role)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> {
                User user = Accounts.user(image, typed);
                Grant grant = domains.grant(image, role);
                return Unconfirmed.change(
                        Roles.grant(user, grant),
                        user.address() + " has the role " + grant.text(),
                        grant.role() != Role.CLUSTER && own(image, user),
                        System.currentTimeMillis());
            });
        }
    }

    @Op(name = "role revoke", needs = MANAGE_ACCESS, is = CHANGE, help = "Take a user's role away.")
    public record Revoke(@Arg("USER") String typed) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> {
                User user = Accounts.user(image, typed);
                return Unconfirmed.change(
                        Roles.revoke(image, user),
                        user.address() + " has no role any more",
                        own(image, user),
                        System.currentTimeMillis());
            });
        }
    }

    private static boolean own(ClusterImage image, User user) {
        return GuardedCall.current()
                .filter(call -> BearerTokens.actsFor(image, call.caller(), user))
                .isPresent();
    }

    @Op(name = "role list", needs = VIEW_AUDIT, help = "List the users who have a role.")
    record ListAll() implements OperationRequest<List<Roles.Holder>> {
        @Override
        public List<Roles.Holder> run(Invocation call) throws IOException {
            return Roles.list(call.image(), System.currentTimeMillis());
        }

        @Override
        public Object text(List<Roles.Holder> all) {
            TextTable table = new TextTable("USER", "SECOND FACTOR", "ROLE");
            all.forEach(each -> table.row(
                    each.user(), each.secondFactor() ? "yes" : "no", new Grant(each.role(), each.domains()).text()));
            return table;
        }
    }
}
