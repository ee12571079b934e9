package org.posthouse.cluster.directory;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/// Where a user's mail goes on to.
///
/// @param targets addresses inside and outside the cluster
/// @param keepCopy whether the user's own mailbox gets it too
/// @param setBy empty if that is not known, or if it comes from LDAP; see [ForwardPolicy#inForce]
public record Forward(
        String address,
        List<String> targets,
        boolean keepCopy,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<SetBy> setBy) {
    public enum SetBy {
        USER,
        ADMINISTRATOR
    }

    /// Creates one of unknown origin.
    public Forward(String address, List<String> targets, boolean keepCopy) {
        this(address, targets, keepCopy, Optional.empty());
    }

    public Forward with(Optional<SetBy> origin) {
        return new Forward(address, targets, keepCopy, origin);
    }

    /// Returns it with other targets, and the same origin.
    public Forward to(List<String> others, boolean copy) {
        return new Forward(address, others, copy, setBy);
    }
}
