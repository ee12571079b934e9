package org.posthouse.operations.people;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command.AddAlias;
import org.posthouse.cluster.change.Command.RemoveAlias;
import org.posthouse.cluster.change.Command.SetAlias;
import org.posthouse.cluster.directory.DirectoryImage.Alias;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.services.text.TextTable;

@Topic(name = "alias", help = "Manage aliases. '@example.org' is a domain's catch-all.")
public final class AliasOperations {
    @Op(name = "alias add", needs = MANAGE_PEOPLE, is = CHANGE, help = "Add an alias.")
    public record Add(
            @Arg(value = "ALIAS", help = "E.g. sales@example.org, or @example.org.")
            String alias,

            @Arg(value = "ADDRESS", help = "Local or external recipients.")
            List<String> targets)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> new AddAlias(address(image, alias), Accounts.addresses(image, targets)));
        }
    }

    @Op(
            name = "alias set",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Replace an alias's recipients, creating it if needed.")
    public record Replace(
            @Arg("ALIAS") String alias, @Arg("ADDRESS") List<String> targets) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> new SetAlias(address(image, alias), Accounts.addresses(image, targets)));
        }
    }

    @Op(name = "alias remove", needs = MANAGE_PEOPLE, is = CHANGE, help = "Remove an alias.")
    public record Remove(@Arg("ALIAS") String alias) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> new RemoveAlias(address(image, alias)));
        }
    }

    @Op(name = "alias list", needs = VIEW_PEOPLE, help = "List the aliases.")
    record ListAll() implements OperationRequest<List<Alias>> {
        @Override
        public List<Alias> run(Invocation call) throws IOException {
            return List.copyOf(call.image().directory().aliases().values());
        }

        @Override
        public Object text(List<Alias> all) {
            return new TextTable("ALIAS", "LEADS TO")
                    .rows(all, each -> List.of(each.address(), String.join(", ", each.targets())));
        }
    }

    private static String address(ClusterImage image, String typed) {
        return typed.strip().startsWith("@") ? typed.strip() : Accounts.address(image, typed);
    }
}
