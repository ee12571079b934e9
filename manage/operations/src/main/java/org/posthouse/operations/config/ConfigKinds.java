package org.posthouse.operations.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Every [ConfigKind].
final class ConfigKinds {
    static final ConfigKind INITIAL_PASSWORD = MailboxKinds.initialPassword();

    /// In the order of an export.
    static final List<String> SECTIONS = List.of(
            "settings",
            "tenants",
            "domains",
            "ldap",
            "oidc",
            "users",
            "mailboxes",
            "aliases",
            "lists",
            "send-as",
            "roles",
            "access",
            "connectors",
            "engines",
            "scan-rules",
            "senders",
            "sieve",
            "journal",
            "retention",
            "alerts");

    /// All that must be there before a directory's users can be.
    static final List<ConfigKind> UP_TO_LDAP = Stream.of(
                    DomainKinds.tenants(), DomainKinds.domains(), ProviderKinds.LDAP)
            .flatMap(List::stream)
            .toList();

    /// In the order in which they are set. They are pruned in the opposite order.
    static final List<ConfigKind> ALL = Stream.of(
                    UP_TO_LDAP,
                    List.of(RuleKinds.connectors()),
                    MailboxKinds.all(),
                    List.of(Safeguards.KIND), // Locks come before forwards.
                    AddressKinds.all(),
                    SettingKinds.all(),
                    RuleKinds.all(),
                    List.of(RetentionKinds.RULES),
                    ProviderKinds.signingIn(),
                    DomainKinds.policies(),
                    DomainKinds.limits(),
                    List.of(INITIAL_PASSWORD))
            .flatMap(List::stream)
            .toList();

    private ConfigKinds() {}

    /// Returns the kind of entry that a kind is a field of.
    static Optional<ConfigKind> entryOf(ConfigKind field) {
        return ALL.stream()
                .filter(kind -> kind.shape == ConfigKind.Shape.ENTRY
                        && field.pattern.size() > 2
                        && kind.pattern.equals(field.pattern.subList(0, 2)))
                .findFirst();
    }
}
