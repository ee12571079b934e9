package org.posthouse.services.store;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.posthouse.agent.NodeAgent;
import org.posthouse.backup.BackupHost;
import org.posthouse.backup.BackupService;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.mailstore.UserMail;
import org.posthouse.services.Repeating;
import org.posthouse.sharing.MailTransfers;
import org.posthouse.transport.signing.DkimKeys;
import org.posthouse.wire.TrustedClock;

/// A node, as backup and restore use it.
public record NodeBackups(LocalNode local, NodeAgent agent, Secrets secrets, DkimKeys dkim) implements BackupHost {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /// @param folder the node's
    public void start(LinkServices services, Path folder) throws IOException {
        BackupService service = new BackupService(this, folder.resolve("backup-work"), TrustedClock.system());
        service.register(services);
        Repeating.start("backup-schedule", () -> {
            if (!agent.closed()) {
                service.tick();
            }
        });
    }

    @Override
    public String node() {
        return local.name();
    }

    @Override
    public boolean coordinates() {
        return agent.coordinates();
    }

    @Override
    public ClusterImage image() {
        return agent.image();
    }

    @Override
    public ClusterImage newest() throws IOException {
        return agent.linearizableImage(DEADLINE);
    }

    @Override
    public Reply submit(Command command) throws IOException {
        return agent.submit(command, DEADLINE);
    }

    @Override
    public Optional<Link> link(String other) {
        return agent.links().link("node:" + other);
    }

    @Override
    public LinkStream openBulk(String other, Opening opening) throws IOException {
        return agent.links().openBulk("node:" + other, opening);
    }

    @Override
    public Optional<StorageGroup> replica(String group) {
        return agent.group(group);
    }

    @Override
    public UserMail mail(String group, String storedAs) {
        String address = storedAs.replaceFirst("#\\d+$", "");
        DirectoryImage.User user = image().directory().users().get(address);
        // `#0` says that the name in the store is meant, not whoever has the address now.
        String name = user == null ? storedAs : user.storedAs().equals(storedAs) ? address : storedAs + "#0";
        return MailTransfers.forRestore(local, group, name, storedAs);
    }

    @Override
    public String seal(String secret) throws IOException {
        return secrets.seal(Keyring.Purpose.BACKUP, secret);
    }

    @Override
    public String open(String sealed) throws IOException {
        return secrets.open(Keyring.Purpose.BACKUP, sealed);
    }

    @Override
    public Map<String, String> keys() {
        dkim.learn();
        return Map.of(Keyring.FILE, secrets.keys(), DkimKeys.CALL.name(), dkim.keys());
    }

    @Override
    public void addKeys(Map<String, String> keys) throws IOException {
        secrets.keep(keys.get(Keyring.FILE));
        dkim.keep(keys.get(DkimKeys.CALL.name()));
    }
}
