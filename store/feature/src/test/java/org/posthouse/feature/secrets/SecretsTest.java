package org.posthouse.feature.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.feature.DirectNodes;
import org.posthouse.feature.secrets.Keyring.Purpose;
import org.posthouse.link.Link;
import org.posthouse.link.Opening;

/// Secrets on three nodes that share an image and call each other directly.
class SecretsTest {
    @TempDir
    private Path folder;

    private DirectNodes nodes;

    @BeforeEach
    void plan() {
        nodes = DirectNodes.planned(3, 0).foldersIn(folder);
    }

    private Secrets start(String node) throws IOException {
        return nodes.serve(node, new Secrets(nodes.node(node)));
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
        nodes.stopAll();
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
        nodes.stopAll();
        assertThat(start("n3").srsKey()).hasSize(32).isEqualTo(key);
    }

    @Test
    void theSecretOfSrsIsReplacedOnlyWhenNoNodeCanHaveIt() throws IOException {
        start("n2");
        byte[] key = start("n1").srsKey();
        Files.writeString(file("n1"), "damaged");
        assertThat(start("n1").srsKey()).isEqualTo(key);
        Keyring.guarded(file("n1")).delete();
        Keyring.guarded(file("n2")).delete();
        start("n2");
        assertThatThrownBy(start("n1")::srsKey).hasMessageContaining("no other node provides it");
        assertThat(start("n3").srsKey()).isNotEqualTo(key).isEqualTo(start("n1").srsKey());
    }

    @Test
    void anOperatorGetsNoKey() throws IOException {
        start("n1");
        Link operator = nodes.link("operator:admin", "n1");
        Opening keys = new Opening(Secrets.CALL.name(), new TreeMap<>(Map.of("do", "keys")));
        assertThatThrownBy(() -> operator.call(keys, new byte[0], Duration.ZERO))
                .hasMessage("only nodes may request keys");
    }

    @Test
    void requestsTravelAsReleased() throws IOException {
        var seal = Secrets.CALL.request().encode(Secrets.Request.seal(Purpose.DKIM, "é"));
        assertThat(Secrets.CALL.name()).isEqualTo("secrets");
        assertThat(seal.fields()).isEqualTo(Map.of("do", "seal", "purpose", "DKIM"));
        assertThat(seal.body()).containsExactly(0xc3, 0xa9);
        var keys = Secrets.CALL.request().encode(new Secrets.Request("keys", Optional.empty(), ""));
        assertThat(keys.fields()).isEqualTo(Map.of("do", "keys"));
    }
}
