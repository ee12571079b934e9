package org.posthouse.directory;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.LdapSource;
import org.posthouse.cluster.directory.ProviderScopes;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Tick;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's work with the LDAP directory and the OpenID provider of one of the [ProviderScopes].
final class ScopeProviders {
    private static final Logger LOG = LoggerFactory.getLogger(ScopeProviders.class);

    /// Begins the name of the folder with a tenant's photos.
    static final String PHOTOS = "photos-";

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Two silent servers leave time for the cache within a front end's patience.
    static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration PROBE_EVERY = Duration.ofSeconds(5);
    private static final Duration KEYS_EVERY = Duration.ofMinutes(5);
    private static final int SYNCS_PER_PHOTOS = 5;

    final LdapSync sync;
    final LdapPasswords passwords;
    final LdapPhotos photos;
    final OidcTokens tokens;

    private final ProviderContext context;
    private final LocalNode node;
    private final List<Chore> chores;
    private volatile long photosRevision; // of the providers, when photos were last fetched

    /// @param otherwise verifies tokens while the scope has no provider
    ScopeProviders(ProviderContext context, PasswordVerifier hashes, TokenVerifier otherwise) {
        this.context = context;
        node = context.node();
        String folder = context.scope().equals(Tenants.HOST) ? "photos" : PHOTOS + context.scope();
        sync = new LdapSync(context, node.clock(), TIMEOUT);
        passwords = new LdapPasswords(context, hashes, node.clock(), LOGIN_TIMEOUT);
        photos = new LdapPhotos(context, node.folder().resolve(folder), TIMEOUT);
        tokens = new OidcTokens(context, otherwise, node.clock().stamps(), TIMEOUT);
        chores = List.of(
                new Chore("ldap-probe", () -> context.providers().ldap().map(_ -> PROBE_EVERY), passwords::probe),
                new Chore("ldap-sync", () -> coordinated().ldap().map(this::syncPause), () -> sync.run(Set.of())),
                new Chore("ldap-photos", this::photosPause, this::syncPhotos),
                new Chore("oidc-keys", () -> coordinated().oidc().map(_ -> KEYS_EVERY), tokens::refresh));
    }

    /// Starts what is due, each on a thread of its own, so that a silent server delays nothing else.
    void tick() {
        chores.forEach(Chore::startIfDue);
    }

    /// A group that was just granted something does not wait for the next regular sync, unless the directory is away.
    private Duration syncPause(LdapSource source) {
        DirectoryImage directory = node.image().directory();
        boolean unread = !directory.ldapGroups().keySet().containsAll(context.groups(directory));
        boolean away = context.providers().problem(Providers.Kind.LDAP_AWAY).isPresent();
        return Duration.ofSeconds(unread && !away ? 1 : source.syncSeconds());
    }

    /// Photos are fetched at once after a start, and when the directory is set or removed.
    private Optional<Duration> photosPause() {
        Providers providers = context.providers();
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

    /// Work whose pause depends on the settings.
    private final class Chore {
        private final String name;
        private final Supplier<Optional<Duration>> pause;
        private final Tick.Work work;
        private volatile long last = node.background().nanos();
        private volatile boolean running;

        /// @param pause is empty while there is nothing to do
        Chore(String name, Supplier<Optional<Duration>> pause, Tick.Work work) {
            this.name = name;
            this.pause = pause;
            this.work = work;
        }

        void startIfDue() {
            Optional<Duration> wanted = running ? Optional.empty() : pause.get();
            if (wanted.isEmpty()) {
                last = node.background().nanos();
            } else if (node.background().nanos() - last >= wanted.get().toNanos()) {
                running = true;
                node.background().startHeavy(name, this::run);
            }
        }

        private void run() {
            try {
                work.run();
            } catch (IOException e) {
                LOG.info("{}{} failed, will retry: {}", ProviderScopes.label(context.scope()), name, e.getMessage());
            } catch (RuntimeException e) {
                LOG.warn("{}{} failed, will retry", ProviderScopes.label(context.scope()), name, e);
            } finally {
                last = node.background().nanos();
                running = false;
            }
        }
    }
}
