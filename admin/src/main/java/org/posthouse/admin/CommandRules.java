package org.posthouse.admin;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.posthouse.cluster.AccessCommand;
import org.posthouse.cluster.AddressingCommand;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Command;
import org.posthouse.cluster.DirectoryImage;
import org.posthouse.cluster.DomainView;
import org.posthouse.cluster.UpdateRegistry;
import org.posthouse.cluster.UpdateRegistry.Write;
import org.posthouse.cluster.UserImportCommand;
import org.posthouse.cluster.UserRecords;
import org.posthouse.directory.Addresses;

/// What a caller may do to the image and see of it. The rules look at the cluster's own commands, whose addresses are
/// canonical, so they hold however an operation spells or finds its arguments. What is not listed needs the role
/// `cluster`.
public final class CommandRules {
    private final Caller caller;
    private final ClusterImage image;

    /// @param image the newest
    public CommandRules(Caller caller, ClusterImage image) {
        this.caller = caller;
        this.image = image;
    }

    /// @param accounts that it changes, or whose mail it redirects
    /// @param named other addresses and domains that have to be the caller's
    private record Needs(Permission permission, List<String> accounts, List<String> named) {
        static final Needs CLUSTER = new Needs(Permission.MANAGE_CLUSTER, List.of(), List.of());

        static Needs people(String account, String... named) {
            return new Needs(
                    Permission.MANAGE_PEOPLE,
                    List.of(account),
                    Stream.of(named).filter(each -> !each.isEmpty()).toList());
        }
    }

    private static Stream<Needs> needs(ClusterImage image, Command command) {
        return switch (command) {
            case Command.Request c -> needs(image, c.command());
            case Command.AddUsers c -> c.users().stream().map(CommandRules::needs);
            case UserImportCommand.ChangeDirectory c -> c.commands().stream().map(CommandRules::needs);
            case UpdateRegistry c -> c.writes().stream().map(write -> needs(image, write));
            default -> Stream.of(needs(command));
        };
    }

    private static Needs needs(Command command) {
        return switch (command) {
            case Command.SetPassword c -> new Needs(Permission.RESET_PASSWORD, List.of(c.address()), List.of());
            case AccessCommand.SignOut c -> new Needs(Permission.RESET_PASSWORD, List.of(c.address()), List.of());
            case Command.AddUser c -> Needs.people(c.address());
            case Command.RemoveUser c -> Needs.people(c.address(), c.heir());
            case Command.RestoreUser c -> Needs.people(c.as().isEmpty() ? c.name() : c.as(), c.name());
            case Command.SetEnabled c -> Needs.people(c.address());
            case AddressingCommand.SetHourlyLimit c -> Needs.people(c.address());
            case Command.SetQuota c -> Needs.people(c.address());
            case Command.AddAlias c -> Needs.people(c.address());
            case Command.SetAlias c -> Needs.people(c.address());
            case Command.RemoveAlias c -> Needs.people(c.address());
            case AddressingCommand.SetForward c -> Needs.people(c.forward().address());
            case AddressingCommand.RemoveForward c -> Needs.people(c.address());
            case AddressingCommand.AddList c ->
                Needs.people(c.list().address(), c.list().owner());
            case AddressingCommand.SetList c ->
                Needs.people(c.address(), c.owner().orElse(""));
            case AddressingCommand.ChangeMembers c -> Needs.people(c.address());
            case AddressingCommand.RemoveList c -> Needs.people(c.address());
            default -> Needs.CLUSTER;
        };
    }

    private static Needs needs(ClusterImage image, Write write) {
        boolean credential =
                List.of(UserRecords.SECOND_FACTORS, UserRecords.APP_PASSWORDS).contains(write.table());
        return credential
                ? RegistryTable.owner(image, write.key())
                        .map(user -> Needs.people(user.address()))
                        .orElse(Needs.CLUSTER)
                : Needs.CLUSTER;
    }

    /// @throws DeniedException unless the caller may give the command
    public void require(Command command) throws DeniedException {
        if (shutOut(command)
                .map(address -> image.directory().users().get(address))
                .anyMatch(user -> user != null && BearerTokens.actsFor(image, caller, user))) {
            throw new DeniedException("that would lock you out; ask another administrator, or use the command line");
        }
        for (Needs needs : needs(image, command).toList()) {
            caller.require(needs.permission());
            for (String address : needs.named()) {
                caller.requireSees(address(address));
            }
            for (String account : needs.accounts()) {
                requireAccount(address(account));
            }
        }
    }

    private static Stream<String> shutOut(Command command) {
        return switch (command) {
            case Command.Request c -> shutOut(c.command());
            case UserImportCommand.ChangeDirectory c -> c.commands().stream().flatMap(CommandRules::shutOut);
            case Command.RemoveUser c -> Stream.of(c.address());
            case Command.SetEnabled c when !c.enabled() -> Stream.of(c.address());
            default -> Stream.empty();
        };
    }

    /// A removed user may be named by the stored name.
    private String address(String name) {
        DirectoryImage.Removed removed = image.directory().removed().get(name);
        if (removed == null || name.equals(removed.user().address())) {
            return name;
        }
        return caller.sees(name.replaceFirst("#\\d+$", "")) ? removed.user().address() : name;
    }

    /// @throws DeniedException if the address is outside the caller's domains, or somebody's who may do more
    public void requireAccount(String address) throws DeniedException {
        caller.requireSees(address);
        if (!address.equals(caller.name()) && grants(image, address).anyMatch(grant -> grant.exceeds(caller))) {
            throw new DeniedException(address + " belongs to somebody who may do more than " + caller.name());
        }
    }

    /// Whether it concerns the account of a cluster administrator, who may do more than a restricted operator.
    public static boolean touchesAdministrator(ClusterImage image, Command command) {
        return needs(image, command)
                .flatMap(needs -> needs.accounts().stream())
                .flatMap(account -> grants(image, account))
                .anyMatch(Grant.ALL::equals);
    }

    /// Of those who get an address's mail: directly, as `name+detail`, or by aliases.
    private static Stream<Grant> grants(ClusterImage image, String address) {
        DirectoryImage directory = image.directory();
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(address.toLowerCase(Locale.ROOT)));
        while (!open.isEmpty()) {
            String next = open.pop();
            if (reached.add(next)) {
                open.add(Addresses.withoutDetail(next));
                Optional.ofNullable(directory.aliases().get(next)).ifPresent(alias -> open.addAll(alias.targets()));
            }
        }
        return reached.stream()
                .map(name -> directory.users().get(name))
                .filter(Objects::nonNull)
                .map(user -> Roles.confirmed(image, user));
    }

    /// The image with only the caller's domains in its directory.
    public ClusterImage visible() {
        return caller.limited() ? DomainView.of(image, caller::sees) : image;
    }
}
