package org.posthouse.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.posthouse.operations.catalog.OperationCatalog;
import org.posthouse.services.machine.Subprocess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets root give commands for a folder that belongs to the services' account.
final class FolderOwner {
    private static final Logger LOG = LoggerFactory.getLogger(FolderOwner.class);

    /// Settings and certificates are at most three levels deep. `-execdir` refuses a PATH with relative entries.
    private static final String CHOWN_SETTINGS =
            "PATH=/usr/bin:/bin find \"$1\" -maxdepth 3 -uid 0 -execdir chown -hf --from=0 \"$0\" {} +";

    private FolderOwner() {}

    /// Like [#handOver], but does not walk the mail after a command that leaves it to the nodes.
    static void handOverAfter(String command, Path dir) {
        if (!command.equals("node rescue")) {
            handOver(dir, OperationCatalog.find(command).isEmpty() && !command.matches("apply|config export"));
        }
    }

    /// Like [#handOver], after a command that has written only settings.
    static void handOverSettings(Path dir) {
        handOver(dir, false);
    }

    /// Gives the folder's owner what root has written there.
    static void handOver(Path dir) {
        handOver(dir, true);
    }

    private static void handOver(Path dir, boolean withMail) {
        try {
            if (rootAsGuest(dir)) {
                // Unlike a walk by paths, these cannot be led out of the folder by a link that is put in meanwhile.
                String owner = id(dir, "uid") + ":" + id(dir, "gid");
                String path = dir.toRealPath().toString();
                var _ = Subprocess.run(
                        withMail
                                ? List.of("chown", "-RPhf", "--from=0", owner, path)
                                : List.of("sh", "-c", CHOWN_SETTINGS, owner, path));
            }
        } catch (IOException e) {
            LOG.debug("Could not change the owner of all files in {}; a running node may have removed some.", dir, e);
        }
    }

    /// Gives a folder that belongs to root to the services' account, with all of root's files in it.
    static void giveTo(String account, Path dir) throws IOException {
        if (!account.equals("root") && "root".equals(System.getProperty("user.name")) && id(dir, "uid") == 0) {
            var _ = Subprocess.run(List.of(
                    "chown", "-RPh", "--from=0", account + ":", dir.toRealPath().toString()));
        }
    }

    /// A command line that runs as the folder's owner, and may listen below port 1024.
    static List<String> as(Path dir, List<String> command) throws IOException {
        if (!rootAsGuest(dir)) {
            return command;
        }
        Stream<String> prefix = Stream.of(
                "setpriv",
                "--reuid=" + id(dir, "uid"),
                "--regid=" + id(dir, "gid"),
                "--clear-groups",
                "--inh-caps=+net_bind_service",
                "--ambient-caps=+net_bind_service");
        return Stream.concat(prefix, command.stream()).toList();
    }

    private static boolean rootAsGuest(Path dir) throws IOException {
        return "root".equals(System.getProperty("user.name")) && id(dir, "uid") != 0;
    }

    private static int id(Path file, String which) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:" + which);
    }
}
