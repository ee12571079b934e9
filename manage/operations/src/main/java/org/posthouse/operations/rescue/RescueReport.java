package org.posthouse.operations.rescue;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.migration.files.FileReport.Remark;
import org.posthouse.migration.files.RescueExport;
import org.posthouse.replication.RescueFindings;
import org.posthouse.wire.LogText;

/// Writes all findings to a file, and keeps the first for the command's output.
public final class RescueReport implements RescueFindings, Closeable {
    static final String FILE = "report.txt";
    private static final int KEPT_MAX = 100;

    private final Writer file;
    private final List<Remark> lost = new ArrayList<>();
    private final List<Remark> notes = new ArrayList<>();
    private long losses;

    /// @param items events, tasks and contacts
    /// @param found messages in lost+found, besides `messages`
    /// @param losses how many the file names; `lost` has the first
    public record Summary(
            boolean complete,
            int users,
            long messages,
            long items,
            long found,
            long losses,
            List<Remark> lost,
            List<Remark> notes) {
        public String text() {
            return Stream.concat(
                                    notes.stream().map(each -> line("Note", each)),
                                    lost.stream().map(each -> line("Lost", each)))
                            .collect(Collectors.joining())
                    + totals();
        }

        private String totals() {
            return "Users: " + users + ". Messages: " + messages + ". Events, tasks and contacts: " + items + ".\n"
                    + (complete
                            ? "Everything was rescued.\n"
                            : "Not everything was rescued. Losses named in " + FILE + ": " + losses + ".\n");
        }
    }

    RescueReport(Path folder) throws IOException {
        file = Files.newBufferedWriter(folder.resolve(FILE));
    }

    @Override
    public void lost(Object where, String text) {
        losses++;
        add("Lost", lost, new Remark(where.toString(), text));
    }

    @Override
    public void note(Object where, String text) {
        add("Note", notes, new Remark(where.toString(), text));
    }

    private void add(String kind, List<Remark> kept, Remark remark) {
        if (kept.size() < KEPT_MAX) {
            kept.add(remark);
        }
        try {
            file.write(line(kind, remark));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String line(String kind, Remark remark) {
        return LogText.escaped(kind + ": " + remark.where() + ": " + remark.text()) + "\n";
    }

    Summary finish(int users, RescueExport.Counts counts) throws IOException {
        var summary =
                new Summary(losses == 0, users, counts.messages(), counts.items(), counts.found(), losses, lost, notes);
        file.write(summary.totals());
        return summary;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
