package org.posthouse.replication.damage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.posthouse.replication.DamagedFiles;
import org.posthouse.replication.LogInspector;

/// The entries that can still be read in damaged log files. It holds one file in memory at a time.
///
/// Of each file it takes the run of entries at its beginning and the one at its end. Whatever lies between two damaged
/// places could be the text of a message that imitates entries.
public final class IntactEntries {
    private final List<Run> runs = new ArrayList<>();
    private boolean endsWhole;

    /// Is given entries in order.
    @FunctionalInterface
    public interface Sink {
        void take(LogEntryProto entry) throws IOException;
    }

    /// Consecutive entries, which begin at an offset.
    private record Run(Path file, int offset, long first, long last) {}

    private IntactEntries(List<Path> files, boolean needsHeader) throws IOException {
        byte[] header = LogInspector.header();
        for (Path file : files.stream().filter(Files::exists).toList()) {
            byte[] bytes = DamagedFiles.readPages(file);
            if (!needsHeader || Arrays.equals(header, Arrays.copyOf(bytes, header.length))) {
                scan(file, bytes);
            }
        }
        runs.sort(Comparator.comparingLong(Run::first));
    }

    /// Those of a group's log and its [SpareLog].
    ///
    /// @param current Ratis' folder of the group
    public static IntactEntries in(Path current) throws IOException {
        return new IntactEntries(
                Stream.concat(Stream.of(current.resolve(SpareLog.FILE)), LogInspector.files(current).stream())
                        .toList(),
                false);
    }

    /// For a scrub: a file with a damaged header has none, since Ratis would refuse it.
    static IntactEntries of(List<Path> files) throws IOException {
        return new IntactEntries(files, true);
    }

    private void scan(Path file, byte[] bytes) {
        int start = LogInspector.header().length;
        List<Run> found = new ArrayList<>();
        boolean garbage = false;
        for (int at = start; at < bytes.length; ) {
            LogInspector.Entry entry = LogInspector.decode(bytes, at);
            if (entry == null) {
                garbage |= bytes[at++] != 0;
                continue;
            }
            int offset = at;
            long first = entry.index();
            long next = first;
            for (; entry != null && entry.index() == next; entry = LogInspector.decode(bytes, at)) {
                at = entry.end();
                next++;
            }
            found.removeIf(run -> run.offset() != start);
            found.add(new Run(file, offset, first, next - 1));
            garbage = false;
        }
        if (garbage) {
            found.removeIf(run -> run.offset() != start);
        }
        endsWhole =
                !garbage && !found.isEmpty() && file.getFileName().toString().contains("inprogress");
        runs.addAll(found);
    }

    /// Whether the file that was being written is there, and ends with an intact entry.
    public boolean endsWhole() {
        return endsWhole;
    }

    /// The last entry of those that follow an index without a gap; that index if there is none.
    public long reach(long after) {
        long reached = after;
        for (Run run : runs) {
            reached = run.first() <= reached + 1 ? Math.max(reached, run.last()) : reached;
        }
        return reached;
    }

    /// The highest index, or -1.
    public long last() {
        return runs.stream().mapToLong(Run::last).max().orElse(-1);
    }

    /// Passes on the entries behind one index and up to another, each once. It skips over gaps.
    public void read(long after, long upto, Sink sink) throws IOException {
        long done = after;
        for (Run run : runs) {
            if (Math.max(done + 1, run.first()) > Math.min(upto, run.last())) {
                continue;
            }
            byte[] bytes = DamagedFiles.readPages(run.file());
            for (int at = run.offset(); done < Math.min(upto, run.last()); ) {
                LogInspector.Entry entry = LogInspector.decode(bytes, at);
                if (entry == null) {
                    throw new IOException(run.file() + " has changed while it was read");
                }
                if (entry.index() > done) {
                    sink.take(entry.proto());
                    done = entry.index();
                }
                at = entry.end();
            }
        }
    }
}
