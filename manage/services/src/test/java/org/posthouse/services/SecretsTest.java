package org.posthouse.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.MailFlowCommand;
import org.posthouse.cluster.coordinator.Coordinator;
import org.posthouse.cluster.flow.DomainKeys;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.PeerCertificate;
import org.posthouse.mailauth.DkimKey;
import org.posthouse.services.Keyring.Purpose;
import org.posthouse.services.flow.DkimKeys;
import org.posthouse.services.flow.SigningKeys;
import org.posthouse.services.machine.StandardServer;

/// Secrets and signing keys on three nodes that share an image and call each other directly.
public class SecretsTest {
    private static final String DOMAIN = "example.org";

    @TempDir
    private Path folder;

    private final Map<String, Secrets> running = new TreeMap<>();
    private ClusterImage image = planned();

    public static ClusterImage planned() {
        List<FirstPlan.PlannedNode> nodes = Stream.of(1, 2, 3)
                .map(n -> new FirstPlan.PlannedNode("n" + n, "127.0.0." + n, 800, 801, ""))
                .toList();
        var server = StandardServer.planned("vs1", DOMAIN, Optional.empty(), new TreeMap<>(), new TreeMap<>());
        return new FirstPlan("1", "test", nodes, List.of(server), List.of(DOMAIN)).image(0);
    }

    /// @param peer as whom the service sees its caller
    private record Direct(String peer, LinkService service) implements Link {
        @Override
        public byte[] call(Opening head, byte[] request, Duration deadline, Consumer<LinkStream> underWay)
                throws IOException {
            if (!head.kind().equals(Secrets.KIND)) {
                throw new IOException("nothing of that kind here");
            }
            return service.call(this, head, request);
        }

        @Override
        public PeerCertificate certificate() {
            throw new UnsupportedOperationException();
        }

        @Override
        public LinkStream open(Opening opening) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean notice(Opening head, byte[] message) {
            return false;
        }

        @Override
        public boolean up() {
            return true;
        }

        @Override
        public void close() {}
    }

    private Secrets.Cluster cluster(String node) {
        return new Secrets.Cluster() {
            @Override
            public ClusterImage image() {
                return image;
            }

            @Override
            public List<Link> links() {
                return running.keySet().stream()
                        .filter(other -> !other.equals(node))
                        .<Link>map(other -> new Direct("node:" + node, running.get(other)))
                        .toList();
            }

            @Override
            public ClusterImage after(Command command) {
                image = image.apply(new Change(
                                image.version(),
                                0,
                                Coordinator.decide(image, command, 0).events()))
                        .image();
                return image;
            }
        };
    }

    private Secrets start(String node) throws IOException {
        running.put(node, new Secrets(folder.resolve(node), cluster(node)));
        return running.get(node);
    }

    private Path file(String node) {
        return folder.resolve(node).resolve(Keyring.FILE);
    }

    @Test
    void nothingIsEncryptedBeforeAMajorityHasTheKey() throws IOException {
        Secrets first = start("n1");
        assertThatThrownBy(() -> first.seal(Purpose.PASSWORD, "sesame")).hasMessageContaining("only 1 of 3");
        start("n2");
        String sealed = first.seal(Purpose.PASSWORD, "sésame");
        running.clear();
        assertThat(start("n2").open(Purpose.PASSWORD, sealed)).isEqualTo("sésame");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("n2"))))
                .isEqualTo("rw-------");
        assertThatThrownBy(() -> first.open(Purpose.DKIM, sealed)).hasMessageContaining("another purpose");
    }

    @Test
    void aNodeThatJoinedFetchesTheKeyAndCanGoOnAlone() throws IOException {
        start("n2");
        byte[] key = start("n1").srsKey();
        start("n3").catchUp();
        running.clear();
        assertThat(start("n3").srsKey()).hasSize(32).isEqualTo(key);
    }

    @Test
    void theSecretOfSrsIsReplacedOnlyWhenNoNodeCanHaveIt() throws IOException {
        start("n2");
        byte[] key = start("n1").srsKey();
        Files.writeString(file("n1"), "damaged");
        assertThat(start("n1").srsKey()).isEqualTo(key);
        Files.delete(file("n1"));
        Files.delete(file("n2"));
        start("n2");
        assertThatThrownBy(start("n1")::srsKey).hasMessageContaining("no other node provides it");
        assertThat(start("n3").srsKey()).isNotEqualTo(key).isEqualTo(start("n1").srsKey());
    }

    @Test
    void anOperatorGetsNoKey() throws IOException {
        Link operator = new Direct("operator:admin", start("n1"));
        Opening keys = new Opening(Secrets.KIND, new TreeMap<>(Map.of("do", "keys")));
        assertThatThrownBy(() -> operator.call(keys, new byte[0], Duration.ZERO))
                .hasMessage("only nodes may request keys");
    }

    private List<DkimKey> signing(String node, String domain) throws IOException {
        return new SigningKeys(cluster(node), start(node), new DkimKeys(folder.resolve("dkim"))).of(domain);
    }

    @Test
    void aDomainGetsKeysWithItsFirstMessageAndAFileSignsUntilItIsRetired() throws IOException {
        start("n2");
        List<DkimKey> made = signing("n1", DOMAIN);
        assertThat(made).map(key -> DkimKey.isRsa(key.published())).containsExactly(true, false);
        assertThat(signing("n3", DOMAIN)).isEqualTo(made);
        assertThat(signing("n3", "far.example")).isEmpty();
        assertThat(image.toString()).doesNotContain(made.getLast().encoded());

        Files.writeString(
                Files.createDirectories(folder.resolve("dkim/" + DOMAIN)).resolve("old"),
                made.getFirst().encoded());
        assertThat(signing("n1", DOMAIN))
                .map(DkimKey::selector)
                .containsExactly("old", made.getLast().selector());
        DomainKeys keys = image.mailFlow().keys(DOMAIN);
        cluster("n1").after(new MailFlowCommand.SetDomainKeys(DOMAIN, DomainKeys.NONE, DomainKeys.NONE));
        assertThat(image.mailFlow().keys(DOMAIN))
                .as("who has not seen the keys cannot replace them")
                .isEqualTo(keys);
        cluster("n1")
                .after(new MailFlowCommand.SetDomainKeys(DOMAIN, keys, keys.signingWith(List.of(), List.of("old"))));
        assertThat(signing("n1", DOMAIN)).isEmpty();
    }
}
