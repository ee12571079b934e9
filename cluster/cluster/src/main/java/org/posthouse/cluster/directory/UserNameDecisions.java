package org.posthouse.cluster.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.ResourceChanges;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.change.AddressingEvent;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.change.ScanEvent;
import org.posthouse.cluster.directory.DirectoryImage.Alias;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.flow.ScanRule;

/// Decides changes of a user's address and display name.
public final class UserNameDecisions {
    /// The property of an IMAP resource that lists users.
    private static final String SHARED_ADMINISTRATORS = "shared-administrators";

    private UserNameDecisions() {}

    public static Decision setDisplayName(ClusterImage image, AddressingCommand.SetDisplayName command) {
        User user = image.directory().users().get(command.address());
        if (image.featureLevel() < ClusterImage.RULES_LEVEL) {
            return Decision.refused("display names work after 'posthouse upgrade --finish'");
        }
        if (user == null) {
            return DirectoryDecisions.noUser(command.address());
        }
        if (user.ldap().isPresent()) {
            return DirectoryDecisions.fromLdap("the name of " + user.address());
        }
        String name = DisplayNames.clean(command.name());
        return DisplayNames.objection(command.name())
                .map(Decision::refused)
                .orElseGet(() -> Decision.decided(
                        new Event.UserPut(user.withDisplayName(name)),
                        "user " + user.address() + ": display name " + (name.isEmpty() ? "removed" : "set")));
    }

    public static Decision rename(ClusterImage image, AddressingCommand.RenameUser command) {
        String from = command.address();
        String to = DirectoryDecisions.canonical(command.to());
        User user = image.directory().users().get(from);
        if (user == null) {
            return DirectoryDecisions.noUser(from);
        }
        if (user.ldap().isPresent()) {
            return DirectoryDecisions.fromLdap("the address of " + from);
        }
        if (MovingUsers.there(image, user)) {
            return Decision.refused(from + " is still on an old server; run 'posthouse user move-in' first");
        }
        Alias alias = image.directory().aliases().get(to);
        boolean own = alias != null && !alias.catchesAll() && alias.targets().equals(List.of(from));
        String objection = own ? "" : DirectoryDecisions.objection(image, to);
        if (!objection.isEmpty()) {
            return Decision.refused(objection);
        }
        List<Event> events = new ArrayList<>(List.of(new AddressingEvent.UserRenamed(from, to, command.keepAlias())));
        scanRules(image, command.asciiAddress(), command.asciiTo()).ifPresent(events::add);
        image.virtualServers().values().forEach(server -> events.addAll(sharedAdministrators(image, server, from, to)));
        return new Decision(
                List.copyOf(events),
                Reply.done("user " + from + " is now " + to + "; the old address "
                        + (command.keepAlias() ? "stays as an alias, for mail and logins" : "is free")));
    }

    private static Optional<Event> scanRules(ClusterImage image, String from, String to) {
        Renames renames = Renames.of(from, to);
        List<ScanRule> before = image.mailFlow().scanning().rules();
        List<ScanRule> after = before.stream()
                .map(rule -> new ScanRule(
                        rule.name(), rule.directions(), renames.now(rule.recipients()), rule.kinds(), rule.action()))
                .toList();
        return after.equals(before)
                ? Optional.empty()
                : Optional.of(new ScanEvent.ScanRulesSet(after, "scan rules for " + from + " now name " + to));
    }

    private static List<Event> sharedAdministrators(ClusterImage image, VirtualServer server, String from, String to) {
        List<Event> events = new ArrayList<>();
        server.resources().forEach((name, resource) -> {
            List<String> named =
                    List.of(DirectoryDecisions.canonical(resource.properties().getOrDefault(SHARED_ADMINISTRATORS, ""))
                            .split(","));
            if (named.contains(from)) {
                String value = String.join(",", Renames.of(from, to).now(named));
                var set = new Command.SetResourceProperty(server.name(), name, SHARED_ADMINISTRATORS, value);
                events.addAll(ResourceChanges.setProperty(image, set).events());
            }
        });
        return events;
    }
}
