package org.posthouse.operations.people;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.directory.Forward;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.services.text.TextTable;

@Topic(name = "forward", help = "Forward users' mail to local or external addresses.")
public final class ForwardOperations {
    @Op(
            name = "forward set",
            aliases = "add",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Set or replace a user's forward.")
    public record Replace(
            @Arg(value = "--keep-copy", help = "Keep a copy in the user's mailbox.")
            boolean keepCopy,

            @Arg("USER") String user,

            @Arg(value = "ADDRESS", help = "Local or external recipients.")
            List<String> targets)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> new AddressingCommand.SetForward(
                    new Forward(Accounts.address(image, user), Accounts.addresses(image, targets), keepCopy)));
        }
    }

    @Op(name = "forward remove", needs = MANAGE_PEOPLE, is = CHANGE, help = "Stop forwarding a user's mail.")
    public record Remove(@Arg("USER") String user) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> new AddressingCommand.RemoveForward(Accounts.address(image, user)));
        }
    }

    @Op(name = "forward list", needs = VIEW_PEOPLE, help = "List the forwards.")
    record ListAll() implements OperationRequest<List<Forward>> {
        @Override
        public List<Forward> run(Invocation call) throws IOException {
            return List.copyOf(call.image().directory().forwards().values());
        }

        @Override
        public Object text(List<Forward> all) {
            TextTable table = new TextTable("USER", "COPY KEPT", "GOES ON TO");
            return table.rows(
                    all,
                    each -> List.of(each.address(), each.keepCopy() ? "yes" : "no", String.join(", ", each.targets())));
        }
    }
}
