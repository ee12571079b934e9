package org.posthouse.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Pins the released bytes of the two calls.
class BackupCallsTest {
    @Test
    void aLocationIsTextAndItsAnswerOneByte() throws IOException {
        var call = BackupService.REACHES;
        assertThat(call.name()).isEqualTo("backup");
        assertThat(call.request().encode("/srv/b").fields()).isEmpty();
        assertThat(call.request().encode("/srv/b").body()).asString(UTF_8).isEqualTo("/srv/b");
        assertThat(call.result().encode(true)).containsExactly(1);
        assertThat(call.result().decode(new byte[] {0})).isFalse();
        assertThat(call.callers()).accepts("node:n1", "operator:admin").rejects("restricted-operator:help");
    }

    @Test
    void aGroupIsAHeadFieldAndItsAnswerANumber() throws IOException {
        var call = SnapshotService.APPLIED;
        assertThat(call.name()).isEqualTo("backup-snapshot");
        assertThat(call.request().encode("vs1").fields()).isEqualTo(Map.of("group", "vs1", "least", "0"));
        assertThat(call.result().encode(42L)).asString(UTF_8).isEqualTo("42");
        assertThat(call.callers()).accepts("node:n1").rejects("operator:admin");
    }
}
