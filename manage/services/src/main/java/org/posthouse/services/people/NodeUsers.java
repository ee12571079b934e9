package org.posthouse.services.people;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.BackupStatus;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.MovingUsers;
import org.posthouse.delivery.QuotaWarnings;
import org.posthouse.delivery.SentDuplicates;
import org.posthouse.directory.Delegates;
import org.posthouse.directory.LoginGuard;
import org.posthouse.jobs.BackgroundJob;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.services.AgentCluster;
import org.posthouse.services.Repeating;
import org.posthouse.wire.TrustedClock;

/// What a node does for users in the background: last logins, quota warnings and the upkeep of team mailboxes.
public final class NodeUsers implements LinkService {
    private static final String LOGINS = "last-logins";
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);
    private static final Duration PRUNE_EVERY = Duration.ofDays(1);

    private final AgentCluster cluster;
    private final LastLogins logins = new LastLogins();
    private final Map<String, ServerJob> jobs = new HashMap<>();
    private final JobRunner runner = new JobRunner("users", Thread::startVirtualThread);

    public NodeUsers(AgentCluster cluster) {
        this.cluster = cluster;
    }

    /// Begins once the agent has started, and ends with it.
    public void start(LinkServices services, LoginGuard guard) {
        guard.onLogin(this::loggedIn);
        var _ = cluster.agent().thenAccept(agent -> start(agent, services, guard));
    }

    private void start(NodeAgent agent, LinkServices services, LoginGuard guard) {
        services.register(LOGINS, LinkServices::nodes, this);
        services.register(UsageService.KIND, LinkServices::nodesAndOperators, new UsageService(agent, logins));
        services.register(PasswordService.KIND, LinkServices::nodesAndFullOperators, new PasswordService(agent, guard));
        Repeating.start("users", TICK, () -> {
            if (!agent.closed() && agent.image().featureLevel() >= ClusterImage.RULES_LEVEL) {
                logins.announcements().forEach(this::announce);
                agent.image()
                        .virtualServers()
                        .keySet()
                        .forEach(server -> runner.offer(server, jobs.computeIfAbsent(server, ServerJob::new)));
            }
        });
    }

    /// Someone signed in on the web.
    public void signedIn(String name) {
        Optional.ofNullable(cluster.image().directory().users().get(name)).ifPresent(this::loggedIn);
    }

    private void loggedIn(User user) {
        logins.record(user, TrustedClock.system().instant().getEpochSecond());
    }

    private void announce(String lines) {
        cluster.links().forEach(node -> node.notice(new Opening(LOGINS, new TreeMap<>()), lines.getBytes(UTF_8)));
    }

    @Override
    public void notice(Link from, Opening head, byte[] message) {
        logins.learn(new String(message, UTF_8));
    }

    /// Does nothing unless this node owns the virtual server.
    private final class ServerJob implements BackgroundJob {
        private final String server;
        private Epoch epoch; // null while not the owner, as are the next two
        private QuotaWarnings warnings;
        private SentDuplicates duplicates;
        private Map<String, Set<String>> members = Map.of();
        private long configuredVersion;
        private long saveAt = System.nanoTime() + SAVE_EVERY.toNanos();
        private long pruneAt = saveAt;

        ServerJob(String server) {
            this.server = server;
        }

        @Override
        public Duration run() {
            ClusterImage image = cluster.image();
            try {
                cluster.agent()
                        .join()
                        .ownedStore(server)
                        .filter(_ -> !BackupStatus.restorePending(image))
                        .ifPresentOrElse(store -> work(store, image), this::release);
            } catch (StoreException e) {
                if (e.kind() != StoreException.Kind.NOT_OPEN && e.kind() != StoreException.Kind.UNKNOWN) {
                    throw e;
                }
            }
            return Duration.ZERO;
        }

        private void work(MailStore store, ClusterImage image) {
            Epoch current = store.enter();
            if (!current.equals(epoch)) {
                release();
                epoch = current;
                warnings = new QuotaWarnings(store, TrustedClock.system());
                duplicates = new SentDuplicates(store, TrustedClock.system().stamps());
            }
            long now = System.nanoTime();
            if (now - saveAt >= 0) {
                logins.save(store, users(image));
                saveAt = now + SAVE_EVERY.toNanos();
            }
            if (now - pruneAt >= 0) {
                logins.prune(store, image.directory());
                pruneAt = now + PRUNE_EVERY.toNanos();
            }
            if (configuredVersion != image.version()) {
                warnings.configure(
                        image.settings().get(MailSettings.QUOTA_WARNINGS),
                        users(image).filter(user -> !MovingUsers.there(image, user)));
                followDelegations(store, image.directory());
                configuredVersion = image.version();
            }
            warnings.run();
            duplicates.run();
        }

        /// No entry of the store tells idle sessions that a team has other members.
        private void followDelegations(MailStore store, DirectoryImage directory) {
            Map<String, Set<String>> now = new HashMap<>();
            directory.delegations().forEach((address, delegation) -> {
                User user = directory.users().get(address);
                if (user != null && user.virtualServer().equals(server)) {
                    now.put(address, Delegates.users(directory, delegation.members()));
                }
            });
            duplicates.configure(now.keySet());
            now.values().removeIf(Set::isEmpty);
            if (!now.equals(members)) {
                store.source().group().watchers().wakeAll();
                members = now;
            }
        }

        private Stream<User> users(ClusterImage image) {
            return image.directory().users().values().stream()
                    .filter(user -> user.virtualServer().equals(server));
        }

        private void release() {
            if (warnings != null) {
                warnings.close();
                duplicates.close();
            }
            warnings = null;
            duplicates = null;
            epoch = null;
            configuredVersion = 0;
        }
    }
}
