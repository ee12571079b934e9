package org.posthouse.services.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.PasswordVerifier;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.migration.ImportJobs;
import org.posthouse.migration.ImportNode;
import org.posthouse.migration.ImportReport;
import org.posthouse.migration.RemoteLogins;
import org.posthouse.services.AgentCluster;
import org.posthouse.services.Repeating;
import org.posthouse.session.SessionServer;
import org.posthouse.wire.TrustedClock;

/// A node's imports from old servers. The call `imports` takes users by their names in the store, and gives their
/// [ImportReport]s in that order, null for one that is not known. With the field `await`, an image's version, it first
/// waits a moment for their imports to end.
public final class NodeImports implements ImportNode, LinkService {
    public static final Duration AWAITED = Duration.ofMillis(250);

    private static final RecordCodec<List<String>> USERS = RecordCodec.json(List.class, String.class);
    private static final RecordCodec<List<ImportReport>> REPORTS = RecordCodec.json(List.class, ImportReport.class);
    private static final String KIND = "imports";
    private static final String AWAIT = "await";
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final Duration TICK = Duration.ofMillis(200);

    private final CompletableFuture<NodeAgent> agent;
    private final Secrets secrets;
    private final RemoteLogins logins;
    private volatile Supplier<Stream<SessionServer.Listed>> sessions = Stream::empty;

    private final ImportJobs jobs = new ImportJobs(this, TrustedClock.system().stamps(), new JobRunner("import"));

    public NodeImports(CompletableFuture<NodeAgent> agent, Secrets secrets, PasswordVerifier hashes) {
        this.agent = agent;
        this.secrets = secrets;
        this.logins = new RemoteLogins(this, hashes);
    }

    public RemoteLogins logins() {
        return logins;
    }

    /// Once the agent runs; ends with it.
    public void start(LinkServices services, Supplier<Stream<SessionServer.Listed>> mailSessions) {
        sessions = mailSessions;
        services.register(KIND, LinkServices::nodesAndOperators, this);
        services.register(TransferService.KIND, LinkServices::nodesAndFullOperators, new TransferService(agent.join()));
        services.register(
                ScriptImportService.KIND, LinkServices::nodesAndFullOperators, new ScriptImportService(agent.join()));
        services.register(
                CalendarImportService.KIND,
                LinkServices::nodesAndFullOperators,
                new CalendarImportService(agent.join()));
        Repeating.start("imports", TICK, () -> {
            if (!agent.join().closed()) {
                jobs.tick();
            }
        });
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) {
        List<String> users = USERS.decoder().apply(new String(request, UTF_8));
        if (head.fields().containsKey(AWAIT)) {
            jobs.await(users, Long.parseLong(head.field(AWAIT)), AWAITED);
        }
        List<ImportReport> reports =
                users.stream().map(user -> jobs.report(user).orElse(null)).toList();
        return REPORTS.encoder().apply(reports).getBytes(UTF_8);
    }

    /// Asks the owner of some users.
    public static ImportReport[] ask(Link owner, List<User> users, OptionalLong await) throws IOException {
        byte[] request = USERS.encoder()
                .apply(users.stream().map(User::storedAs).toList())
                .getBytes(UTF_8);
        TreeMap<String, String> fields = new TreeMap<>();
        await.ifPresent(version -> fields.put(AWAIT, Long.toString(version)));
        byte[] answer = owner.call(new Opening(KIND, fields), request, DEADLINE);
        return REPORTS.decoder().apply(new String(answer, UTF_8)).toArray(ImportReport[]::new);
    }

    @Override
    public ClusterImage image() {
        return new AgentCluster(agent).image();
    }

    @Override
    public Reply submit(Command command) throws IOException {
        Reply reply = agent.join().submit(command, DEADLINE);
        var _ = agent.join().linearizableImage(DEADLINE);
        return reply;
    }

    @Override
    public boolean coordinates() {
        return agent.join().coordinates();
    }

    @Override
    public Optional<MailStore> store(String virtualServer) {
        return agent.join().ownedStore(virtualServer);
    }

    @Override
    public boolean hasSessions(String user) {
        return sessions.get().anyMatch(session -> session.user().equals(user));
    }

    @Override
    public String seal(String secret) throws IOException {
        return secrets.seal(Keyring.Purpose.IMPORT, secret);
    }

    @Override
    public String open(String sealed) throws IOException {
        return secrets.open(Keyring.Purpose.IMPORT, sealed);
    }
}
