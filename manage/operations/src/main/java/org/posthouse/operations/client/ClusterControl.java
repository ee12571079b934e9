package org.posthouse.operations.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.posthouse.admin.Audit;
import org.posthouse.admin.Authorization;
import org.posthouse.admin.Caller;
import org.posthouse.admin.GuardedCall;
import org.posthouse.admin.Restriction;
import org.posthouse.agent.ClusterClient;
import org.posthouse.agent.FactsGatherer;
import org.posthouse.agent.ImageReader;
import org.posthouse.agent.StatusReport;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.GroupState;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.values.Reply;
import org.posthouse.directory.Delegates;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.formats.JsonMappers;
import org.posthouse.http.ProblemType;
import org.posthouse.http.WebUrl;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkSettings;
import org.posthouse.link.Links;
import org.posthouse.link.PeerIdentity;
import org.posthouse.link.RemoteException;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.upkeep.Renewal;
import org.posthouse.services.machine.Installation;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.RemoteCall;
import org.posthouse.services.machine.ServingNode;
import org.posthouse.sharing.moves.MovePause;
import org.posthouse.support.ClusterFacts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running cluster as the command line asks it: any node answers, each question is put to one that does.
/// What the cluster cannot know of the processes of a sample cluster (that a dead one is dead) is added from their
/// folders.
public final class ClusterControl implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterControl.class);
    private static final Duration DEADLINE = Duration.ofSeconds(15);
    private static final Duration LINK_WITHIN = Duration.ofSeconds(8);
    private static final Duration BUSY_WITHIN = Duration.ofSeconds(30);
    private static final Duration ALL_REPORTS_WITHIN = Duration.ofSeconds(3);
    private static final Duration MAJORITY_WITHIN = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 250;
    private static final long LINK_POLL_MILLIS = 10;

    private final Installation folder;
    private final PeerIdentity identity;
    private final Links links;
    private final Optional<ServingNode> inside;
    private final Optional<RemoteCall> remote = RemoteCall.current();
    private final Optional<GuardedCall> guarded = GuardedCall.current();
    private final Optional<CommandAudit> audit = CommandAudit.current();
    private final ImageReader images = new ImageReader(this::ask);
    private boolean majorityAwaited;
    private volatile Set<String> late = Set.of(); // at the last status or call; these are asked last

    /// No node answered; one may in a moment.
    public static final class NoAnswerException extends IOException {
        private NoAnswerException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /// Something that a status may be waited for to show.
    public interface Condition {
        /// @throws IOException if waiting is in vain
        boolean holds(JsonNode status) throws IOException;
    }

    /// The same for what a status does not show.
    public interface Check {
        boolean holds() throws IOException;
    }

    private ClusterControl(Installation folder, PeerIdentity identity) throws IOException {
        this.folder = folder;
        this.identity = identity;
        this.links = new Links(identity, new LinkServices(), LinkSettings.DEFAULT);
        this.inside = Optional.empty();
        links.peers(folder.peers());
    }

    /// For the HTTP API: image and status are that node's own, and its links stay open.
    private ClusterControl(ServingNode node) throws IOException {
        this.folder = node.workplace();
        this.identity = node.identity();
        this.links = node.toAll();
        this.inside = Optional.of(node);
    }

    /// Begins to connect to all nodes.
    public static ClusterControl open(Installation folder) throws IOException {
        if (RemoteCall.current().isPresent()) {
            return new ClusterControl(RemoteCall.current().orElseThrow().node());
        }
        Renewal.beforeStart(folder.operatorTls(), folder.authority());
        return new ClusterControl(folder, PeerIdentity.load(folder.operatorTls()));
    }

    /// What the cluster says of itself, with the processes of its nodes and front ends.
    ///
    /// @throws IOException if no node answers
    public JsonNode status() throws IOException {
        folder.requireReachable();
        if (inside.isPresent()) {
            return JsonMappers.INDENTED.readTree(newest().json());
        }
        ObjectNode status = poll();
        for (JsonNode node : status.path("nodes")) {
            addProcess((ObjectNode) node);
            if (node.path("state").asText().equals("up")
                    && late.contains("node:" + node.path("name").asText())) {
                ((ObjectNode) node).put("busy", true);
            }
        }
        status.putObject("operator")
                .put("name", "operator/ here")
                .put("certificateEnds", identity.certificate().expires().toEpochMilli());
        List<Installation.KnownFrontEnd> known = folder.frontEnds();
        ArrayNode frontEnds = status.withArray("frontEnds");
        for (Installation.KnownFrontEnd each : known) {
            ObjectNode frontEnd = named(frontEnds, each.name());
            boolean heard = frontEnd.path("state").asText().equals("up");
            addProcess(frontEnd);
            frontEnd.put("state", frontEnd.has("pid") ? "up" : "down").put("address", each.address());
            frontEnd.put("heard", heard); // by the nodes: one that was just started may not be yet
            frontEnd.withObjectProperty("ports").setAll(JsonMappers.INDENTED.<ObjectNode>valueToTree(each.ports()));
        }
        return status;
    }

    /// The entry of that name, made if there is none.
    private static ObjectNode named(ArrayNode all, String name) {
        return StatusQuery.named(all, name) instanceof ObjectNode found
                ? found
                : all.addObject().put("name", name);
    }

    /// The report of the node that knows the newest image: one that has just come back may be behind.
    public StatusReport newest() throws IOException {
        if (inside.isPresent()) {
            return inside.get().report();
        }
        return StatusReport.parse(JsonMappers.INDENTED.writeValueAsBytes(poll()));
    }

    private ObjectNode poll() throws IOException {
        long until = System.nanoTime() + BUSY_WITHIN.toNanos();
        while (true) {
            String first = anyNode().peer();
            awaitMajority();
            List<Link> asked = links.standing();
            StatusPoll poll = StatusPoll.of(asked, ALL_REPORTS_WITHIN, DEADLINE);
            late = poll.late();
            if (poll.newest().isPresent()) {
                return poll.newest().get();
            }
            if (!late.isEmpty()) {
                throw busy(late, null);
            }
            // A node that stalls loses its link, so that case is retried.
            if (asked.stream().anyMatch(Link::up) || System.nanoTime() - until > 0) {
                throw new NoAnswerException(first + " is reachable, but the status request timed out", null);
            }
        }
    }

    private static NoAnswerException busy(Collection<String> peers, IOException cause) {
        return new NoAnswerException(
                String.join(", ", peers).replace("node:", "") + (peers.size() == 1 ? " is" : " are")
                        + " busy or suspended: connected, but no answer in time. Check the load and try again",
                cause);
    }

    /// The first link to stand may be that to a node which is behind; of a majority one has the newest image.
    private void awaitMajority() throws IOException {
        long until = System.nanoTime() + MAJORITY_WITHIN.toNanos();
        int known = folder.nodes().size();
        while (!majorityAwaited && links.standing().size() <= known / 2 && System.nanoTime() - until < 0) {
            pause(LINK_POLL_MILLIS);
        }
        majorityAwaited = true;
    }

    private void addProcess(ObjectNode named) throws IOException {
        named.remove("pid");
        folder.running(named.path("name").asText()).ifPresent(process -> named.put("pid", process.pid()));
    }

    /// A virtual server in a status.
    ///
    /// @throws IOException if there is none of that name
    public static JsonNode virtualServer(JsonNode status, String name) throws IOException {
        JsonNode servers = status.path("virtualServers");
        if (StatusQuery.named(servers, name) instanceof ObjectNode server) {
            return server;
        }
        throw Failures.notFound("there is no virtual server '" + name + "', but "
                + String.join(", ", StatusQuery.names(servers.valueStream())));
    }

    /// Waits until the status is as wanted; while no node answers, that is no status.
    ///
    /// @param what for the message of the exception: "the move of vs1 to n4"
    public void await(Duration within, String what, Condition wanted) throws IOException {
        long until = System.nanoTime() + within.toNanos();
        String last = "";
        while (System.nanoTime() - until < 0) {
            try {
                JsonNode status = status();
                remote.ifPresent(RemoteCall::reportEvents);
                if (wanted.holds(status)) {
                    return;
                }
                last = StatusText.of(status, System.currentTimeMillis());
            } catch (NoAnswerException e) {
                last = e.getMessage();
            }
            pause(POLL_MILLIS);
        }
        throw Failures.of(
                ProblemType.TIMED_OUT,
                "timed out after " + within.toSeconds() + " s waiting for " + what
                        + ". It may still complete. Status:\n" + last);
    }

    /// Waits for an accepted move; see [MoveOutcome].
    public void awaitMove(Duration within, String name, String node) throws IOException {
        await(within, "the move of " + name + " to " + node, new MoveOutcome(name, node, this::image));
    }

    /// Waits until every virtual server is online, by what the nodes say alone.
    public void awaitReport(Duration within) throws IOException {
        var _ = awaitReport(within, server -> server.state() == GroupState.ONLINE);
    }

    /// Waits until all virtual servers are as wanted, by what the nodes say alone.
    ///
    /// @return them
    public List<StatusReport.ServerStatus> awaitReport(Duration within, Predicate<StatusReport.ServerStatus> wanted)
            throws IOException {
        long until = System.nanoTime() + within.toNanos();
        while (System.nanoTime() - until < 0) {
            try {
                var servers = newest().virtualServers();
                if (!servers.isEmpty() && servers.stream().allMatch(wanted)) {
                    return servers;
                }
            } catch (NoAnswerException _) {
                // Nodes that are starting do not answer yet; the deadline bounds the wait.
            }
            pause(POLL_MILLIS);
        }
        throw new IOException("the cluster did not come up within " + within.toSeconds() + " s");
    }

    /// Between two questions.
    public static void pause() throws IOException {
        pause(POLL_MILLIS);
    }

    public static void pause(long millis) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /// Checks until something holds. False if it still does not after this time.
    public static boolean eventually(Duration within, Check wanted) throws IOException {
        long until = System.nanoTime() + within.toNanos();
        while (!wanted.holds()) {
            if (System.nanoTime() - until >= 0) {
                return false;
            }
            pause();
        }
        return true;
    }

    /// Has the cluster carry out a command.
    ///
    /// @return what the cluster says to it
    /// @throws IOException with the cluster's words if it refuses
    public Reply submit(Command command) throws IOException {
        if (TrialImage.active()) {
            return TrialImage.CURRENT.get().submit(command);
        }
        Command once = new Command.Request(UUID.randomUUID().toString(), command);
        Map<String, String> about = audit.map(CommandAudit::fields).orElse(Map.of());
        Audit.Submission submission = () -> new ClusterClient(this::ask).submit(once, about, DEADLINE);
        Reply reply = remote.isPresent()
                ? guarded.orElseThrow().submit(inside.orElseThrow().currentImage(), command, submission)
                : submission.submit();
        if (!reply.accepted()) {
            throw Failures.refused(reply.message());
        }
        inside.ifPresent(ServingNode::catchUp);
        return reply;
    }

    /// What is to be known of the cluster, by the tests that its nodes make. A node to which there is no link from here
    /// is asked by way of another.
    ///
    /// @param frontEnds that are known here
    /// @param progress told what is done now, and what could not be
    public ClusterFacts facts(
            List<NodeTest> tests, List<ClusterFacts.FrontEndFacts> frontEnds, Consumer<String> progress)
            throws IOException {
        return new FactsGatherer((node, test) -> new ClusterClient(link(node)).validate(node, test), progress)
                .gather(image(), tests, frontEnds);
    }

    /// The link to a node, or to one that may have one.
    private Link link(String node) throws IOException {
        Optional<Link> own = links.link("node:" + node);
        return own.isPresent() ? own.get() : anyNode();
    }

    /// The link to a node; it may stand later than the first one did.
    ///
    /// @throws IOException if there is none from here
    public Link own(String node) throws IOException {
        try {
            return audited(links.await("node:" + node, inside.isPresent() ? Duration.ZERO : LINK_WITHIN));
        } catch (IOException e) {
            if (links.accepting().contains("node:" + node)) {
                throw busy(List.of(node), e);
            }
            throw new IOException("there is no link to it from here; " + folder.whereLogsAre(), e);
        }
    }

    /// Returns the client for typed calls.
    public Calls calls() {
        return new Calls(new OperatorRoutes(this, this::audited), Background.system());
    }

    /// Returns a pause that has not begun. It is no act of the caller, so it is neither audited nor limited to domains.
    public MovePause movePause(Predicate<String> owners, Runnable disturbed) {
        Calls unaudited = new Calls(new OperatorRoutes(this, link -> link), Background.system());
        return new MovePause(
                unaudited, () -> inside.isPresent() ? inside.get().currentImage() : image(), owners, disturbed);
    }

    /// Waits for a link, and returns the links that stand, for a command that makes its own calls.
    public List<Link> nodes() throws IOException {
        return inOrderOfAsking().stream().map(this::audited).toList();
    }

    /// The links that stand now.
    public List<Link> standing() {
        return links.standing();
    }

    /// The name as a peer of who gives the commands.
    public String operator() {
        return identity.name();
    }

    /// The key and certificate of who gives the commands.
    public PeerIdentity identity() {
        return identity;
    }

    /// Refuses a restricted operator.
    public void require(Restriction restriction) throws IOException {
        Authorization.requireFullOperator(operator(), restriction);
    }

    /// For whom the command runs; empty at the command line.
    public Optional<Caller> caller() {
        return remote.map(RemoteCall::caller);
    }

    /// Empty on the command line.
    Optional<Authorization> authorization() {
        return remote.map(_ -> guarded.orElseThrow().authorization());
    }

    /// For a command that reaches a user's mail without a change of the image.
    public void requireAccount(String address) throws IOException {
        if (remote.isPresent()) {
            guarded.orElseThrow()
                    .authorization()
                    .requireAccount(inside.orElseThrow().image(), address);
        }
    }

    /// Returns the users behind some grantees, also those outside the caller's domains: whoever manages a mailbox must
    /// see who has access to it.
    public SortedSet<String> usersBehind(DirectoryImage seen, List<String> grantees) {
        return Delegates.users(inside.map(node -> node.image().directory()).orElse(seen), grantees);
    }

    /// The newest image with the domains that the caller does not see; only to decide with, never to show.
    public ClusterImage uncutImage() throws IOException {
        return inside.isPresent() ? inside.get().currentImage() : image();
    }

    /// Returns where each user signs in. That may be in a domain of their tenant that the caller does not see.
    public Function<User, WebUrl> webUrls() throws IOException {
        ClusterImage whole = uncutImage();
        return user -> WebUrl.forLinks(whole, user);
    }

    /// The newest image. The command line fetches the rows of large tables as they are read, so only until [#close].
    public ClusterImage image() throws IOException {
        if (TrialImage.active()) {
            return TrialImage.CURRENT.get().image();
        }
        if (inside.isPresent()) {
            try {
                ClusterImage whole = inside.get().currentImage().named();
                return guarded.orElseThrow().authorization().visible(whole);
            } catch (IOException e) {
                throw new NoAnswerException(e.getMessage(), e);
            }
        }
        return learned(images.image(DEADLINE));
    }

    /// The newest image with all its rows, which are of one version even if a node fails meanwhile.
    public ClusterImage wholeImage() throws IOException {
        return TrialImage.active() || inside.isPresent() ? image() : learned(images.wholeImage(DEADLINE));
    }

    private ClusterImage learned(ClusterImage image) {
        try {
            folder.learn(image);
            if (folder instanceof Machine) {
                links.peers(folder.peers());
            }
        } catch (IOException e) {
            LOG.debug("Cannot save the list of nodes.", e);
        }
        return image;
    }

    /// Makes a call of the cluster service, which keeps its own audit. A node that stalls loses its link, and is then
    /// asked once more. If more links have come up meanwhile, the second try begins with those.
    private <Q, A> A ask(LinkCall<Q, A> call, Q request) throws IOException {
        Calls unaudited = new Calls(new OperatorRoutes(this, link -> link), Background.system());
        List<Link> asked = inOrderOfAsking();
        try {
            return unaudited.call(call, request);
        } catch (NoAnswerException e) {
            if (!asked.containsAll(links.standing())) {
                late = asked.stream().map(Link::peer).collect(Collectors.toSet());
            } else if (asked.getFirst().up() || e.getCause() instanceof RemoteException) {
                throw e;
            }
            return unaudited.call(call, request);
        }
    }

    private Link audited(Link node) {
        if (TrialImage.active()) {
            throw new IllegalStateException("an operation that is only tried out must not call " + node.peer());
        }
        audit.ifPresent(command -> command.calls(folder, node));
        return node;
    }

    /// Waits for a link, and returns all that stand. Nodes that were late come last.
    List<Link> inOrderOfAsking() throws IOException {
        Link first = anyNode();
        List<Link> nodes = new ArrayList<>(List.of(first));
        links.standing().stream()
                .filter(link -> !link.peer().equals(first.peer()))
                .forEach(nodes::add);
        Set<String> slow = late;
        nodes.sort(Comparator.comparing(node -> slow.contains(node.peer())));
        return nodes;
    }

    static NoAnswerException unanswered(IOException last, List<String> timedOut) {
        return last instanceof SocketTimeoutException
                ? busy(timedOut, last)
                : new NoAnswerException("no node answers; last error: " + last.getMessage(), last);
    }

    /// The link to a node, the first that stands.
    Link anyNode() throws IOException {
        return anyNode(LINK_WITHIN, BUSY_WITHIN);
    }

    /// @param busyWithin replaces `within` while a node has accepted the connection
    public Link anyNode(Duration within, Duration busyWithin) throws IOException {
        Optional<Link> self = inside.flatMap(node -> links.link("node:" + node.node()));
        if (self.isPresent()) {
            return self.get();
        }
        long start = System.nanoTime();
        int nodes = folder.nodes().size();
        while (System.nanoTime() - start < (links.accepting().isEmpty() ? within : busyWithin).toNanos()) {
            List<Link> standing = links.standing();
            if (!standing.isEmpty()) {
                return standing.getFirst();
            }
            if (links.refusals().size() >= Math.max(1, nodes)) {
                break;
            }
            pause(LINK_POLL_MILLIS);
        }
        Optional<String> refusal = links.refusals().stream().findFirst();
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        List<String> accepting = links.accepting();
        if (!accepting.isEmpty()) {
            throw busy(accepting, null);
        }
        throw new NoAnswerException(
                "no node of the cluster in " + folder.dir() + " can be reached at "
                        + folder.nodes().values() + "; " + folder.whereLogsAre(),
                null);
    }

    @Override
    public void close() {
        if (inside.isPresent()) {
            return;
        }
        if (!links.standing().isEmpty()) {
            Renewal.once(identity, folder.authority(), links::standing);
        }
        links.close();
    }

    public static String nodeState(JsonNode status, String name) {
        return StatusQuery.named(status.path("nodes"), name).path("state").asText();
    }

    /// Has a node encrypt a secret for the image.
    public String seal(Keyring.Purpose purpose, String secret) throws IOException {
        return TrialImage.active() ? "sealed" : calls().call(Secrets.CALL, Secrets.Request.seal(purpose, secret));
    }
}
