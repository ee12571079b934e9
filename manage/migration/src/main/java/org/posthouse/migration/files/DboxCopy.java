package org.posthouse.migration.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.posthouse.files.TemporaryFiles;

/// A temporary Maildir that `doveadm` makes of an mdbox or sdbox. It works on a copy, since it writes to what it
/// reads, and with a configuration of its own, so that it leaves a running Dovecot alone.
final class DboxCopy implements AutoCloseable {
    private static final int NOBODY = 65_534;
    private static final int SECONDS_MIN = 300;
    private static final int BYTES_PER_SECOND_MIN = 100_000;

    private final Path folder;

    DboxCopy() throws IOException {
        folder = Files.createTempDirectory(TemporaryFiles.folder(), "posthouse-");
    }

    static boolean recognises(Path directory) throws IOException {
        if (!Files.isDirectory(directory.resolve("mailboxes"), LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (Stream<Path> tree = Files.walk(directory.resolve("mailboxes"))) {
            return tree.anyMatch(path -> path.endsWith("dbox-Mails"));
        }
    }

    /// @param complaints told what may be missing
    Path convert(Path source, Consumer<String> complaints) throws IOException {
        long bytes = copy(source, complaints);
        Path configuration = Files.writeString(folder.resolve("dovecot.conf"), """
                base_dir = %s/run
                stats_writer_socket_path =
                log_path = /dev/stderr
                ssl = no
                first_valid_uid = 1
                mail_fsync = never
                mail_plugins = zlib
                mail_location = %s:~/dbox
                """.formatted(
                        folder, Files.isDirectory(source.resolve("storage")) ? "mdbox" : "sdbox"));
        if (owner(folder) == 0) { // Dovecot reads no mail as root
            Files.writeString(
                    configuration, "mail_uid = " + NOBODY + "\nmail_gid = " + NOBODY + "\n", StandardOpenOption.APPEND);
            handOver();
        }
        Duration deadline = Duration.ofSeconds(SECONDS_MIN + bytes / BYTES_PER_SECOND_MIN);
        if (lacksIndex(source)) { // doveadm would find no mail, and not say so
            complaints.accept("index files are missing (INDEX= in mail_location?), so flags are lost, and moved or"
                    + " deleted mail may be back where it arrived");
            doveadm(deadline, complaints, "force-resync", "*");
        }
        doveadm(deadline, complaints, "backup", "maildir:~/maildir:LAYOUT=fs");
        return home().resolve("maildir");
    }

    private static boolean lacksIndex(Path source) throws IOException {
        try (Stream<Path> tree = Files.walk(source)) {
            return tree.filter(file -> FileNames.of(file).matches("[um]\\.\\d+"))
                    .map(Path::getParent)
                    .distinct()
                    .anyMatch(mails -> !Files.exists(
                            mails.resolve(mails.endsWith("storage") ? "dovecot.map.index.log" : "dovecot.index.log")));
        }
    }

    private void doveadm(Duration deadline, Consumer<String> complaints, String action, String argument)
            throws IOException {
        Path log = folder.resolve("log");
        var command = new ProcessBuilder(
                        "doveadm", "-c", folder.resolve("dovecot.conf").toString(), action, argument)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().keySet().retainAll(Set.of("PATH"));
        command.environment().putAll(Map.of("USER", "import", "HOME", home().toString()));
        int status = run(command, deadline);
        try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> status != 0 || line.contains("Error")).forEach(complaints);
        }
        if (status != 0) {
            complaints.accept("doveadm failed with status " + status + "; import this account by IMAP");
        }
    }

    private Path home() {
        return folder.resolve("home");
    }

    private long copy(Path source, Consumer<String> complaints) throws IOException {
        long bytes = 0;
        Files.createDirectory(
                home(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try (Stream<Path> tree = Files.walk(source)) {
            for (Path from : tree.toList()) {
                Path to = home().resolve("dbox").resolve(source.relativize(from).toString());
                if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectory(to);
                } else if (Files.isRegularFile(from, LinkOption.NOFOLLOW_LINKS)) {
                    PackedFile.copy(from, to);
                    bytes += Files.size(to);
                } else {
                    complaints.accept(source.relativize(from) + ": links are not followed");
                }
            }
        }
        return bytes;
    }

    /// The configuration and the log stay root's.
    private void handOver() throws IOException {
        try (Stream<Path> tree = Files.walk(home())) {
            for (Path path : tree.toList()) {
                Files.setAttribute(path, "unix:uid", NOBODY);
            }
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
    }

    private static int owner(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid");
    }

    private static int run(ProcessBuilder command, Duration deadline) throws IOException {
        Process process;
        try {
            process = command.start();
        } catch (IOException e) {
            throw new IOException("mdbox and sdbox need doveadm (Debian: dovecot-core); or import by IMAP", e);
        }
        try {
            if (!process.waitFor(deadline)) {
                throw new IOException("doveadm timed out after " + deadline.toMinutes() + " minutes");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void close() throws IOException {
        PathUtils.deleteDirectory(folder);
    }
}
