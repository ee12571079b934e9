package org.posthouse.agent.codec;

import java.io.BufferedReader;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.replication.Durable;
import org.posthouse.support.Replay;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A coordinator's kept inputs and what it decided, as JSON lines, so that any decision can be made again: first the
/// image, then each command with its time and decision. A tick that decided nothing is kept once in 10 s. Bounded by
/// age and size; the oldest file goes first. Used by the coordinator's thread alone.
public final class InputLog implements AutoCloseable {
    public static final Duration AGE_MAX = Duration.ofDays(7);
    /// A file ends by the age of its first line, so the others go at most this much early.
    static final Duration FILE_SPAN_MAX = Duration.ofDays(1);

    static final long BYTES_MAX = 256L << 20;
    static final long FILE_BYTES_MAX = 8L << 20;
    static final long QUIET_TICK_MILLIS = 10_000;

    private static final Pattern FILE_NAME = Pattern.compile("inputs-(\\d{1,18})\\.jsonl");
    private static final Logger LOG = LoggerFactory.getLogger(InputLog.class);

    private final Path folder;
    private OutputStream out;
    private long imageBytes;
    private long written;
    private long version = -1;
    private long quietTickAt;
    private long begunAt;

    public InputLog(Path folder) {
        this.folder = folder;
    }

    /// Keeps a decision whose events, if it has any, were accepted.
    public void keep(ClusterImage image, Command command, long now, Decision decision) {
        boolean quiet = command instanceof Command.Tick && decision.events().isEmpty();
        if (quiet && now - quietTickAt < QUIET_TICK_MILLIS && now >= quietTickAt) {
            return;
        }
        quietTickAt = quiet ? now : quietTickAt;
        try {
            if (out == null
                    || written > Math.max(FILE_BYTES_MAX, imageBytes)
                    || now - begunAt > FILE_SPAN_MAX.toMillis()) {
                begin(now);
            }
            if (version != image.version()) {
                imageBytes = line(new Replay.Step(Optional.of(image), now, Optional.empty(), Optional.empty()));
                // The image that a file begins with may be larger than the limit: it would be written for each input.
                written = version < 0 ? 0 : written;
            }
            line(new Replay.Step(Optional.empty(), now, Optional.of(command), Optional.of(decision)));
            version = decision.events().isEmpty() ? image.version() : image.version() + 1;
            out.flush();
        } catch (IOException e) {
            // Coordinating matters more than being able to explain it later.
            LOG.warn("Cannot write the coordinator's input log in {}: {}", folder, e.toString());
            close();
        }
    }

    private void begin(long now) throws IOException {
        close();
        Files.createDirectories(folder);
        out = Files.newOutputStream(
                folder.resolve("inputs-" + now + ".jsonl"), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        written = 0;
        version = -1;
        begunAt = now;
        expire(folder, now);
    }

    /// Deletes the files that are too old or too many. Any thread may call it, also on a former coordinator.
    public static void expire(Path folder, long now) throws IOException {
        List<Path> newestFirst = Files.exists(folder) ? Durable.list(folder).reversed() : List.of();
        long bytes = 0;
        for (Path file : newestFirst) {
            bytes += file.toFile().length();
            Matcher name = FILE_NAME.matcher(file.getFileName().toString());
            if (name.matches() && (bytes > BYTES_MAX || now - Long.parseLong(name.group(1)) > AGE_MAX.toMillis())) {
                Files.deleteIfExists(file);
            }
        }
    }

    /// Returns its length.
    private long line(Replay.Step line) throws IOException {
        long start = written;
        var counting = new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                this.out.write(bytes, offset, length);
                written += length;
            }
        };
        Json.write(line, counting);
        counting.write(new byte[] {'\n'});
        return written - start;
    }

    @Override
    public void close() {
        if (out != null) {
            try {
                out.close();
            } catch (IOException e) {
                LOG.warn("Cannot close the coordinator's input log: {}", e.toString());
            }
            out = null;
        }
    }

    /// Has everything kept in a file decided again.
    ///
    /// @throws IOException if a line is none that this release can read, naming it
    public static void replay(BufferedReader lines, Replay into) throws IOException {
        int number = 0;
        for (String text = lines.readLine(); text != null; text = lines.readLine()) {
            number++;
            Replay.Step step;
            try {
                step = Json.read(text.getBytes(StandardCharsets.UTF_8), Replay.Step.class);
            } catch (IOException e) {
                throw new IOException("line " + number + " is not a valid coordinator input: " + e.getMessage(), e);
            }
            into.take(step);
        }
    }
}
