package org.posthouse.delivery.trace;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.files.AtomicFiles;

/// Lines in a ring of numbered files: when the newest is full, the oldest goes. Nothing is forced to disk.
final class TraceFiles {
    private final Path folder;
    private final long fileBytes;
    private final int filesMax;
    /// The indexes of the full files that a search has reached.
    private final Map<Long, TraceFileIndex> indexes = new ConcurrentHashMap<>();

    private long newest = -1; // until it is looked up

    TraceFiles(Path folder, long fileBytes, int filesMax) {
        this.folder = folder;
        this.fileBytes = fileBytes;
        this.filesMax = filesMax;
    }

    /// @param lines whole ones
    synchronized void append(byte[] lines) throws IOException {
        long number = newest;
        boolean unsure = number < 0;
        newest = -1;
        if (unsure) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            number = numbers().stream().findFirst().orElse(0L);
        }
        if (file(number).toFile().length() >= fileBytes) {
            number++;
            Files.deleteIfExists(file(number - filesMax));
        }
        try (OutputStream out =
                Files.newOutputStream(file(number), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            if (unsure) {
                out.write('\n'); // a crash or a full disk may have left half a line
            }
            out.write(lines);
        }
        newest = number;
    }

    /// Deletes the steps before a time, from the oldest file on up to one that has none.
    synchronized void expire(long beforeMillis) throws IOException {
        List<Long> numbers = numbers();
        for (long number : numbers.reversed()) {
            List<String> lines =
                    read(number).stream().filter(line -> !line.isEmpty()).toList();
            List<String> kept = lines.stream()
                    .filter(line -> TraceLine.parse(line)
                            .filter(step -> step.millis() >= beforeMillis)
                            .isPresent())
                    .toList();
            if (!kept.isEmpty() && kept.size() == lines.size()) {
                return;
            }
            // That file 0 is missing tells a search that steps have expired.
            if (number == 0 && !lines.isEmpty()) {
                write(1, Stream.concat(kept.stream(), read(1).stream()).toList());
                Files.delete(file(0));
            } else if (kept.isEmpty() && number != numbers.getFirst()) {
                Files.delete(file(number));
            } else if (!lines.isEmpty()) {
                write(number, kept);
            }
        }
    }

    private void write(long number, List<String> lines) throws IOException {
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        newest = -1;
        AtomicFiles.write(file(number), text.getBytes(StandardCharsets.UTF_8), AtomicFiles.Sync.NONE);
        indexes.remove(number);
    }

    /// The newest lines that match, newest first, until they have so many characters.
    List<String> find(TraceQuery query, int charsMax) throws IOException {
        List<String> found = new ArrayList<>();
        int chars = 0;
        List<Long> numbers = numbers();
        for (long number : numbers) {
            if (skips(numbers, number, query, query.since())) {
                continue;
            }
            for (String line : read(number).reversed()) {
                if (query.match(line).isPresent()) {
                    found.add(line);
                    chars += line.length();
                }
                if (chars >= charsMax) {
                    return found;
                }
            }
        }
        return found;
    }

    /// The newest matching line of each of the query's number of messages, newest first. Files are only roughly in the
    /// order of time: an arrival has the time at which its transfer began.
    List<String> newest(TraceQuery query) throws IOException {
        TreeMap<TracePosition, String> best = new TreeMap<>();
        Map<String, TracePosition> messages = new HashMap<>();
        List<Long> numbers = numbers();
        for (long number : numbers) {
            boolean full = best.size() == query.messages();
            if (skips(numbers, number, query, full ? best.firstKey().millis() : query.since())) {
                continue;
            }
            for (String line : read(number).reversed()) {
                query.match(line).ifPresent(step -> {
                    TracePosition position = TracePosition.of(step);
                    TracePosition known = messages.getOrDefault(step.message(), position);
                    boolean tooOld = best.size() == query.messages() && position.isBefore(best.firstKey());
                    if (!tooOld && !position.isBefore(known)) {
                        best.remove(known);
                        best.put(position, line);
                        messages.put(step.message(), position);
                    }
                    if (best.size() > query.messages()) {
                        best.pollFirstEntry();
                        messages.values().removeIf(each -> each.isBefore(best.firstKey()));
                    }
                });
            }
        }
        return List.copyOf(best.descendingMap().values());
    }

    /// Returns the time of the oldest step, in milliseconds since 1970; 0 if it has none.
    long begins() throws IOException {
        for (long number : numbers().reversed()) {
            try (BufferedReader in = open(number)) {
                Optional<TraceLine> first = in.lines()
                        .flatMap(line -> TraceLine.parse(line).stream())
                        .findFirst();
                if (first.isPresent()) {
                    return first.get().millis();
                }
            }
        }
        return 0;
    }

    /// Whether older steps were deleted.
    boolean expired() throws IOException {
        List<Long> numbers = numbers();
        return !numbers.isEmpty() && numbers.getLast() > 0;
    }

    private boolean skips(List<Long> numbers, long number, TraceQuery query, long since) throws IOException {
        if (number == numbers.getFirst()) {
            indexes.keySet().retainAll(numbers);
            return false; // it still grows
        }
        TraceFileIndex index = indexes.get(number);
        if (index == null) {
            index = new TraceFileIndex(read(number));
            indexes.put(number, index);
        }
        return !index.mayMatch(query, since);
    }

    private List<String> read(long number) throws IOException {
        try (BufferedReader in = open(number)) {
            return in.lines().toList();
        }
    }

    private BufferedReader open(long number) throws IOException {
        try {
            return new BufferedReader(
                    new InputStreamReader(Files.newInputStream(file(number)), StandardCharsets.UTF_8));
        } catch (NoSuchFileException _) {
            return new BufferedReader(Reader.nullReader()); // it was the oldest
        }
    }

    /// Newest first.
    private List<Long> numbers() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("\\d{1,18}\\.tsv"))
                    .map(name -> Long.valueOf(name.replace(".tsv", "")))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private Path file(long number) {
        return folder.resolve(number + ".tsv");
    }
}
