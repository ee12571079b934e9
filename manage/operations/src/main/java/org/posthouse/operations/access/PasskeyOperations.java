package org.posthouse.operations.access;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.AccessCommand;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.Passkey;
import org.posthouse.http.SecondFactors;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.services.text.Reports;
import org.posthouse.services.text.TextTable;

@Topic(name = "passkey", help = "List and revoke users' passkeys.")
public final class PasskeyOperations {
    record Row(String id, String name, String host, String created, String client, Optional<String> lastUsed) {}

    @Op(name = "passkey list", needs = VIEW_PEOPLE, help = "List a user's passkeys.")
    record ListAll(@Arg("USER") String user) implements OperationRequest<List<Row>> {
        @Override
        public List<Row> run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            return Passkey.of(image, Accounts.user(image, user)).stream()
                    .map(each -> new Row(
                            each.id(),
                            each.name(),
                            each.host(),
                            Reports.utc(each.created()),
                            each.client(),
                            each.lastUsed() == 0 ? Optional.empty() : Optional.of(Reports.utc(each.lastUsed()))))
                    .toList();
        }

        @Override
        public Object text(List<Row> rows) {
            return new TextTable("ID", "NAME", "HOST", "CREATED", "FROM", "LAST USED")
                    .rows(
                            rows,
                            row -> List.of(
                                    row.id, row.name, row.host, row.created, row.client, row.lastUsed.orElse("never")));
        }
    }

    @Op(
            name = "passkey revoke",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Revoke a passkey and end the user's sessions.")
    public record Revoke(
            @Arg("USER") String typed,
            @Arg(value = "NAME", help = "Its name or id.") String name) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            User user = Accounts.user(image, typed);
            var _ = call.submit(Passkey.revoke(image, user, name));
            var _ = call.submit(new AccessCommand.SignOut(user.address()));
            return new Done("the passkey is revoked"
                    + (SecondFactors.has(call.image(), user)
                            ? ""
                            : "; " + user.address() + " has no second factor now"));
        }
    }
}
