package org.posthouse.admin;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.posthouse.admin.QuorumReader.Read;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.Directory;
import org.posthouse.directory.LoginGuard;
import org.posthouse.directory.RandomSecrets;
import org.posthouse.link.LinkServices;
import org.posthouse.login.AccessLog;
import org.posthouse.login.LoginThrottle;

/// Who may do what, as one node sees it: turns cookies and tokens into [Caller]s. Each request is judged by the
/// newest image, so a revocation counts at once on every node.
public final class Access {
    private static final String KEYS = "web-keys";
    private static final String SIGNING = "signing";

    final ClusterView cluster;
    final QuorumReader reader;
    final SignInMemory memory;
    final WebSessions sessions;
    final SecondFactors factors;

    volatile Consumer<String> signedIn = _ -> {};
    private final Sealing sealing;
    private final Audit audit;
    private final InstantSource clock;
    private final SignIn signIn;
    private final WebmailSignIn webmail;

    /// @param directory one that knows no app passwords
    /// @param nanos a monotonic clock
    public Access(
            ClusterView cluster,
            Directory directory,
            Sealing sealing,
            Audit audit,
            LoginThrottle.Limits limits,
            InstantSource clock,
            LongSupplier nanos) {
        this.cluster = cluster;
        this.sealing = sealing;
        this.audit = audit;
        this.clock = clock;
        reader = new QuorumReader(cluster);
        memory = new SignInMemory(cluster, limits, clock, nanos);
        sessions = new WebSessions(cluster, memory, clock);
        factors = new SecondFactors(sealing);
        signIn = new SignIn(this, new LoginGuard(directory, limits, nanos, _ -> {}), nanos);
        webmail = new WebmailSignIn(this, directory, new OpenIdFlow(sealing, clock));
    }

    /// Offers what other nodes need.
    public void register(LinkServices services) {
        services.register(SignInMemory.KIND, LinkServices::nodes, memory);
    }

    /// Sets who is told the name of each user or operator who signs in. The listener must return at once.
    public void onSignIn(Consumer<String> listener) {
        signedIn = listener;
    }

    public SignIn signIn() {
        return signIn;
    }

    public WebmailSignIn webmail() {
        return webmail;
    }

    /// A key that all nodes share and no user knows, for addresses that the server hands out. The first call in a
    /// cluster draws it, and needs a quorum.
    public byte[] signingKey() throws IOException {
        if (cluster.image().registry().get(KEYS, SIGNING).isEmpty()) {
            Write first = new Write(
                    KEYS, SIGNING, "{}", sealing.seal(Sealing.Kind.SESSION, RandomSecrets.token()), Optional.of(0L));
            Reply _ = cluster.submit(UpdateRegistry.of("", first)); // refused if another node was quicker
        }
        String sealed = cluster.image()
                .registry()
                .get(KEYS, SIGNING)
                .orElseThrow(Access::noQuorum)
                .secret();
        return sealing.open(Sealing.Kind.SESSION, sealed).getBytes(StandardCharsets.US_ASCII);
    }

    public SharedKeyPair keyPair(String name) {
        return new SharedKeyPair(cluster, sealing, name);
    }

    public Audit audit() {
        return audit;
    }

    /// Milliseconds since 1970.
    public long now() {
        return clock.millis();
    }

    /// Whose session a cookie is; empty if it is none, or over.
    public Optional<SignedIn> session(String secret, InetAddress client) {
        Read read = reader.read();
        return sessions.find(read.image(), secret, WebSession.Stage.SIGNED_IN)
                .map(session -> judge(read, session, client));
    }

    private SignedIn judge(Read read, WebSession session, InetAddress client) {
        ClusterImage image = read.image();
        Optional<User> user = session.user(image);
        Grant grant = user.map(known -> Roles.of(image, known, now())).orElse(Grant.ALL);
        String remark = user.isEmpty() || grant.equals(Grant.NONE) ? "" : obstacle(image, user.get(), client);
        if (!remark.isEmpty()) {
            grant = Grant.NONE;
        }
        if (!user.map(known -> Roles.confirmed(image, known)).orElse(Grant.ALL).equals(Grant.NONE)
                && !Unconfirmed.list(image, now()).isEmpty()) {
            remark = (remark + " A change of roles or rules undoes itself in a few minutes unless it is confirmed.")
                    .strip();
        }
        boolean lookOnly = !read.quorum() || sessions.inMemory(session);
        if (lookOnly) {
            grant = lookOnly(grant);
            remark = read.quorum()
                    ? "You signed in while the cluster had no quorum. Sign in again to change something."
                    : "The cluster has no quorum. You can look, but not change anything.";
        }
        return new SignedIn(caller(session.name(), grant, client), user, session, lookOnly, remark);
    }

    private String obstacle(ClusterImage image, User user, InetAddress client) {
        AccessRules rules = AccessRules.of(image, now());
        if (!rules.allow(client)) {
            return "Your role does not count from " + client.getHostAddress()
                    + ", which is outside the allowed networks.";
        }
        return rules.secondFactorRequired() && !SecondFactors.has(image, user)
                ? "Set up a second factor to use your role."
                : "";
    }

    /// Whose a bearer token is; empty if it is none, or over.
    ///
    /// @throws Problem if it may not be used from there, or now
    public Optional<Caller> bearer(String secret, InetAddress client) {
        Read read = reader.read();
        Optional<BearerTokens.Token> token = BearerTokens.valid(read.image(), secret, now());
        if (token.isEmpty()) {
            AccessLog.webLogin(AccessLog.Result.FAILED, client, "bearer", "");
        } else if (!AccessRules.of(read.image(), now()).allow(client)) {
            throw new Problem(403, client.getHostAddress() + " is outside the allowed networks");
        }
        return token.map(valid -> caller(
                BearerTokens.CALLER + valid.name(), read.quorum() ? valid.scope() : lookOnly(valid.scope()), client));
    }

    private static Grant lookOnly(Grant grant) {
        return switch (grant.role()) {
            case CLUSTER -> new Grant(Role.READ_ONLY, List.of());
            case READ_ONLY, METRICS -> grant;
            case DOMAIN, HELP_DESK, COMPLIANCE, SELF, USER -> throw noQuorum();
        };
    }

    private static Caller caller(String name, Grant grant, InetAddress client) {
        return new Caller(name, grant.role(), grant.domains(), client.getHostAddress());
    }

    static Problem noQuorum() {
        return new Problem(503, "the cluster has no quorum; try again later");
    }

    /// Removes expired sessions and unconfirmed changes from the registry. Nothing depends on when it runs.
    public void sweep(boolean coordinator) throws IOException {
        sessions.sweep(coordinator);
        ClusterImage image = cluster.image();
        for (Unconfirmed change : Unconfirmed.TABLE.all(image).toList()) {
            if (coordinator && !change.counts(now())) {
                String text = "not confirmed, so undone: " + change.text();
                var command = UpdateRegistry.of(
                        text, Unconfirmed.TABLE.remove(change.key()).ifUnchanged(image.registry()));
                Reply _ = audit.submit(
                        AuditEntry.begin("node:" + cluster.node(), "", "cluster", text),
                        image,
                        command,
                        () -> cluster.submit(command));
            }
        }
    }
}
