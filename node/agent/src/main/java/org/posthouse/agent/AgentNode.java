package org.posthouse.agent;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.posthouse.budget.RequestGate;
import org.posthouse.budget.crash.CrashGuard;
import org.posthouse.calls.CallRoutes;
import org.posthouse.calls.Calls;
import org.posthouse.clock.TrustedClock;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.values.Reply;
import org.posthouse.feature.FrontEndExit;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.housekeeping.BodyBackup;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.replication.GroupMember;

/// A real node as its features see it. It exists before its agent, which needs their resource types to start.
public final class AgentNode implements LocalNode, CallRoutes {
    private final RequestGate requests = new RequestGate();
    private final CrashGuard crashes;
    private final String name;
    private final Path folder;
    private final CompletableFuture<NodeAgent> agent;
    private final LinkServices services;
    private final Calls calls = new Calls(this, Background.system());
    private final SecureRandom random = new SecureRandom();

    /// @param agent completes when the agent has started
    /// @param services what this node offers to its peers
    public AgentNode(String name, Path folder, CompletableFuture<NodeAgent> agent, LinkServices services) {
        this.name = name;
        this.folder = folder;
        this.agent = agent;
        this.services = services;
        this.crashes = new CrashGuard(name, folder, TrustedClock.system(), System::nanoTime);
    }

    /// Returns the agent once it has started.
    public Optional<NodeAgent> agent() {
        return Optional.ofNullable(agent.getNow(null));
    }

    private NodeAgent started() throws IOException {
        return agent().orElseThrow(() -> new IOException(name + " is still starting"));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public ClusterImage image() {
        NodeAgent started = agent.getNow(null);
        return started == null ? ClusterImage.EMPTY : started.image();
    }

    @Override
    public ClusterImage newestImage(Duration within) throws IOException {
        return started().linearizableImage(within);
    }

    @Override
    public void onImage(Consumer<ClusterImage> listener) {
        var _ = agent.thenAccept(started -> started.onImage(listener));
    }

    @Override
    public Reply submit(Command command, Duration within) throws IOException {
        return started().submit(command, within);
    }

    @Override
    public boolean coordinates() {
        return agent().filter(NodeAgent::coordinates).isPresent();
    }

    @Override
    public boolean stopped() {
        return agent().filter(NodeAgent::closed).isPresent();
    }

    @Override
    public Optional<MailStore> store(String virtualServer) {
        return agent().flatMap(started -> started.ownedStore(virtualServer));
    }

    @Override
    public Optional<StorageGroup> replica(String group) {
        return agent().flatMap(started -> started.group(group));
    }

    @Override
    public Optional<GroupMember> member(String group) {
        return agent().flatMap(started -> started.member(group));
    }

    @Override
    public void repairBodiesFrom(BodyBackup backup) {
        var _ = agent.thenAccept(started -> started.bodies.fallBackOn(backup));
    }

    @Override
    public LinkStream openBulk(String node, Opening opening) throws IOException {
        return started().links().openBulk("node:" + node, opening);
    }

    @Override
    public Calls calls() {
        return calls;
    }

    @Override
    public List<Link> peers() {
        return agent().stream()
                .flatMap(started -> started.links().standing().stream())
                .filter(link -> LinkServices.nodes(link.peer()))
                .toList();
    }

    @Override
    public List<Link> frontEnds() {
        return agent().stream()
                .flatMap(started -> started.exits().stream())
                .map(FrontEndExit::link)
                .toList();
    }

    @Override
    public TrustedClock clock() {
        return TrustedClock.system();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public RequestGate requests() {
        return requests;
    }

    @Override
    public CrashGuard crashes() {
        return crashes;
    }

    @Override
    public Background background() {
        return Background.system();
    }

    @Override
    public Optional<Link> link(String node) {
        return agent().flatMap(started -> started.links().link("node:" + node));
    }

    @Override
    public List<Link> nodes() {
        return peers();
    }

    @Override
    public Optional<Self> self() {
        return Optional.of(new Self(name, services));
    }
}
