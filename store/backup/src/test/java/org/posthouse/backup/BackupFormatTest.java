package org.posthouse.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.posthouse.testkit.Installed;

class BackupFormatTest extends WithBackup {
    private static BackupRequest.Setup format(int number) {
        return new BackupRequest.Setup(
                Optional.empty(), Optional.empty(), Optional.empty(), false, Optional.of(number));
    }

    @Test
    void theManualsScriptReadsBothFormatsAndTheReleasedOneTheFirst() throws Exception {
        assumeTrue(
                Installed.has("/usr/bin/age", "/usr/bin/jq", "/usr/bin/zstd"), "needs the packages age, jq and zstd");
        String script = Files.readString(Path.of("../../docs/backup-format.md")).split("```(sh)?", -1)[1];
        node.run(format(1));
        node.append(ANN, "INBOX", noise(300));
        backUp();
        assertRead(script.replaceFirst("case .* esac", "gunzip"), noise(300));
        node.run(format(2));
        for (String text : List.of("", noise(600), "short", "x".repeat(512))) {
            node.append(ANN, "INBOX", text);
        }
        assertThat(pack(backUp(), "messages-1")).exists();
        assertRead(script, noise(300), "", noise(600), "short", "x".repeat(512));
        try (OneNode other = new OneNode(dir.resolve("new"))) {
            other.run(named(new BackupRequest.RestoreCluster(NEWEST, false)));
            assertThat(other.seen(ANN)).isEqualTo(node.seen(ANN));
        }
    }

    private void assertRead(String script, String... texts) throws IOException {
        Path out = Files.createTempDirectory(dir, "out");
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
        shell.environment().put("BACKUP", backup.toString());
        shell.environment()
                .put("KEY", Files.writeString(dir.resolve("key"), KEY.secret()).toString());
        Process process =
                shell.directory(out.toFile()).redirectErrorStream(true).start();
        List<String> lines = process.inputReader(UTF_8).lines().toList();
        assertThat(lines).hasSameSizeAs(texts);
        for (int uid = 1; uid <= texts.length; uid++) {
            String file = "vs1/mail/" + uid + ".eml";
            assertThat(lines).contains(ANN + "\tINBOX\t" + uid + "\t" + file);
            assertThat(out.resolve(file)).hasContent(texts[uid - 1]);
        }
    }

    @Test
    void aChosenFormatHoldsForNewPlacesAndStaysWithItsPlace() throws IOException {
        node.run(format(1));
        node.append(ANN, "INBOX", "one");
        backup = dir.resolve("extra");
        assertThat(pack(node.run(named(new BackupRequest.Run())).point(), "mail-1"))
                .exists();
        node.run(format(2));
        Files.delete(backup.resolve(Repository.LABEL));
        node.run(named(SETUP));
        node.append(ANN, "INBOX", "two");
        assertThat(pack(backUp(), "mail-1")).exists();
    }

    @Test
    void thereIsNoWayBackFromZstdPacks() throws IOException {
        node.append(ANN, "INBOX", "one");
        backUp();
        assertThatThrownBy(() -> node.run(format(1))).hasMessageContaining("choose an empty place");
    }
}
