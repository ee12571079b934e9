package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What root's commands hand over to the services' account.
class FolderOwnerTest {
    @Test
    void onlyLocalCommandsWalkTheMail(@TempDir Path dir) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        Path certificate = Files.createFile(
                Files.createDirectories(dir.resolve("operator/tls")).resolve("peer.pem"));
        Path mail = Files.createDirectories(dir.resolve("node/groups/vs1/segments"));
        Files.setAttribute(dir, "unix:uid", 4711);

        FolderOwner.handOverAfter("status", dir);
        assertThat(Files.getAttribute(certificate, "unix:uid")).isEqualTo(4711);
        assertThat(Files.getAttribute(mail, "unix:uid")).isEqualTo(0);

        FolderOwner.handOverAfter("cluster recover", dir);
        assertThat(Files.getAttribute(mail, "unix:uid")).isEqualTo(4711);
    }
}
