package org.posthouse.delivery.rules;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.posthouse.calls.CallRoutes;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// A node that owns vs1 and vs2, and answers its own calls about scripts.
final class ScriptNode implements LocalNode, CallRoutes {
    private final LinkServices services = new LinkServices();
    private volatile ClusterImage image;
    private final Function<String, MailStore> stores;

    ScriptNode(Function<String, MailStore> stores) {
        this.stores = stores;
        var storage = List.of(new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of()));
        image = new FirstPlan(
                        "id",
                        "test",
                        List.of(new FirstPlan.PlannedNode("n1", "127.0.0.1", 1, 2, "")),
                        List.of(
                                new FirstPlan.PlannedServer("vs1", storage),
                                new FirstPlan.PlannedServer("vs2", storage)),
                        List.of("example.org"))
                .image(0);
        List.of("vs1", "vs2").forEach(server -> apply(new Event.OpenRecorded(server, "n1", new OpenEpoch(1, 1), 0)));
        new ScriptCalls(this).calls().forEach(offer -> offer.register(services));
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
        return Optional.of(stores.apply(virtualServer));
    }

    @Override
    public Calls calls() {
        return new Calls(this, background());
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

    @Override
    public Optional<Link> link(String node) {
        return Optional.empty();
    }

    @Override
    public List<Link> nodes() {
        return List.of();
    }

    @Override
    public Optional<Self> self() {
        return Optional.of(new Self(name(), services));
    }
}
