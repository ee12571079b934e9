package org.posthouse.delivery;

import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;

/// How much users may store.
@FunctionalInterface
public interface Quotas {
    /// In bytes; 0 for no limit.
    ///
    /// @param user canonical address
    long bytesMax(String user);

    /// Returns the quotas that the directory sets.
    static Quotas in(Supplier<ClusterImage> image) {
        return user -> {
            DirectoryImage directory = image.get().directory();
            DirectoryImage.User known = directory.users().get(directory.currentAddress(user));
            return known == null ? 0 : known.quotaBytes();
        };
    }
}
