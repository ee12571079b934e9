package org.posthouse.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditBackupTest extends WithBackup {
    @Test
    void onlyWhatHasGrownIsStoredAgainAndAnEarlierPointComesWithTheNewestLog() throws IOException {
        node.audit.texts.putAll(Map.of("closed", noise(4), "open", "one", "expiring", "old"));
        long first = Point.time(backUp()).getEpochSecond();
        node.now = node.now.plus(Duration.ofDays(1));
        node.audit.reads.clear();
        node.audit.texts.remove("expiring");
        node.audit.texts.put("open", "one two");
        backUp();
        assertThat(node.audit.reads).containsExactly("open");

        try (OneNode other = new OneNode(dir.resolve("new"))) {
            other.audit.texts.put("own", "set up");
            other.run(named(new BackupRequest.RestoreCluster(first, false)));
            assertThat(other.audit.texts)
                    .isEqualTo(Map.of("closed", noise(4), "open", "one two", "expiring", "old", "own", "set up"));
        }
    }

    @Test
    void aLostPackIsToldAtARestoreAndReplacedByTheNextBackup() throws IOException {
        node.audit.texts.put("closed", "entry");
        String pack = "packs/" + backUp() + "/audit-1.tar.gz.age";
        for (String copy : Repository.copies(pack)) {
            Files.delete(backup.resolve(copy));
        }
        try (OneNode other = new OneNode(dir.resolve("new"))) {
            assertThat(restoreCluster(other).notes()).anyMatch(note -> note.contains("the audit log in"));
        }
        backUp();
        try (OneNode other = new OneNode(dir.resolve("newer"))) {
            restoreCluster(other);
            assertThat(other.audit.texts).containsEntry("closed", "entry");
        }
    }
}
