package org.posthouse.jmap.web;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.Directory;
import org.posthouse.directory.LoginGuard;
import org.posthouse.directory.PasswordVerifier;
import org.posthouse.directory.StoredPassword;
import org.posthouse.feature.LocalNode;
import org.posthouse.http.Administration;
import org.posthouse.http.Sealing;
import org.posthouse.http.WebAccess;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.login.LoginThrottle;
import org.posthouse.login.ScramSalt;
import org.posthouse.mailstore.MailStore;
import org.posthouse.session.Login;
import org.posthouse.wire.TrustedClock;

/// The cluster group of a [WebFixture]: an image with the real decisions, the directory on it, and who is signed in.
public final class FixtureCluster implements LocalNode, Sealing {
    public static final String SERVER = "vs1";
    public static final String DOMAIN = "example.org";

    /// The password of all users.
    public static final String PASSWORD = "secret";

    /// This prefix and a user's address make a bearer token.
    public static final String TOKEN_OF = "token-of-";

    static final LoginThrottle.Limits LIMITS =
            new LoginThrottle.Limits(3, 100, 100, Duration.ofMinutes(10), Duration.ZERO, Duration.ZERO, 100);

    private static final String HASH = StoredPassword.of(PASSWORD, new byte[16], new ScramSalt("c2FsdHNhbHQ=", 1000))
            .text();

    public final WebAccess access;
    public final Directory directory;
    final LoginGuard guard;
    private volatile ClusterImage image = ClusterImage.EMPTY;

    public FixtureCluster() {
        var storage = List.of(new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of()));
        run(new Command.CreateCluster(new FirstPlan(
                        "id",
                        "test",
                        List.of(new FirstPlan.PlannedNode("n1", "127.0.0.1", 1, 2, "")),
                        List.of(new FirstPlan.PlannedServer(SERVER, storage)),
                        List.of(DOMAIN))
                .image(0)));
        directory = new Directory(
                () -> image.directory(),
                () -> image.directory(),
                new PasswordVerifier(System::nanoTime, new SecureRandom()),
                () -> "id",
                token -> Optional.of(token)
                        .filter(given -> given.startsWith(TOKEN_OF))
                        .map(given -> given.substring(TOKEN_OF.length())));
        guard = new LoginGuard(directory.withAppPasswords(() -> image.registry()), LIMITS, System::nanoTime, _ -> {});
        access = new WebAccess(this, directory, this, new NoRoles(), LIMITS, InstantSource.system(), System::nanoTime);
    }

    /// Nobody has a role, and nothing is audited.
    private final class NoRoles implements Administration {
        @Override
        public boolean hasRole(ClusterImage image, User user) {
            return false;
        }

        @Override
        public boolean hasRoleNow(ClusterImage image, User user) {
            return false;
        }

        @Override
        public boolean viewsCluster(ClusterImage image, User user) {
            return false;
        }

        @Override
        public void record(String who, InetAddress client, String what) {}

        @Override
        public void submit(String who, InetAddress client, String what, Command... commands) {
            List.of(commands).forEach(FixtureCluster.this::run);
        }
    }

    /// @return the address
    public String addUser(String localPart) {
        String address = localPart + "@" + DOMAIN;
        run(new Command.AddUser(address, HASH, Optional.empty(), 0));
        return address;
    }

    public User user(String address) {
        return image.directory().users().get(address);
    }

    /// Has a command decided that must be accepted.
    public void run(Command command) {
        Reply reply = submit(command, Duration.ZERO);
        if (!reply.accepted()) {
            throw new IllegalStateException(reply.message());
        }
    }

    /// Returns a login that decides as a node does.
    Login login(MailStore store) {
        return new Login() {
            @Override
            public Outcome logIn(Attempt attempt) {
                try {
                    return guard.logIn(attempt.credentials().from(attempt.remote()))
                                    instanceof Directory.LogIn.Accepted accepted
                            ? goOn(accepted.user().address())
                            : new Refused();
                } catch (IOException e) {
                    return new Unavailable(e.getMessage());
                }
            }

            @Override
            public Outcome goOn(String address) {
                return new Serve(address, store.of(address), "", user(address).generation());
            }

            @Override
            public boolean signedOut(String address, long generation) {
                User known = user(address);
                return known == null || !known.enabled() || known.generation() > generation;
            }
        };
    }

    @Override
    public synchronized Reply submit(Command command, Duration within) {
        long now = System.currentTimeMillis();
        Decision decision = Coordinator.decide(image, command, now);
        image = image.apply(new Change(image.version(), now, decision.events())).image();
        return decision.reply();
    }

    @Override
    public String name() {
        return "n1";
    }

    @Override
    public ClusterImage image() {
        return image;
    }

    @Override
    public ClusterImage newestImage(Duration within) {
        return image;
    }

    @Override
    public Path folder() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void onImage(Consumer<ClusterImage> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean coordinates() {
        return true;
    }

    @Override
    public boolean stopped() {
        return false;
    }

    @Override
    public Optional<MailStore> store(String virtualServer) {
        return Optional.empty();
    }

    @Override
    public Calls calls() {
        throw new UnsupportedOperationException();
    }

    @Override
    public TrustedClock clock() {
        return TrustedClock.system();
    }

    @Override
    public RandomGenerator random() {
        return new SecureRandom();
    }

    @Override
    public Background background() {
        return Background.system();
    }

    @Override
    public List<Link> peers() {
        return List.of();
    }

    @Override
    public String seal(Kind kind, String secret) {
        return new StringBuilder(secret).reverse().toString();
    }

    @Override
    public String open(Kind kind, String sealed) {
        return seal(kind, sealed);
    }
}
