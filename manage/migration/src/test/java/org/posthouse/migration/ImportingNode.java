package org.posthouse.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// A cluster of one node and the virtual server vs1, with the real decisions.
final class ImportingNode implements LocalNode {
    private volatile ClusterImage image;
    private final Function<String, MailStore> stores;

    ImportingNode(Function<String, MailStore> stores) {
        this.stores = stores;
        var storage = List.of(new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of()));
        image = new FirstPlan(
                        "id",
                        "test",
                        List.of(new FirstPlan.PlannedNode("n1", "127.0.0.1", 1, 2, "")),
                        List.of(new FirstPlan.PlannedServer("vs1", storage)),
                        List.of("example.org"))
                .image(0);
    }

    void apply(Event... events) {
        image = image.apply(new Change(image.version(), 0, List.of(events))).image();
    }

    void place(String address, String server) {
        apply(new Event.UserPut(new DirectoryImage.User(address, "", server, true, 0)));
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
        return image();
    }

    @Override
    public void onImage(Consumer<ClusterImage> listener) {}

    @Override
    public Reply submit(Command command, Duration within) {
        Decision decision = Coordinator.decide(image, command, 0);
        assertThat(decision.reply().accepted()).as(decision.reply().message()).isTrue();
        apply(decision.events().toArray(Event[]::new));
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
        return Optional.ofNullable(stores.apply(virtualServer));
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
        return TrustedClock.system();
    }

    @Override
    public RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    @Override
    public Background background() {
        return Background.system();
    }
}
