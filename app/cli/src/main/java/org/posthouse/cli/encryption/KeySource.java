package org.posthouse.cli.encryption;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.posthouse.directory.PasswordHash;
import org.posthouse.files.AtomicFiles;
import org.posthouse.formats.JsonMappers;

/// How a folder's key is made from its secret, and where that comes from.
///
/// @param salt in hexadecimal
/// @param command a line for the shell that prints the secret; empty if that is typed
public record KeySource(String salt, String command) {
    /// Bytes that a new secret has at least.
    public static final int SECRET_BYTES_MIN = 12;

    public static final int SECRET_BYTES_MAX = 4096;

    private static final String ATTRIBUTE = "posthouse.key";
    private static final Duration COMMAND_MAX = Duration.ofSeconds(30);

    // RFC 9106, section 4: the second recommended option. Every stored key depends on these.
    private static final int MEMORY_KIB = 1 << 16;
    private static final int PASSES = 3;
    private static final int LANES = 4;
    private static final int SALT_BYTES = 16;
    private static final int KEY_BYTES = 64;

    static KeySource fresh(String command) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return new KeySource(HexFormat.of().formatHex(salt), command);
    }

    /// Empty for a folder that `setup` has not encrypted.
    static Optional<KeySource> of(Path folder) throws IOException {
        return ServiceFolder.has(folder, ATTRIBUTE)
                ? Optional.of(JsonMappers.STRICT.readValue(
                        (byte[]) Files.getAttribute(folder, "user:" + ATTRIBUTE), KeySource.class))
                : Optional.empty();
    }

    void writeTo(Path folder) throws IOException {
        Files.setAttribute(folder, "user:" + ATTRIBUTE, JsonMappers.STRICT.writeValueAsBytes(this));
        AtomicFiles.syncFolder(folder);
    }

    /// The key for the kernel, which does no stretching itself. The caller wipes it.
    byte[] key(byte[] secret) {
        return PasswordHash.argon2id(secret, HexFormat.of().parseHex(salt), MEMORY_KIB, PASSES, LANES, KEY_BYTES);
    }

    /// Runs a key command, and returns the secret.
    public static byte[] printedBy(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(COMMAND_MAX)) {
                throw new IOException("the key command did not end within " + COMMAND_MAX.toSeconds() + " s");
            }
            if (process.exitValue() != 0) {
                String said = new String(process.getErrorStream().readNBytes(500), StandardCharsets.UTF_8);
                throw new IOException(
                        ("the key command failed with status " + process.exitValue() + ": " + said).strip());
            }
            return secretIn(process.getInputStream().readNBytes(SECRET_BYTES_MAX + 1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /// Drops line ends at the end, so that a secret is the same typed and printed. Wipes its argument.
    public static byte[] secretIn(byte[] text) throws IOException {
        if (text.length > SECRET_BYTES_MAX) {
            throw new IOException("a key has at most " + SECRET_BYTES_MAX + " bytes");
        }
        int length = text.length;
        while (length > 0 && (text[length - 1] == '\n' || text[length - 1] == '\r')) {
            length--;
        }
        byte[] secret = Arrays.copyOf(text, length);
        Arrays.fill(text, (byte) 0);
        return secret;
    }
}
