package org.posthouse.cluster;

import java.util.Map;
import java.util.Optional;

/// What a restricted operator may not do: whatever leads to the nodes' machines themselves, or changes who is trusted.
/// Decided by the command alone, so that a node whose image is old decides the same.
public final class RestrictedRole {
    /// Whoever names the LDAP server is sent the bind password, and those of all users.
    public static final String PROVIDERS = "set the LDAP directory or the OpenID provider";

    private static final String PROGRAMS = "say which programs nodes run";

    private RestrictedRole() {}

    /// What the command would do that such an operator may not; empty if it may be given.
    public static Optional<String> forbids(Command command) {
        return switch (command) {
            case Command.Request request -> forbids(request.command());
            case Command.AddNode _, Command.EvictNode _, AccessCommand.AdmitOutsider _, AccessCommand.EvictOutsider _ ->
                Optional.of("admit or evict machines and operators");
            case UpdateRegistry _ -> Optional.of("change administrators, alerts, backups or imports");
            case ProviderCommand _ -> Optional.of(PROVIDERS);
            case AcmeCommand.RequestCertificate _, AcmeCommand.StopAcme _ ->
                Optional.of("say where certificates come from");
            default -> reachesMachines(command);
        };
    }

    /// The part of that by which a command would have nodes run programs or write to folders.
    public static Optional<String> reachesMachines(Command command) {
        return switch (command) {
            case Command.Request request -> reachesMachines(request.command());
            case Command.CreateResource c -> forbids(c.type(), c.properties());
            case Command.CreateGroup c ->
                c.planned().resources().stream()
                        .flatMap(resource -> forbids(resource.type(), resource.properties()).stream())
                        .findFirst();
            case Command.SetResourceProperty c when Programs.decidesWhatRuns(c.property()) -> Optional.of(PROGRAMS);
            default -> Optional.empty();
        };
    }

    private static Optional<String> forbids(String type, Map<String, String> properties) {
        if (type.equals(Programs.TYPE) || type.equals(Scanning.TYPE)) {
            return Optional.of(PROGRAMS);
        }
        return properties.containsKey(SharedStorage.FOLDER)
                ? Optional.of("name folders that nodes write to")
                : Optional.empty();
    }
}
