package org.posthouse.operations.flow;

import java.io.IOException;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.operations.Arg;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.Failures;

/// Selects a domain, a user, or by default the cluster.
public record ScopeOptions(
        @Arg(value = "--domain DOMAIN", help = "Only for this domain of ours (default: the whole cluster).")
        Optional<String> domain,

        @Arg(value = "--user USER", help = "Only for this user.")
        Optional<String> user) {

    /// As the directory spells it, whether or not it exists.
    Optional<String> domainIn(ClusterImage image) {
        if (domain.isPresent() && user.isPresent()) {
            throw new IllegalArgumentException("give --domain or --user, not both");
        }
        return domain.map(typed -> Addresses.domain(
                Accounts.address(image, "postmaster@" + typed.strip().replaceFirst("^@", ""))));
    }

    Optional<String> existingDomainIn(ClusterImage image) throws IOException {
        Optional<String> name = domainIn(image);
        if (name.isPresent() && !image.directory().domains().containsKey(name.get())) {
            throw Failures.notFound("no domain " + name.get());
        }
        String main = name.map(known -> image.directory().domains().get(known).aliasOf())
                .orElse("");
        if (!main.isEmpty()) {
            throw new IllegalArgumentException(name.get() + " is a domain alias; use --domain " + main);
        }
        return name;
    }
}
