package org.posthouse.services;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.posthouse.admin.Access;
import org.posthouse.admin.Audit;
import org.posthouse.directory.Directory;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.http.Problem;
import org.posthouse.http.Sealing;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.login.AccessFile;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires [Access] and the [Audit] into a node. Call `sign-in-link` answers a full operator with the secret of a link.

public final class NodeAccess implements Sealing, LinkService {
    public static final String LINK = "sign-in-link";

    private static final Logger LOG = LoggerFactory.getLogger(NodeAccess.class);
    private static final Duration UPKEEP_EVERY = Duration.ofMinutes(1);

    private final LocalNode node;
    private final Secrets secrets;
    private final Access access;

    /// @param directory without app passwords
    public NodeAccess(LocalNode node, Audit audit, Directory directory, Secrets secrets, AccessFile limits) {
        this.node = node;
        this.secrets = secrets;
        this.access = new Access(
                node,
                directory,
                this,
                audit,
                limits.logins(),
                TrustedClock.system().stamps(),
                System::nanoTime);
    }

    public Access access() {
        return access;
    }

    /// Offers the calls, and starts the upkeep, which ends with the node.
    public void start(LinkServices services) {
        access.web().register(services);
        services.register(LINK, LinkServices::operators, this);
        Thread.ofPlatform().daemon().name("access-upkeep").start(() -> {
            LockSupport.parkNanos(UPKEEP_EVERY.toNanos());
            while (!node.stopped()) {
                attempt(() -> access.audit().maintain());
                attempt(() -> access.sweep(node.coordinates()));
                LockSupport.parkNanos(UPKEEP_EVERY.toNanos());
            }
        });
    }

    private static void attempt(Repeating.Job job) {
        try {
            job.run();
        } catch (IOException | RuntimeException e) {
            LOG.info("Failed to delete old sessions or audit entries, will retry: {}", e.toString());
        }
    }

    @Override
    public String seal(Kind kind, String secret) throws IOException {
        return secrets.seal(purpose(kind), secret);
    }

    @Override
    public String open(Kind kind, String sealed) throws IOException {
        return secrets.open(purpose(kind), sealed);
    }

    private static Keyring.Purpose purpose(Kind kind) {
        return switch (kind) {
            case TOTP -> Keyring.Purpose.TOTP;
            case SESSION -> Keyring.Purpose.SESSION;
            case OIDC -> Keyring.Purpose.OIDC;
        };
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        try {
            return access.web().signIn().link(from.peer()).getBytes(StandardCharsets.US_ASCII);
        } catch (Problem e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
