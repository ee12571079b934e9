package org.posthouse.imap;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// A node that has only a clock, threads and randomness.
final class BareImapNode implements LocalNode {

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
        return ClusterImage.EMPTY;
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
