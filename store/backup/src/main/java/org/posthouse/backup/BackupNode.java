package org.posthouse.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOFunction;
import org.posthouse.backup.storage.Storage;
import org.posthouse.backup.storage.Target;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.values.Reply;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.SavedLog;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.remote.UserMail;

/// The node on which a job runs, with the mail and the keys that the job saves or restores.
///
/// @param storages opens a target as this machine sees it
/// @param accounts finds an account's mail by its storage group and its name in the store
/// @param dkimKeys supplies the DKIM keys that nodes keep in files
/// @param keepDkimKeys adds such keys to this node's
record BackupNode(
        LocalNode local,
        IOFunction<Target, Storage> storages,
        BiFunction<String, String, UserMail> accounts,
        Secrets secrets,
        Supplier<String> dkimKeys,
        IOConsumer<String> keepDkimKeys,
        Optional<SavedLog> audit) {
    private static final Duration CLUSTER_WITHIN = Duration.ofSeconds(30);
    private static final String DKIM = "dkim";

    String node() {
        return local.name();
    }

    Background background() {
        return local.background();
    }

    /// Returns a random word that tells one job from all others.
    String nonce() {
        return Long.toHexString(local.random().nextLong());
    }

    ClusterImage image() {
        return local.image();
    }

    ClusterImage newest() throws IOException {
        return local.newestImage(CLUSTER_WITHIN);
    }

    /// Submits a command, and throws if it is refused.
    void require(Command command) throws IOException {
        Reply reply = local.submit(command, CLUSTER_WITHIN);
        if (!reply.accepted()) {
            throw new IOException(reply.message());
        }
    }

    UserMail mail(String group, String storedAs) {
        return accounts.apply(group, storedAs);
    }

    String seal(String secret) throws IOException {
        return secrets.seal(Keyring.Purpose.BACKUP, secret);
    }

    String open(String sealed) throws IOException {
        return secrets.open(Keyring.Purpose.BACKUP, sealed);
    }

    /// Returns all keys that nodes keep outside the image, by kind.
    Map<String, String> keys() {
        return Map.of(Keyring.FILE, secrets.keys(), DKIM, dkimKeys.get());
    }

    /// Gives saved keys to this cluster's nodes.
    void addKeys(Map<String, String> keys) throws IOException {
        secrets.keep(keys.get(Keyring.FILE));
        keepDkimKeys.accept(keys.get(DKIM));
    }
}
