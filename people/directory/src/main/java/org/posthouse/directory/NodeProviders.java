package org.posthouse.directory;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.RestrictedRole;
import org.posthouse.cluster.directory.Delegations;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.LdapSource;
import org.posthouse.cluster.directory.OidcProvider;
import org.posthouse.cluster.directory.Photos;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.jobs.Tick;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.LinkNotice;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's work with identity providers: logins, the coordinator's regular syncs, and operators' calls.
public final class NodeProviders implements Feature {
    /// Has a node sync with LDAP, or try settings.
    public static final LinkCall<Question, Answer> CALL = LinkCall.json("providers", Question.class, Answer.class)
            .from(LinkServices::nodesAndOperators)
            .mayRepeat()
            .within(Duration.ofMinutes(10));

    /// Shares [WrongPasswords] among the nodes.
    public static final LinkNotice<Rejected> WRONG_PASSWORD = new LinkNotice<>(
            "wrong-password",
            RequestCodec.fields(
                    one -> Map.of(
                            "fingerprint", one.fingerprint(), "term", one.term().toString()),
                    head -> new Rejected(head.field("fingerprint"), Duration.parse(head.field("term")))),
            LinkServices::nodes);

    private static final Logger LOG = LoggerFactory.getLogger(NodeProviders.class);

    /// Two silent servers leave time for the cache within a front end's patience.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PROBE_EVERY = Duration.ofSeconds(5);
    private static final Duration KEYS_EVERY = Duration.ofMinutes(5);
    private static final int SYNCS_PER_PHOTOS = 5;

    private final LocalNode node;
    private final ProviderContext context;
    private final LdapSync sync;
    private final LdapPhotos photos;
    private volatile long photosRevision = -1; // of the providers, when photos were last fetched
    private final LdapPasswords passwords;
    private final ImportedPasswords imported;
    private final OidcTokens tokens;

    /// Holds the settings to try. With neither, it asks for a sync.
    public record Question(Optional<LdapSource> ldap, Optional<OidcProvider> oidc, Set<LdapSync.Flag> flags) {}

    /// @param failure the provider's error, which travels as an answer so that no other node is asked; `""` for none
    public record Answer(Optional<LdapSync.Report> report, List<OidcProvider.Key> keys, String failure) {}

    /// A password that the directory has rejected, and for how long it is not sent again.
    public record Rejected(String fingerprint, Duration term) {}

    /// @param ownTokens verifies tokens by this node's `access.json`
    public NodeProviders(LocalNode node, Secrets secrets, PasswordVerifier hashes, TokenVerifier ownTokens) {
        this.node = node;
        var wrong = new WrongPasswords(node.clock(), (fingerprint, term) -> node.peers()
                .forEach(peer -> WRONG_PASSWORD.send(peer, new Rejected(fingerprint, term))));
        context = new ProviderContext(node, secret -> secrets.open(Keyring.Purpose.LDAP, secret), wrong);
        sync = new LdapSync(context, node.clock(), TIMEOUT);
        photos = new LdapPhotos(context, node.folder().resolve("photos"), TIMEOUT);
        passwords = new LdapPasswords(context, hashes, node.clock(), LOGIN_TIMEOUT);
        imported =
                new ImportedPasswords(hashes, () -> node.image().id(), renewal -> node.submit(renewal, LOGIN_TIMEOUT));
        tokens = new OidcTokens(context, ownTokens, node.clock().stamps(), TIMEOUT);
    }

    public ExternalPasswords passwords() {
        return (user, password) -> (user.ldap().isPresent() ? passwords : imported).verify(user, password);
    }

    public Photos photos() {
        return photos;
    }

    public TokenVerifier tokens() {
        return tokens;
    }

    @Override
    public List<Offer> calls() {
        return List.of(
                // A sync computes for seconds, and would keep a carrier thread from sessions.
                CALL.answeredBy((caller, question) -> answer(caller.remote(), question))
                        .vital(),
                WRONG_PASSWORD.takenBy((_, one) -> context.wrongPasswords().learn(one.fingerprint(), one.term())));
    }

    @Override
    public List<Tick> ticks() {
        return List.of(
                paced("ldap-probe", () -> context.providers().ldap().map(_ -> PROBE_EVERY), passwords::probe),
                paced("ldap-sync", () -> coordinated().ldap().map(this::syncPause), () -> sync.run(Set.of())),
                paced("ldap-photos", this::photosPause, this::syncPhotos),
                paced("oidc-keys", () -> coordinated().oidc().map(_ -> KEYS_EVERY), tokens::refresh));
    }

    /// A group that was just granted something does not wait for the next regular sync, unless the directory is away.
    private Duration syncPause(LdapSource source) {
        DirectoryImage directory = node.image().directory();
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

    /// Photos are fetched at once after a start, and when the directory is set or removed.
    private Optional<Duration> photosPause() {
        Providers providers = context.providers();
        if (node.image().featureLevel() < ClusterImage.ACCOUNTS_LEVEL) {
            return Optional.empty();
        }
        return providers.revision() != photosRevision
                ? Optional.of(Duration.ZERO)
                : providers.ldap().map(source -> Duration.ofSeconds((long) SYNCS_PER_PHOTOS * source.syncSeconds()));
    }

    private void syncPhotos() throws IOException {
        photosRevision = context.providers().revision();
        photos.sync();
    }

    private Providers coordinated() {
        return node.coordinates() ? context.providers() : Providers.NONE;
    }

    /// Returns a tick whose pause depends on the settings.
    ///
    /// @param pause is empty while there is nothing to do
    private Tick paced(String name, Supplier<Optional<Duration>> pause, Tick.Work work) {
        AtomicLong last = new AtomicLong(node.background().nanos());
        return new Tick(name, Duration.ofSeconds(1), () -> {
            Optional<Duration> wanted = pause.get();
            if (wanted.isPresent()
                    && node.background().nanos() - last.get() < wanted.get().toNanos()) {
                return;
            }
            try {
                if (wanted.isPresent()) {
                    work.run();
                }
            } catch (IOException e) {
                LOG.info("{} failed, will retry: {}", name, e.getMessage());
            } finally {
                last.set(node.background().nanos());
            }
        });
    }

    private Answer answer(Link from, Question question) throws IOException {
        // This node may not have heard yet that the operator was evicted.
        Optional<String> refusal = node.newestImage(TIMEOUT)
                .certificates()
                .refusal(from.peer(), from.certificate().fingerprint());
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        try {
            return askProvider(from.peer(), question);
        } catch (IOException e) {
            return new Answer(Optional.empty(), List.of(), e.getMessage());
        }
    }

    private Answer askProvider(String peer, Question question) throws IOException {
        if (question.ldap().isEmpty() && question.oidc().isEmpty()) {
            return new Answer(Optional.of(sync.run(question.flags())), List.of(), "");
        }
        if (!LinkServices.nodesAndFullOperators(peer)) { // Whoever names the server gets the bind password.
            throw new IOException("a restricted operator may not " + RestrictedRole.PROVIDERS);
        }
        return question.ldap().isPresent()
                ? new Answer(Optional.of(sync.preview(question.ldap().get(), question.flags())), List.of(), "")
                : new Answer(Optional.empty(), OidcKeys.fetch(question.oidc().orElseThrow(), TIMEOUT), "");
    }
}
