package org.posthouse.frontend;

import java.io.IOException;
import java.nio.file.Path;
import org.posthouse.cluster.offers.TlsOffer;
import org.posthouse.files.damage.GuardedFile;
import org.posthouse.wire.tls.TlsProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The newest TLS profile that any node has told. A file keeps it for a start at which no node answers.
public final class KnownTlsProfile {
    private static final Logger log = LoggerFactory.getLogger(KnownTlsProfile.class);

    private final GuardedFile file;
    private volatile TlsProfile profile = TlsProfile.STANDARD;
    private long version = -1; // guarded by this, as below. It is not saved: a restored cluster counts anew.
    private boolean unsaved;

    /// @param folder the front end's
    KnownTlsProfile(Path folder) {
        file = guarded(folder);
        try {
            if (file.exists()) {
                profile = TlsProfile.of(file.readString().strip());
            }
        } catch (IOException | IllegalArgumentException e) {
            log.warn("Ignoring {}: {}", file.path(), e.toString());
            unsaved = true;
        }
    }

    /// The file in a front end's folder. It is missing until the profile is first changed.
    public static GuardedFile guarded(Path folder) {
        return GuardedFile.text(folder.resolve("tls-profile"), GuardedFile.Kind.SETTINGS, "[a-z-]+\n")
                .optional();
    }

    TlsProfile get() {
        return profile;
    }

    synchronized void take(TlsOffer told) {
        if (told.version() < version) {
            return;
        }
        TlsProfile next = TlsProfile.of(told.profile());
        version = told.version();
        if (next != profile || unsaved) {
            save(next);
            profile = next;
            log.info("The TLS profile is {}.", next.word());
        }
    }

    private void save(TlsProfile next) {
        try {
            file.write(next.word() + "\n");
            unsaved = false;
        } catch (IOException e) {
            unsaved = true;
            log.warn("Failed to save the TLS profile in {}: {}", file.path(), e.toString());
        }
    }
}
