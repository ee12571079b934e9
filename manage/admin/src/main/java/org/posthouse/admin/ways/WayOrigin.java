package org.posthouse.admin.ways;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.budget.Actor;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.feature.RegistryTable;
import org.posthouse.formats.LogText;

/// When and from where a way was made. What is not known is `""`.
///
/// @param millis since 1970
/// @param who a user's address, an operator or a token
/// @param protocol such as `imap`, `console` or `command-line`
/// @param address the client's IP address
/// @param login as [Actor#loginId] in the store's log
public record WayOrigin(long millis, String who, String protocol, String address, String device, String login) {
    public WayOrigin(long millis, String who, String protocol, String address, String device) {
        this(millis, who, protocol, address, device, "");
    }

    /// @param actor whose user may be given by address or by stored name
    static WayOrigin of(long millis, Actor actor, DirectoryImage directory) {
        Optional<User> user = Optional.ofNullable(directory.users().get(actor.user()))
                .or(() -> RegistryTable.owner(directory, actor.user()));
        return new WayOrigin(
                millis,
                user.map(User::address).orElse(actor.user()),
                actor.protocol(),
                actor.address(),
                actor.device(),
                actor.withUser(user.map(User::storedAs).orElse(actor.user())).loginId());
    }

    /// Hides who acted, and from where, if that was the host of the user's tenant.
    WayOrigin shownTo(DirectoryImage directory, String user) {
        return who.isEmpty() || !Tenants.hidden(directory, who, user)
                ? this
                : new WayOrigin(millis, "an administrator", protocol, "", "");
    }

    /// Describes it without the time, and names who acted unless that was the user.
    public String text(String user) {
        return LogText.escaped(Stream.of(who.equals(user) ? "" : who, address, protocol, device)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", ")));
    }
}
