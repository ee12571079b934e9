package org.posthouse.operations.disclosure;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.admin.Caller;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.formats.Csv;
import org.posthouse.formats.LogText;
import org.posthouse.http.ProblemType;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.migration.FileReport;
import org.posthouse.migration.files.ExportTarget;
import org.posthouse.migration.files.FileExport;
import org.posthouse.operations.JsonCall;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.disclosure.AccessRequestOperations.Count;
import org.posthouse.operations.disclosure.AccessRequestOperations.Found;

/// Counts what a request finds, and writes it to the archive as it comes, if one is wanted.
final class Dossier implements AutoCloseable {
    /// Where the person's own account lies in the archive.
    static final String ACCOUNT = ExportTarget.ZIP_FOLDER;

    enum Kind {
        MAIL,
        DELETED_MAIL,
        HELD_MAIL,
        QUEUED_MAIL,
        QUARANTINED_MAIL,
        SCAN_INCIDENT,
        EVENT_OR_TASK,
        CONTACT,
        DIRECTORY_ENTRY,
        TRACE_STEP,
        LOGIN,
        AUDIT_ENTRY;

        String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// @param millis since 1970; 0 if it has no time
    /// @param text a subject, a title, or all that is recorded
    record Row(Kind kind, long millis, String account, String place, String from, String text) {}

    /// One part of the search.
    interface Step {
        void run() throws IOException;
    }

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final Set<String> gaps = Collections.synchronizedSet(new LinkedHashSet<>());
    private final List<String> notes = new ArrayList<>();
    private final long bytesMax;
    private final ExportTarget archive; // null if it only counts
    private final FileChannel listFile;
    private final Writer list;
    private Optional<IOException> writeFailure = Optional.empty();
    private long files;
    private long bytes;

    /// @param download whether a node writes the archive, for the API or the console
    Dossier(Optional<Path> file, boolean download) throws IOException {
        bytesMax = download ? JsonCall.BYTES_MAX : Long.MAX_VALUE;
        archive = file.isEmpty() ? null : new ExportTarget(file.get(), true, Guarded::new);
        try {
            listFile = archive == null
                    ? null
                    : FileChannel.open(
                            Files.createTempFile(file.get().toAbsolutePath().getParent(), "list", ".partial"),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            archive.close();
            throw e;
        }
        list = archive == null
                ? Writer.nullWriter()
                : new OutputStreamWriter(new Guarded(Channels.newOutputStream(listFile)), StandardCharsets.UTF_8);
        list.write(Csv.BOM + Csv.row("kind", "time", "account", "place", "from", "text", "file"));
    }

    /// Remembers a failed write, which must end the request and not pass for a gap. Its writers buffer.
    private final class Guarded extends FilterOutputStream {
        private long written;

        Guarded(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] data, int from, int count) throws IOException {
            written += count;
            try {
                if (written > bytesMax) {
                    throw Failures.of(
                            ProblemType.LIMIT_EXCEEDED,
                            "the archive has more than " + (bytesMax >> 20) + " MB: use the command line");
                }
                out.write(data, from, count);
            } catch (IOException e) {
                writeFailure = Optional.of(e);
                throw e;
            }
        }
    }

    /// Makes a gap of a step that fails.
    void attempt(String what, Step step) throws IOException {
        try {
            step.run();
        } catch (IOException e) {
            if (writeFailure.isPresent()) {
                throw writeFailure.get();
            }
            gap(what + ": " + e.getMessage());
        }
    }

    void gap(String what) {
        gaps.add(what);
    }

    void add(Row row) throws IOException {
        add(row, 0, "");
    }

    /// @param file where the archive has it
    void add(Row row, long size, String file) throws IOException {
        counts.merge(row.kind, 1L, Long::sum);
        bytes += size;
        String time = row.millis == 0 ? "" : Instant.ofEpochMilli(row.millis).toString();
        list.write(Csv.row(row.kind.words(), time, row.account, row.place, row.from, row.text, file));
    }

    /// Files are only numbered, so no stranger chooses a name.
    void add(Row row, long size, String ending, ExportTarget.Content content) throws IOException {
        String name = String.format(Locale.ROOT, "files/%06d%s", ++files, ending);
        add(row, size, name);
        if (archive != null) {
            try {
                archive.beside(name, content);
            } catch (IOException e) {
                throw new IOException(name + " is cut short: " + e.getMessage(), e);
            }
        }
    }

    void addAccount(UserMail mail, Consumer<String> progress) throws IOException {
        if (archive != null) {
            FileReport report = FileExport.into(archive, mail, progress);
            report.skipped().forEach(each -> gap(each.where() + ": " + each.text()));
            report.notes().forEach(each -> notes.add(each.where() + ": " + each.text()));
        }
    }

    Found complete(Person person, Optional<Caller> caller) throws IOException {
        Found found = new Found(
                person.user().map(User::address).orElse(""),
                person.addresses(),
                Stream.of(Kind.values())
                        .map(kind -> new Count(kind.words(), counts.getOrDefault(kind, 0L)))
                        .toList(),
                bytes,
                List.copyOf(gaps));
        if (archive != null) {
            list.flush();
            archive.beside("list.csv", Channels.newInputStream(listFile.position(0))::transferTo);
            person.passedOn().forEach(each -> notes.add(each + ", a former address that is somebody else's now"));
            String text = readme(found, caller);
            archive.beside("README.txt", out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
            archive.complete();
        }
        return found;
    }

    private String readme(Found found, Optional<Caller> caller) {
        return """
            What Posthouse stores about a person, as of %s

            %sSearched: %s,
            with team mailboxes, public and shared folders, and removed users whose mail is kept.
            An address counts only whole, in any letter case. A message counts if its header or text
            has it, or if it is in the person's own account. The quarantine is searched by sender,
            From and recipient, and the queue also by its envelope.

            list.csv   a row for each find; times are in UTC
            files/     messages (.eml), events and tasks (.ics), and contacts (.vcf)
            Maildir/   a user's own folders, calendars, contacts and settings, as an export has them

            Review it before you hand it out. It has other people's mail and data, also those of
            anybody who had the address earlier. Quarantined messages may contain viruses.

            Never searched:
            - the person's name without the address, and the inside of PDF, office and packed files
            - backups, spam lessons, uploads that were not used, and other users' rules and settings
            - the log files of nodes and front ends, which have a line for each login and message
            - devices, app passwords, second factors, and the changes that 'user activity' lists
            %s""".formatted(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                found,
                caller.filter(Caller::limited)
                        .map(limited -> "what belongs to " + String.join(", ", limited.domains()))
                        .orElse("the whole cluster"),
                notes.stream().map(note -> "- " + LogText.plain(note) + "\n").collect(Collectors.joining()));
    }

    @Override
    public void close() throws IOException {
        try (var _ = archive;
                var _ = listFile) { // Both are closed, if there is an archive.
        }
    }
}
