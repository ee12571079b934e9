package org.posthouse.mailstore.segments;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.posthouse.mailstore.StorageGroup;
import org.posthouse.wire.AtomicFiles;

/// The numbers of segments in which damage was found, kept in a file until [SegmentRepair] has replaced them. If the
/// file is lost, the scrubber finds them again; a wrong number only costs a rewrite. Thread-safe.
public final class DamagedSegments {
    public static final String FILE = "damaged-segments";

    private final Path file;
    private final Set<Integer> numbers = new ConcurrentSkipListSet<>();

    DamagedSegments(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                Files.readAllLines(file).forEach(line -> numbers.add(Integer.valueOf(line)));
            }
        } catch (IOException | NumberFormatException e) {
            StorageGroup.LOG.warn("Ignoring {}: {}", file, e.toString());
        }
    }

    List<Integer> all() {
        return List.copyOf(numbers);
    }

    boolean contains(int number) {
        return numbers.contains(number);
    }

    synchronized void add(int number) {
        if (numbers.add(number)) {
            StorageGroup.LOG.warn("Segment {} in {} is damaged and will be rewritten.", number, file.getParent());
            save();
        }
    }

    synchronized void remove(int number) {
        if (numbers.remove(number)) {
            save();
        }
    }

    private void save() {
        try {
            if (numbers.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                AtomicFiles.write(
                        file,
                        numbers.stream()
                                .map(number -> number + "\n")
                                .collect(Collectors.joining())
                                .getBytes(US_ASCII));
            }
        } catch (IOException e) {
            StorageGroup.LOG.warn("Cannot write {}: {}", file, e.toString());
        }
    }
}
