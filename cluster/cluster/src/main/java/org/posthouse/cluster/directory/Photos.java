package org.posthouse.cluster.directory;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/// The photos of LDAP users, as far as a node has them. They are too large for the image.
public interface Photos {
    Photos NONE = new Photos() {
        @Override
        public Map<String, Photo> byUser() {
            return Collections.emptySortedMap();
        }

        @Override
        public Optional<byte[]> read(Photo photo) {
            return Optional.empty();
        }
    };

    /// @param digest of its bytes
    /// @param format `JPEG`, `PNG` or `GIF`
    record Photo(String digest, String format, int bytes) {}

    /// Returns them by their users' stored names, in the same map until one changes.
    Map<String, Photo> byUser();

    /// Returns nothing if the photo was replaced meanwhile.
    Optional<byte[]> read(Photo photo);
}
