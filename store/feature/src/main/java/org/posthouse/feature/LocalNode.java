package org.posthouse.feature;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.posthouse.budget.RequestGate;
import org.posthouse.budget.crash.CrashGuard;
import org.posthouse.calls.Calls;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.values.Reply;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.housekeeping.BodyBackup;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.replication.GroupMember;

/// Everything that a feature uses of the node it runs on. A feature is constructed before the node has started: until
/// then the image is empty, no store is owned, and commands fail.
public interface LocalNode {
    String name();

    /// Returns the node's data folder.
    Path folder();

    /// Returns the image as this node has applied it, which may be a little old.
    ClusterImage image();

    /// Returns an image that has every change made before this call.
    ///
    /// @throws IOException if there is no quorum
    ClusterImage newestImage(Duration within) throws IOException;

    /// Tells a listener, which must return at once, of the first image after the start and of each later one.
    void onImage(Consumer<ClusterImage> listener);

    /// Has the coordinator decide a command. The reply may be a refusal.
    ///
    /// @throws IOException if no coordinator answered; the command may have been carried out
    Reply submit(Command command, Duration within) throws IOException;

    /// Submits a command and returns the image after it, whether it was carried out or refused.
    default ClusterImage imageAfter(Command command, Duration within) throws IOException {
        Reply _ = submit(command, within);
        return newestImage(within);
    }

    /// Whether this node is the coordinator.
    boolean coordinates();

    boolean stopped();

    /// Returns a virtual server's mail while this node owns it.
    Optional<MailStore> store(String virtualServer);

    /// Returns this node's replica of a storage group if it is open, whoever owns the group.
    default Optional<StorageGroup> replica(String group) {
        return Optional.empty();
    }

    /// Returns this node's part in a Raft group while it has one: the cluster group, or a storage group.
    default Optional<GroupMember> member(String group) {
        return Optional.empty();
    }

    /// Tells this node's replicas where to get a damaged body that no other replica has.
    default void repairBodiesFrom(BodyBackup backup) {}

    Calls calls();

    /// Returns the links to the other nodes that are up, for streams and notices.
    List<Link> peers();

    /// Returns the link to another node if it is up.
    default Optional<Link> link(String node) {
        return peers().stream()
                .filter(link -> link.peer().equals("node:" + node))
                .findFirst();
    }

    /// Opens a stream for much data. A real node gives it a connection of its own, so that calls do not wait behind it.
    default LinkStream openBulk(String node, Opening opening) throws IOException {
        return link(node)
                .orElseThrow(() -> new IOException("there is no link to " + node))
                .open(opening);
    }

    /// Returns the links over which front ends were heard in the last minutes. Some may be down.
    default List<Link> frontEnds() {
        return List.of();
    }

    TrustedClock clock();

    /// Returns randomness that is good enough for ids and keys.
    RandomGenerator random();

    Background background();

    /// Returns the gate that gives each request of a client its budget.
    RequestGate requests();

    /// Returns the guard that sets aside work during which nodes have died.
    default CrashGuard crashes() {
        return CrashGuard.NONE;
    }

    default StoreRuntime runtime() {
        return new StoreRuntime(background(), clock(), random());
    }
}
