package org.posthouse.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.file.PathUtils;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.backup.storage.Target;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.files.TemporaryFiles;
import org.posthouse.mailstore.StoreRuntime;

/// Reads a backup's configuration without a running cluster.
public final class SavedCluster {
    private SavedCluster() {}

    /// The image of the last restore point up to a Unix time.
    ///
    /// @throws IOException if there is none that this release can restore with this key
    public static ClusterImage read(Target target, BackupKey key, long at, StoreRuntime runtime) throws IOException {
        Path work = Files.createTempDirectory(TemporaryFiles.folder(), "posthouse-restore");
        try {
            Repository repository = new Repository(target.storage(), key, work, runtime);
            if (!repository.exists()) {
                throw new IOException("there is no backup in " + target);
            }
            ClusterImage image = image(repository, repository.points(at).getFirst());
            if (image.featureLevel() > ClusterImage.FEATURE_LEVEL) {
                throw new IOException("a newer release has written this restore point; upgrade first");
            }
            return image;
        } catch (DamagedException e) {
            throw new IOException(e.getMessage() + "; choose an earlier restore point with --at", e);
        } catch (FileSystemException e) {
            throw new IOException(FileFailures.reason(e), e);
        } finally {
            PathUtils.deleteDirectory(work);
        }
    }

    static ClusterImage image(Repository repository, String id) throws IOException {
        Point point = repository.point(id).orElseThrow(() -> new DamagedException("restore point " + id));
        try (PackReader reader = new PackReader(repository)) {
            return reader.read(point.cluster(), Point.Configuration.class).image();
        }
    }
}
