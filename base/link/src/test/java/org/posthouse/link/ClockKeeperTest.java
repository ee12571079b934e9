package org.posthouse.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.wire.TrustedClock;

class ClockKeeperTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long LATER = NOW + Duration.ofDays(300).toMillis();

    @TempDir
    Path folder;

    private TrustedClock boot(long wall) {
        TrustedClock clock = new TrustedClock(() -> wall, () -> 0);
        new ClockKeeper(clock, folder).resume();
        return clock;
    }

    @Test
    void theLastRunContradictsAWrongDate() {
        assertThat(boot(NOW).doubted()).isFalse();
        assertThat(boot(LATER).millis()).isEqualTo(NOW);
        assertThat(boot(NOW).doubted()).isFalse();
    }

    @Test
    void aDamagedFileDoesNotStopTheStart() throws IOException {
        Files.write(folder.resolve("clock"), new byte[] {0, -1, 0});
        assertThat(boot(LATER).millis()).isEqualTo(LATER);
    }
}
