package org.posthouse.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogExpiryTest {
    @Test
    void anIdleLogIsRolledAfterAWeekAndDeletedThreeWeeksLater(@TempDir Path folder) throws IOException {
        Path log = Files.writeString(folder.resolve("n1.log"), "line");
        Path rolled = Files.writeString(folder.resolve("n1.log.1"), "line");
        Path other = Files.writeString(folder.resolve("clamd.log"), "line");
        Instant now = Files.getLastModifiedTime(other).toInstant();
        var rolls = new AtomicInteger();

        LogExpiry.expire(log, rolls::incrementAndGet, now.plus(Duration.ofDays(6)));
        assertThat(rolls).hasValue(0);
        LogExpiry.expire(log, rolls::incrementAndGet, now.plus(Duration.ofDays(8)));
        assertThat(rolls).hasValue(1);
        assertThat(rolled).exists();
        LogExpiry.expire(log, rolls::incrementAndGet, now.plus(Duration.ofDays(23)));
        assertThat(rolled).doesNotExist();
        assertThat(other).exists();

        LogExpiry.expireOfPrograms(folder, now.plus(Duration.ofDays(8)));
        assertThat(folder.resolve("clamd.log.1")).hasContent("line");
        LogExpiry.expireOfPrograms(folder, now.plus(Duration.ofDays(23)));
        assertThat(folder).isEmptyDirectory();
    }
}
