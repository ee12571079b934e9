package org.posthouse.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    @TempDir
    Path folder;

    @Test
    void aFailedWriteLeavesTheOldFile() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        AtomicFiles.Content failing = out -> {
            out.write('n');
            throw new IOException("the disk is full");
        };
        assertThatThrownBy(() -> AtomicFiles.write(file, folder.resolve("draft"), failing, AtomicFiles.Sync.CONTENT))
                .hasMessage("the disk is full");
        assertThat(file).hasContent("old");
    }

    @Test
    void aLeftoverDraftThatIsALinkIsNotFollowed() throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "untouched");
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path draft = Files.createSymbolicLink(folder.resolve("file" + AtomicFiles.DRAFT), other);
        AtomicFiles.write(file, "new".getBytes(UTF_8));
        assertThat(file).hasContent("new");
        assertThat(other).hasContent("untouched");
        assertThat(draft).doesNotExist();
    }
}
