package org.posthouse.cluster.directory;

import java.util.Map;
import java.util.Optional;

/// The photos of LDAP users, as far as a node has them. They are too large for the image.
public interface Photos {
    Photos NONE = new Photos() {
        @Override
        public Map<String, Photo> byLdapId() {
            return Map.of();
        }

        @Override
        public Optional<byte[]> read(Photo photo) {
            return Optional.empty();
        }
    };

    /// @param digest of its bytes
    /// @param format `JPEG`, `PNG` or `GIF`
    record Photo(String digest, String format, int bytes) {}

    /// Returns the same map until a photo changes.
    Map<String, Photo> byLdapId();

    /// Returns nothing if the photo was replaced meanwhile.
    Optional<byte[]> read(Photo photo);
}
