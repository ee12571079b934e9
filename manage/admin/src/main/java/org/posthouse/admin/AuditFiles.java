package org.posthouse.admin;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.directory.RandomSecrets;
import org.posthouse.files.AtomicFiles;
import org.posthouse.formats.LogText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's copy of the audit log: segments of JSON lines, named `DAY.MILLIS.WRITER.SHELF.jsonl`. A segment has one
/// writer and only grows, so of two copies the longer one is right.
final class AuditFiles {
    /// The shelf of logins on their way to syslog. They are neither searched nor backed up.
    static final String LOGINS = "logins";

    static final Duration KEPT = Duration.ofDays(400); // until the settings are known
    static final Duration LOGINS_KEPT = Duration.ofDays(7);

    private static final Logger LOG = LoggerFactory.getLogger(AuditFiles.class);
    private static final Pattern NAME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d\\.\\d{13}\\.[0-9a-f]{8}\\.[a-z]{1,20}\\.jsonl");
    private static final int SEGMENTS_MAX = 15_000; // of a shelf; the list of all must fit into one call

    private final Path folder;
    private final NavigableMap<String, Long> lengths = new ConcurrentSkipListMap<>();

    /// The lengths of segments before a write that failed. Bytes beyond may be readable without being on the disk.
    private final Map<String, Long> synced = new HashMap<>();

    /// The former lengths of segments that were cut short or deleted.
    private final Map<String, Long> shrunk = new HashMap<>();

    private final Flush flush;
    private final AuditLengths noted;
    private volatile Duration keptFor = KEPT;
    private volatile long shelfBytesMax;

    /// Forces a file to disk.
    interface Flush {
        void force(FileChannel file) throws IOException;
    }

    AuditFiles(Path folder, long shelfBytesMax) {
        this(folder, shelfBytesMax, file -> file.force(true));
    }

    AuditFiles(Path folder, long shelfBytesMax, Flush flush) {
        this.flush = flush;
        this.folder = folder;
        this.shelfBytesMax = shelfBytesMax;
        noted = new AuditLengths(folder.resolveSibling(folder.getFileName() + "-lengths"));
        lengths.putAll(noted.read());
        rescan();
    }

    void limit(Duration age, long bytesOfShelf) {
        keptFor = age;
        shelfBytesMax = bytesOfShelf;
    }

    static String shelf(String name) {
        return name.split("\\.", -1)[3];
    }

    /// Goes by the disk again, so that a copy that was deleted or cut is fetched anew.
    synchronized void rescan() {
        Set<String> names = new HashSet<>(lengths.keySet());
        Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(NAME.asMatchPredicate())
                .forEach(names::add);
        names.forEach(this::measure);
    }

    private void measure(String name) {
        File file = folder.resolve(name).toFile();
        long length = Math.min(file.length(), synced.getOrDefault(name, Long.MAX_VALUE));
        if (length < length(name)) {
            shrunk.merge(name, length(name), Math::max);
        }
        if (length > 0 || file.exists()) {
            lengths.put(name, length);
        } else {
            lengths.remove(name);
        }
    }

    /// Returns the former lengths of the segments that have lost bytes since the last call.
    synchronized Map<String, Long> takeShrunk(long now) throws IOException {
        noted.save(lengths());
        Map<String, Long> taken = new TreeMap<>(shrunk);
        taken.keySet().retainAll(worthKeeping(shrunk, now)); // The last process may have pruned the others.

        shrunk.clear();
        return taken;
    }

    static String newName(String shelf, long now) {
        return String.format(
                Locale.ROOT,
                "%s.%013d.%s.%s.jsonl",
                day(AuditEntry.time(now)),
                now,
                RandomSecrets.of("0123456789abcdef", 8),
                shelf);
    }

    /// Of a segment's name or an entry's time.
    static String day(String text) {
        return text.substring(0, "2026-01-01".length());
    }

    /// By name, oldest first.
    NavigableMap<String, Long> lengths() {
        return new TreeMap<>(lengths);
    }

    long length(String name) {
        return lengths.getOrDefault(name, 0L);
    }

    /// Stores bytes of a segment durably, unless they are here already or would leave a gap.
    synchronized void write(String name, long offset, byte[] bytes) throws IOException {
        Path file = file(name);
        measure(name);
        long length = length(name);
        if (offset <= length && offset + bytes.length > length) {
            if (!Files.isDirectory(folder)) {
                Files.createDirectory(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            synced.put(name, length);
            append(file, length, ByteBuffer.wrap(bytes).position((int) (length - offset)));
            synced.remove(name);
            measure(name);
        }
    }

    private void append(Path file, long length, ByteBuffer bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            try {
                channel.truncate(length).position(length);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                flush.force(channel);
                if (length == 0) {
                    AtomicFiles.syncFolder(folder);
                }
            } catch (IOException e) {
                channel.truncate(length); // The next process must not count these bytes either.
                throw e;
            }
        }
    }

    /// Replaces a segment, unless it has grown beyond the new content.
    synchronized boolean replace(String name, byte[] content) throws IOException {
        if (length(name) > content.length) {
            return false;
        }
        AtomicFiles.write(file(name), content);
        synced.remove(name);
        measure(name);
        return true;
    }

    byte[] read(String name, long offset) throws IOException {
        try (InputStream in = Files.newInputStream(file(name))) {
            in.skipNBytes(offset);
            return in.readAllBytes();
        } catch (NoSuchFileException _) {
            return new byte[0]; // it was the oldest
        }
    }

    /// The newest of these and of its own that fit the limits. The age of entries counts from the newest segment at the
    /// latest, so a clock that jumps ahead deletes none by itself.
    Set<String> worthKeeping(Map<String, Long> others, long now) {
        Map<String, Long> used = new HashMap<>();
        Set<String> kept = new HashSet<>();
        unexpired(others, now).descendingMap().forEach((name, room) -> {
            if (used.merge(shelf(name), room, Long::sum) <= shelfBytesMax) {
                kept.add(name);
            }
        });
        return kept;
    }

    /// Returns the room that each segment takes, of those that are not too old.
    private NavigableMap<String, Long> unexpired(Map<String, Long> others, long now) {
        NavigableMap<String, Long> all = lengths();
        others.forEach((name, length) -> all.merge(name, length, Math::max));
        long newest = all.isEmpty() ? now : Long.parseLong(all.lastKey().split("\\.", -1)[1]);
        String oldest = day(AuditEntry.time(Math.min(now, newest) - keptFor.toMillis()));
        String oldestLogins = day(AuditEntry.time(now - LOGINS_KEPT.toMillis()));
        all.keySet().removeIf(name -> name.compareTo(shelf(name).equals(LOGINS) ? oldestLogins : oldest) < 0);
        all.replaceAll((_, length) -> Math.max(length, shelfBytesMax / SEGMENTS_MAX));
        return all;
    }

    /// Returns the shelves of entries that use over three quarters of their room.
    List<String> crowded(long now) {
        Map<String, Long> used = new TreeMap<>();
        unexpired(Map.of(), now).forEach((name, room) -> used.merge(shelf(name), room, Long::sum));
        used.remove(LOGINS);
        used.values().removeIf(bytes -> bytes <= shelfBytesMax / 4 * 3);
        return List.copyOf(used.keySet());
    }

    synchronized void prune(long now) throws IOException {
        Set<String> kept = worthKeeping(Map.of(), now);
        Set<String> unexpired = unexpired(Map.of(), now).keySet();
        for (String name : lengths().keySet()) {
            if (!kept.contains(name)) {
                if (unexpired.contains(name) && !shelf(name).equals(LOGINS)) {
                    LOG.warn("Deleting {} of the audit log early: its class exceeds audit-size-max", name);
                }
                Files.deleteIfExists(file(name));
                synced.remove(name);
                lengths.remove(name);
            }
        }
    }

    Path file(String name) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new IOException(LogText.quoted(name) + " is not an audit log segment");
        }
        return folder.resolve(name);
    }
}
