package org.posthouse.admin;

import java.util.List;
import java.util.Locale;

/// Who makes a request, and what they may do.
///
/// @param name a user's address, `token:NAME`, or `operator:NAME` for somebody who came from the command line
/// @param domains to which the role is limited, as the directory spells them; empty for all
/// @param client the true client's IP address
/// @param tenant of the role [Role#TENANT] or [Role#SCIM], whose domains those are; else `""`
public record Caller(String name, Role role, List<String> domains, String client, String tenant) {
    public Caller(String name, Role role, List<String> domains, String client) {
        this(name, role, domains, client, "");
    }
    /// Whether the role allows it, for some domain at least.
    public boolean may(Permission permission) {
        return role.permissions().contains(permission);
    }

    /// Whether lists have to be filtered by [#sees].
    public boolean limited() {
        return role == Role.TENANT || role == Role.DOMAIN || role == Role.USER || !domains.isEmpty();
    }

    /// Whether an address or a domain is within the caller's domains.
    public boolean sees(String addressOrDomain) {
        if (role == Role.SELF && addressOrDomain.contains("@")) {
            return addressOrDomain.equalsIgnoreCase(name);
        }
        String domain = addressOrDomain.substring(addressOrDomain.lastIndexOf('@') + 1);
        return !limited() || domains.contains(domain.toLowerCase(Locale.ROOT));
    }
}
