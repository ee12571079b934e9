package org.posthouse.operations.config;

import static java.util.Map.entry;
import static org.posthouse.operations.config.ConfigValues.texts;
import static org.posthouse.operations.config.ConfigValues.unless;
import static org.posthouse.operations.config.ConfigValues.without;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.posthouse.admin.scim.ScimAddresses;
import org.posthouse.admin.scim.ScimGroups;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Delegation;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.Alias;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Forward;
import org.posthouse.cluster.directory.ForwardPolicy;
import org.posthouse.cluster.directory.MailingList;
import org.posthouse.operations.config.ConfigKind.Shape;
import org.posthouse.operations.people.AliasOperations;
import org.posthouse.operations.people.ForwardOperations;
import org.posthouse.operations.people.MailingListOperations;
import org.posthouse.operations.people.SendAsOperations;
import org.posthouse.operations.people.TeamMailboxOperations;

/// What leads from one address to others: aliases, lists, forwards, members and delegates.
final class AddressKinds {
    private static final String LIST = "lists/{address}";
    private static final MailboxKinds TEAMS = new MailboxKinds(MailboxKinds.TEAMS);

    private AddressKinds() {}

    /// Lists are made empty first, because they and aliases may name each other.
    static List<ConfigKind> all() {
        return List.of(
                new ConfigKind(LIST, Shape.ENTRY)
                        .read(DirectoryImage::lists, _ -> ConfigValues.PRESENT)
                        .set(edit -> list("add", edit).with("owner", edit.field("owner")))
                        .remove(edit -> list("remove", edit))
                        .inBulk(),
                aliases(),
                term("owner", Shape.TEXT, MailingList::owner),
                term(
                                "posting",
                                Shape.TEXT,
                                list -> unless("users", list.posting().text()))
                        .resetTo("users"),
                term("senders", Shape.LIST, list -> new TreeSet<>(list.senders()))
                        .resetTo("")
                        .blockingRemovals(),
                members(LIST, (verb, edit, some) -> list(verb, edit).with("member", some))
                        .read((image, found) -> image.directory()
                                .lists()
                                .forEach((address, list) ->
                                        found.put(ownMembers(image, address, list.members()), address)))
                        .blockingRemovals(),
                TEAMS.field("send", Shape.TEXT)
                        .read(TEAMS.own((image, team) -> unless(
                                "as",
                                image.directory()
                                        .delegation(team.address())
                                        .membersSend()
                                        .text())))
                        .set(edit -> team("set", edit).with("send", edit.value()))
                        .resetTo("as"),
                members(
                                MailboxKinds.TEAMS + "/{address}",
                                (verb, edit, some) -> naming(team(verb, edit), "member", some))
                        .read(TEAMS.own((image, team) -> ownMembers(
                                image,
                                team.address(),
                                image.directory().delegation(team.address()).members()))),
                forward(new MailboxKinds(MailboxKinds.USERS)),
                forward(TEAMS),
                new ConfigKind("send-as/{address}/{grantee}", Shape.TEXT)
                        .read((image, found) -> image.directory()
                                .delegations()
                                .forEach((address, rights) -> rights.delegates()
                                        .forEach((who, right) -> found.put(right.text(), address, who))))
                        .set(AddressKinds::grant)
                        .remove(edit -> sendAs("revoke", edit))
                        .inBulk());
    }

    private static ConfigCall list(String verb, ConfigEdit edit) {
        return ConfigCall.of(MailingListOperations.class, "list " + verb).on(edit.name());
    }

    private static ConfigCall team(String verb, ConfigEdit edit) {
        return ConfigCall.of(TeamMailboxOperations.class, "mailbox " + verb).on(edit.name());
    }

    private static ConfigCall sendAs(String verb, ConfigEdit edit) {
        return naming(
                ConfigCall.of(SendAsOperations.class, "send-as " + verb).on(edit.name()),
                "delegate",
                List.of(edit.path().getLast()));
    }

    private static ConfigStep grant(ConfigEdit edit) {
        if (!List.of("as", "on-behalf").contains(edit.text())) {
            throw new IllegalArgumentException("expected as or on-behalf, not '" + edit.text() + "'");
        }
        return sendAs("grant", edit).with("on-behalf", edit.text().equals("on-behalf"));
    }

    private static ConfigCall naming(ConfigCall call, String argument, List<String> grantees) {
        return call.with(
                        argument,
                        grantees.stream()
                                .filter(each -> Delegation.ldapGroup(each).isEmpty())
                                .toList())
                .with(
                        "ldap-group",
                        grantees.stream()
                                .flatMap(each -> Delegation.ldapGroup(each).stream())
                                .toList());
    }

    private static ConfigKind term(String name, Shape shape, Function<MailingList, Object> value) {
        return new ConfigKind(LIST + "/" + name, shape)
                .read(DirectoryImage::lists, value)
                .set(edit -> list("set", edit).with(name, String.join(",", texts(edit.value()))))
                .inBulk();
    }

    private interface Membership {
        ConfigStep change(String verb, ConfigEdit edit, List<String> members);
    }

    private static ConfigKind members(String entry, Membership how) {
        return new ConfigKind(entry + "/members", Shape.LIST)
                .setInSteps(edit -> {
                    List<String> named = texts(edit.value()).stream()
                            .map(each -> ConfigNames.grantee(edit.image(), each))
                            .toList();
                    List<String> wanted = ownMembers(edit.image(), edit.name(), named);
                    List<String> old = texts(edit.old());
                    return Stream.of(
                                    entry("add-member", without(wanted, old)),
                                    entry("remove-member", without(old, wanted)))
                            .filter(each -> !each.getValue().isEmpty())
                            .map(each -> how.change(each.getKey(), edit, each.getValue()))
                            .toList();
                })
                .resetTo(List.of())
                .inBulk();
    }

    /// Leaves out those whom a linked SCIM group brings.
    private static List<String> ownMembers(ClusterImage image, String address, List<String> members) {
        return without(members.stream().sorted().toList(), ScimGroups.linkedMembers(image, address));
    }

    private static ConfigKind aliases() {
        ConfigCall set = ConfigCall.of(AliasOperations.class, "alias set");
        return new ConfigKind("aliases/{alias}", Shape.LIST)
                .read((image, found) -> image.directory()
                        .aliases()
                        .forEach((address, alias) -> found.note(
                                alias.folderHome().isEmpty() && !isProvided(image, alias),
                                new TreeSet<>(alias.targets()),
                                address)))
                .set(edit -> set.on(edit.name(), edit.value()))
                .remove(edit ->
                        ConfigCall.of(AliasOperations.class, "alias remove").on(edit.name()))
                .inBulk();
    }

    /// Whether LDAP or SCIM has made an alias.
    private static boolean isProvided(ClusterImage image, Alias alias) {
        User user = image.directory().users().get(alias.targets().getFirst());
        if (user == null
                || alias.targets().size() > 1
                || MailboxKinds.manager(image, user).isEmpty()) {
            return false;
        }
        return user.ldapAliases().contains(alias.address())
                || user.formerly().contains(alias.address())
                || ScimAddresses.of(image, user).contains(alias.address());
    }

    private static ConfigKind forward(MailboxKinds kinds) {
        ConfigCall set = ConfigCall.of(ForwardOperations.class, "forward set");
        return kinds.field("forward", Shape.FIELDS)
                .field("to", Shape.LIST)
                .field("keep-copy", Shape.FLAG)
                .read((image, found) -> kinds.users(image).forEach(user -> {
                    Forward forward = image.directory().forwards().get(user.address());
                    if (forward != null) {
                        JsonNode fields = ConfigValues.fields(
                                entry("to", new TreeSet<>(forward.targets())), entry("keep-copy", forward.keepCopy()));
                        // Applied to another cluster, a leaver's own forward would become an administrator's.
                        boolean stopped = ForwardPolicy.isOwnAndStopped(image.directory(), forward);
                        found.note(user.ldapForward().isEmpty() && !stopped, fields, user.address());
                    }
                }))
                .set(edit -> set.on(edit.name(), texts(edit.value().path("to"))).with(edit.value()))
                .remove(edit ->
                        ConfigCall.of(ForwardOperations.class, "forward remove").on(edit.name()))
                .blockingRemovals();
    }
}
