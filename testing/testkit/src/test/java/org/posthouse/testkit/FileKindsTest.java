package org.posthouse.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileKindsTest {
    @Test
    void namesTheFilesThatThePageLacks(@TempDir Path dir) throws IOException {
        for (String name :
                List.of("cluster.json", "n1/cluster.json", "n1/agent/new", "node/secret-keys", "secret-keys")) {
            Files.createDirectories(dir.resolve(name).getParent());
            Files.createFile(dir.resolve(name));
        }
        assertThat(FileKinds.read().unknownIn(dir))
                .map(Path::toString)
                .containsExactly("n1/agent/new", "n1/cluster.json", "secret-keys");
    }
}
