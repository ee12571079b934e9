package org.posthouse.services;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.ProviderCommand;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.change.RestrictedRole;
import org.posthouse.cluster.directory.Delegations;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.LdapSource;
import org.posthouse.cluster.directory.OidcProvider;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.directory.ExternalPasswords;
import org.posthouse.directory.ImportedPasswords;
import org.posthouse.directory.LdapPasswords;
import org.posthouse.directory.LdapSync;
import org.posthouse.directory.OidcKeys;
import org.posthouse.directory.OidcTokens;
import org.posthouse.directory.PasswordVerifier;
import org.posthouse.directory.ProviderCluster;
import org.posthouse.directory.TokenVerifier;
import org.posthouse.directory.WrongPasswords;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's dealings with the identity providers: log-ins, the coordinator's regular syncs, and operators' calls.
public final class NodeProviders implements ProviderCluster, LinkService {
    public static final String KIND = "providers";

    /// Kind of the notice by which nodes share [WrongPasswords].
    public static final String WRONG_PASSWORD = "wrong-password";

    private static final Logger LOG = LoggerFactory.getLogger(NodeProviders.class);
    public static final JsonMapper JSON =
            JsonMapper.builder().addModule(new Jdk8Module()).build();

    /// Two silent servers leave time for the cache within a front end's patience.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PROBE_EVERY = Duration.ofSeconds(5);
    private static final Duration KEYS_EVERY = Duration.ofMinutes(5);

    private final CompletableFuture<NodeAgent> agent;
    private final Secrets secrets;
    private final LdapSync sync;
    private final LdapPasswords passwords;
    private final ImportedPasswords imported;
    private final OidcTokens tokens;
    private final WrongPasswords wrong = new WrongPasswords(TrustedClock.system(), this::tellWrong);

    /// Settings to try, or with neither a sync.
    public record Question(Optional<LdapSource> ldap, Optional<OidcProvider> oidc, Set<LdapSync.Flag> flags) {}

    /// @param failure the provider's, so that no other node is asked; `""` for none
    public record Answer(Optional<LdapSync.Report> report, List<OidcProvider.Key> keys, String failure) {}

    /// @param ownTokens by this node's `access.json`
    public NodeProviders(
            CompletableFuture<NodeAgent> agent, Secrets secrets, PasswordVerifier hashes, TokenVerifier ownTokens) {
        this.agent = agent;
        this.secrets = secrets;
        sync = new LdapSync(this, TrustedClock.system(), TIMEOUT);
        passwords = new LdapPasswords(this, hashes, TrustedClock.system(), LOGIN_TIMEOUT);
        imported = new ImportedPasswords(
                hashes, () -> image().id(), renewal -> agent.join().submit(renewal, LOGIN_TIMEOUT));
        tokens = new OidcTokens(this, ownTokens, TrustedClock.system().stamps(), TIMEOUT);
    }

    public ExternalPasswords passwords() {
        return (user, password) -> (user.ldap().isPresent() ? passwords : imported).verify(user, password);
    }

    public TokenVerifier tokens() {
        return tokens;
    }

    /// Once the agent runs; ends with it.
    public void start(LinkServices services) {
        services.registerVital(KIND, LinkServices::nodesAndOperators, this); // on a platform thread, as in repeat
        services.register(WRONG_PASSWORD, LinkServices::nodes, new LinkService() {
            @Override
            public void notice(Link from, Opening head, byte[] message) {
                wrong.learn(head.field("fingerprint"), Duration.parse(head.field("term")));
            }
        });
        repeat("ldap-probe", () -> providers().ldap().map(_ -> PROBE_EVERY), passwords::probe);
        repeat("ldap-sync", () -> coordinated().ldap().map(this::syncPause), () -> sync.run(Set.of()));
        repeat("oidc-keys", () -> coordinated().oidc().map(_ -> KEYS_EVERY), tokens::refresh);
    }

    /// A group that was just granted something does not wait for the next regular sync, unless the directory is away.
    private Duration syncPause(LdapSource source) {
        DirectoryImage directory = image().directory();
        boolean unread = !directory.ldapGroups().keySet().containsAll(Delegations.ldapGroups(directory));
        return Duration.ofSeconds(
                unread
                                && directory
                                        .providers()
                                        .problem(Providers.Kind.LDAP_AWAY)
                                        .isEmpty()
                        ? 1
                        : source.syncSeconds());
    }

    private void tellWrong(String fingerprint, Duration term) {
        var fields = new TreeMap<>(Map.of("fingerprint", fingerprint, "term", term.toString()));
        agent.join().tellNodes(new Opening(WRONG_PASSWORD, fields));
    }

    @Override
    public WrongPasswords wrongPasswords() {
        return wrong;
    }

    private Providers coordinated() {
        return agent.join().coordinates() ? providers() : Providers.NONE;
    }

    /// On a platform thread: a sync computes for seconds, and would keep a carrier from sessions.
    ///
    /// @param pause before each run; empty while there is nothing to do
    private void repeat(String name, Supplier<Optional<Duration>> pause, Repeating.Job job) {
        Thread.ofPlatform().daemon().name(name).start(() -> {
            long last = System.nanoTime();
            while (!agent.join().closed()) {
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                Optional<Duration> wanted = pause.get();
                if (wanted.isEmpty() || System.nanoTime() - last >= wanted.get().toNanos()) {
                    wanted.ifPresent(_ -> run(name, job));
                    last = System.nanoTime();
                }
            }
        });
    }

    private static void run(String name, Repeating.Job job) {
        try {
            job.run();
        } catch (IOException e) {
            LOG.info("{} failed, will retry: {}", name, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("{} failed with an internal error, will retry.", name, e);
        }
    }

    @Override
    public ClusterImage image() {
        return new AgentCluster(agent).image();
    }

    @Override
    public void submit(ProviderCommand command, Duration deadline) throws IOException {
        Reply reply = agent.join().submit(command, deadline);
        if (!reply.accepted()) {
            throw new IOException(reply.message());
        }
        var _ = agent.join().linearizableImage(deadline);
    }

    @Override
    public String open(String sealed) throws IOException {
        return secrets.open(Keyring.Purpose.LDAP, sealed);
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        Question question = JSON.readValue(request, Question.class);
        // This node may not have heard yet that the operator was evicted.
        Optional<String> refusal = agent.join()
                .linearizableImage(TIMEOUT)
                .certificates()
                .refusal(from.peer(), from.certificate().fingerprint());
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        try {
            return JSON.writeValueAsBytes(answer(from.peer(), question));
        } catch (IOException e) {
            return JSON.writeValueAsBytes(new Answer(Optional.empty(), List.of(), e.getMessage()));
        }
    }

    private Answer answer(String peer, Question question) throws IOException {
        if (question.ldap().isEmpty() && question.oidc().isEmpty()) {
            return new Answer(Optional.of(sync.run(question.flags())), List.of(), "");
        }
        if (!LinkServices.nodesAndFullOperators(peer)) { // who names the server gets the bind password
            throw new IOException("a restricted operator may not " + RestrictedRole.PROVIDERS);
        }
        return question.ldap().isPresent()
                ? new Answer(Optional.of(sync.preview(question.ldap().get(), question.flags())), List.of(), "")
                : new Answer(Optional.empty(), OidcKeys.fetch(question.oidc().orElseThrow(), TIMEOUT), "");
    }
}
