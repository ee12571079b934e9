package org.posthouse.transport.signing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.calls.Calls;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.MailFlowCommand;
import org.posthouse.cluster.change.Reply;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.cluster.flow.DomainKeys;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.mailauth.DkimKey;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// Signing keys on a node that is a cluster by itself. Each use of the keys is a fresh start of the node.
class SigningKeysTest {
    private static final String DOMAIN = "example.org";

    @TempDir
    private Path folder;

    private final OnlyNode node = new OnlyNode();
    private ClusterImage image = planned(1);

    private static ClusterImage planned(int count) {
        List<FirstPlan.PlannedNode> nodes = Stream.of(1, 2, 3)
                .limit(count)
                .map(n -> new FirstPlan.PlannedNode("n" + n, "127.0.0." + n, 800, 801, ""))
                .toList();
        var server = new FirstPlan.PlannedServer(
                "vs1", List.of(new FirstPlan.PlannedResource("storage", "storage-group", new TreeMap<>(), List.of())));
        return new FirstPlan("1", "test", nodes, List.of(server), List.of(DOMAIN)).image(0);
    }

    private final class OnlyNode implements LocalNode {
        @Override
        public String name() {
            return "n1";
        }

        @Override
        public Path folder() {
            return folder;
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
            var decision = Coordinator.decide(image, command, 0);
            image = image.apply(new Change(image.version(), 0, decision.events()))
                    .image();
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
    }

    private List<DkimKey> signing(String domain) throws IOException {
        return new SigningKeys(node, new Secrets(node), new DkimKeys(folder.resolve("dkim"), node::peers)).of(domain);
    }

    @Test
    void aDomainGetsKeysWithItsFirstMessageAndAFileSignsUntilItIsRetired() throws IOException {
        List<DkimKey> made = signing(DOMAIN);
        assertThat(made).map(key -> DkimKey.isRsa(key.published())).containsExactly(true, false);
        assertThat(signing(DOMAIN)).isEqualTo(made);
        assertThat(signing("far.example")).isEmpty();
        assertThat(image.toString()).doesNotContain(made.getLast().encoded());

        Files.writeString(
                Files.createDirectories(folder.resolve("dkim/" + DOMAIN)).resolve("old"),
                made.getFirst().encoded());
        assertThat(signing(DOMAIN))
                .map(DkimKey::selector)
                .containsExactly("old", made.getLast().selector());
        DomainKeys keys = image.mailFlow().keys(DOMAIN);
        node.submit(new MailFlowCommand.SetDomainKeys(DOMAIN, DomainKeys.NONE, DomainKeys.NONE), Duration.ZERO);
        assertThat(image.mailFlow().keys(DOMAIN))
                .as("who has not seen the keys cannot replace them")
                .isEqualTo(keys);
        node.submit(
                new MailFlowCommand.SetDomainKeys(DOMAIN, keys, keys.signingWith(List.of(), List.of("old"))),
                Duration.ZERO);
        assertThat(signing(DOMAIN)).isEmpty();
    }
}
