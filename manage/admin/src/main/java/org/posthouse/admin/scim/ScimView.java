package org.posthouse.admin.scim;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.wire.LogText;

/// What the provider of one tenant, or of the host, sees of an image.
record ScimView(ClusterImage image, String tenant, ScimIndex index) {
    ScimRecord read(ScimAttribute kind, String key) {
        return (kind.equals(ScimAttribute.USER) ? ScimRecord.USERS : ScimRecord.GROUPS)
                .get(image, key)
                .orElseThrow();
    }

    /// @param attribute one of [ScimIndex#ATTRIBUTES]
    Stream<ScimRecord> find(ScimAttribute kind, String attribute, String value) {
        return index.find(image, tenant, kind, attribute, value).stream().map(key -> read(kind, key));
    }

    ScimRecord get(ScimAttribute kind, String id) {
        return find(kind, "id", id).findFirst().orElseThrow(ScimError::notFound);
    }

    ScimIndex.Page page(ScimAttribute kind, int skip, int count) {
        return index.page(image, tenant, kind, skip, count);
    }

    int count(ScimAttribute kind) {
        return page(kind, 0, 0).total();
    }

    /// By id, without those who are gone.
    Map<String, User> users(Collection<String> ids) {
        return index.users(image, tenant, ids);
    }

    /// Returns a text as an address of the directory, if it is in the tenant's domains.
    Optional<String> ownAddress(String text) {
        DirectoryImage directory = image.directory();
        return Addresses.canonical(text)
                .map(address -> directory.unaliased(Addresses.spelledAsIn(directory, address)))
                .filter(address -> directory.domains().containsKey(Addresses.domain(address))
                        && Tenants.nameOf(directory, address).equals(tenant));
    }

    void requireUniqueName(ScimAttribute kind, ScimRecord wanted) {
        String name = wanted.text(kind.nameAttribute());
        if (name.isBlank()) {
            throw ScimError.invalid(kind.nameAttribute() + " is required");
        }
        if (find(kind, kind.nameAttribute(), name).anyMatch(other -> !other.id().equals(wanted.id()))) {
            throw ScimError.taken("the " + kind.nameAttribute() + " " + LogText.quoted(name) + " is taken");
        }
    }
}
