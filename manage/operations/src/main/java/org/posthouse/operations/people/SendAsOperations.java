package org.posthouse.operations.people;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_PEOPLE;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.AddressingCommand.SetSendRight;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.SendRight;
import org.posthouse.directory.Grantee;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.Failures;
import org.posthouse.services.text.TextTable;

@Topic(name = "send-as", help = "Let people send from the address of another user, a list or a team mailbox.")
public final class SendAsOperations {
    /// @param right `as` or `on-behalf`
    record SendGrant(String address, Grantee delegate, String right) {
        /// Those for one address, without what members of a team mailbox may do anyway.
        static Stream<SendGrant> of(DirectoryImage directory, String address) {
            return directory.delegation(address).delegates().entrySet().stream()
                    .map(each -> new SendGrant(
                            address,
                            Grantee.of(directory, each.getKey()),
                            each.getValue().text()));
        }
    }

    @Op(
            name = "send-as grant",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Let users, lists or LDAP groups send from an address. They get no access to its mail.")
    public record Grant(
            @Arg(value = "ADDRESS", help = "A user, list or team mailbox.")
            String address,

            @Arg(value = "DELEGATE", count = "0..*", help = "Users, or lists of users.")
            List<String> delegates,

            @Arg(value = "--ldap-group DN", help = Grantees.GROUP_HELP)
            List<String> groups,

            @Arg(value = "--on-behalf", help = "Recipients see the delegate too, in the Sender field.")
            boolean onBehalf)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            Grantees.requireSome(delegates, groups);
            return Grantees.submit(
                    call,
                    groups,
                    image -> new SetSendRight(
                            Accounts.address(image, address),
                            Grantees.of(image, delegates, groups),
                            onBehalf ? SendRight.ON_BEHALF : SendRight.AS));
        }
    }

    @Op(name = "send-as revoke", needs = MANAGE_PEOPLE, is = CHANGE, help = "Revoke a grant, also in open sessions.")
    public record Revoke(
            @Arg("ADDRESS") String address,
            @Arg(value = "DELEGATE", count = "0..*") List<String> delegates,

            @Arg(value = "--ldap-group DN", help = Grantees.GROUP_HELP)
            List<String> groups)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            Grantees.requireSome(delegates, groups);
            return Grantees.submit(
                    call,
                    List.of(),
                    image -> new SetSendRight(
                            Accounts.address(image, address), Grantees.of(image, delegates, groups), SendRight.NONE));
        }
    }

    @Op(name = "send-as list", needs = VIEW_PEOPLE, help = "List the grants for one address, or for all.")
    record ListAll(@Arg("ADDRESS") Optional<String> address) implements OperationRequest<List<SendGrant>> {
        @Override
        public List<SendGrant> run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            DirectoryImage directory = image.directory();
            Optional<String> named = address.map(typed -> Accounts.address(image, typed));
            if (named.isPresent() && !directory.has(named.get())) {
                throw Failures.notFound("no user or list " + named.get());
            }
            return named.map(Stream::of)
                    .orElseGet(directory.delegations().keySet()::stream)
                    .flatMap(each -> SendGrant.of(directory, each))
                    .toList();
        }

        @Override
        public Object text(List<SendGrant> grants) {
            return new TextTable("ADDRESS", "DELEGATE", "SENDS", "KIND")
                    .rows(
                            grants,
                            each -> List.of(
                                    each.address, each.delegate.name(), each.right, each.delegate.description()));
        }
    }
}
