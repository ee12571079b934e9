package org.posthouse.operations.access;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.SecondAddress;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.services.text.Reports;
import org.posthouse.services.text.TextTable;

@Topic(name = "second-address", help = "See where users get links for a forgotten password.")
public final class SecondAddressOperations {
    record Row(String user, String address, String state, String created, String client) {}

    @Op(name = "second-address list", needs = VIEW_PEOPLE, help = "List users' second addresses.")
    record ListAll(@Arg("USER") Optional<String> typed) implements OperationRequest<List<Row>> {
        @Override
        public List<Row> run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            return typed.map(name -> Stream.of(Accounts.user(image, name)))
                    .orElseGet(() -> image.directory().users().values().stream())
                    .flatMap(user -> SecondAddress.of(image, user).stream()
                            .map(each -> new Row(
                                    user.address(),
                                    each.address(),
                                    each.stateText(user),
                                    Reports.utc(each.created()),
                                    each.client())))
                    .toList();
        }

        @Override
        public Object text(List<Row> rows) {
            return new TextTable("USER", "ADDRESS", "STATE", "CREATED", "FROM")
                    .rows(rows, row -> List.of(row.user, row.address, row.state, row.created, row.client));
        }
    }

    @Op(
            name = "second-address remove",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Remove a user's second address, and revoke the link that was sent there.")
    public record Remove(@Arg("USER") String typed) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            User user = Accounts.user(image, typed);
            var _ = call.submit(SecondAddress.remove(image, user));
            return new Done("the second address of " + user.address() + " is removed");
        }
    }
}
