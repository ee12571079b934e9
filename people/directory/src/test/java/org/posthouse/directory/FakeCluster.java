package org.posthouse.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.mailstore.MailStore;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.TrustedClock;

/// An image with the real decisions, and a clock.
final class FakeCluster implements LocalNode, InstantSource {
    Instant now = Instant.parse("2026-06-01T12:00:00Z");
    private ClusterImage image = ClusterImage.EMPTY;

    final WrongPasswords otherNode = new WrongPasswords(this, (_, _) -> {});
    WrongPasswords wrong = new WrongPasswords(this, otherNode::learn);

    FakeCluster() throws IOException {
        var storage = List.of(new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of()));
        var nodes = IntStream.of(1, 2, 3)
                .mapToObj(n -> new FirstPlan.PlannedNode("n" + n, "127.0.0.1" + n, 1, 2, ""))
                .toList();
        var servers = List.of(new FirstPlan.PlannedServer("vs1", storage), new FirstPlan.PlannedServer("vs2", storage));
        run(new Command.CreateCluster(
                new FirstPlan("id", "test", nodes, servers, List.of("example.org", "bücher.example")).image(0)));
    }

    void run(Command command) throws IOException {
        Reply reply = submit(command, Duration.ZERO);
        if (!reply.accepted()) {
            throw new IOException(reply.message());
        }
    }

    void featureLevel(int level) {
        image = image.apply(new Change(image.version(), millis(), List.of(new Event.FeatureLevelRaised(level))))
                .image();
    }

    /// As a node checks logins. A token is its user's address.
    Directory directory() {
        var hashes = new PasswordVerifier(System::nanoTime, new SecureRandom());
        return new Directory(
                        () -> image.directory(),
                        () -> image.directory(),
                        hashes,
                        () -> "id",
                        Optional::of,
                        new LdapPasswords(context(), hashes, this, Wait.PATIENCE),
                        Redirects.NONE)
                .withAppPasswords(() -> image.registry());
    }

    /// Secrets are stored in the clear here.
    ProviderContext context() {
        return new ProviderContext(this, secret -> secret, wrong);
    }

    Providers providers() {
        return image.directory().providers();
    }

    @Override
    public String name() {
        return "n1";
    }

    @Override
    public Path folder() {
        throw new UnsupportedOperationException();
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
    public void onImage(Consumer<ClusterImage> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Reply submit(Command command, Duration within) {
        Decision decision = Coordinator.decide(image, command, millis());
        if (decision.reply().accepted()) {
            image = image.apply(new Change(image.version(), millis(), decision.events()))
                    .image();
        }
        return decision.reply();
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
    public List<Link> peers() {
        return List.of();
    }

    @Override
    public TrustedClock clock() {
        throw new UnsupportedOperationException();
    }

    @Override
    public RandomGenerator random() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Background background() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Instant instant() {
        return now;
    }
}
