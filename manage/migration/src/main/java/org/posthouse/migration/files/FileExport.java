package org.posthouse.migration.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.posthouse.calendars.files.ItemImport;
import org.posthouse.formats.LogText;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.remote.UserMail.Message;
import org.posthouse.migration.FileReport;
import org.posthouse.migration.FileReport.Remark;

/// Writes an account's mail, calendars and contacts into files that Dovecot, mail programs and [FileImport] read.
public final class FileExport {
    private static final int PROGRESS_EVERY = 5_000;

    /// How it is written.
    public enum Format {
        /// Maildir++ with Dovecot's keywords and UIDs; messages byte for byte.
        MAILDIR,
        /// An mboxrd file for each folder.
        MBOX,
        /// That Maildir in one file.
        ZIP
    }

    private final UserMail mail;
    private final ExportTarget target;
    private final Consumer<String> progress;
    private final List<Remark> skipped = new ArrayList<>();
    private long written;

    private FileExport(UserMail mail, ExportTarget target, Consumer<String> progress) {
        this.mail = mail;
        this.target = target;
        this.progress = progress;
    }

    /// @param only a folder, with those below it; `""` for all
    /// @throws IOException if it fails; nothing is left behind then
    public static FileReport run(UserMail mail, String only, Path to, Format format, Consumer<String> progress)
            throws IOException {
        String top = only.isEmpty() ? "" : MailboxNames.canonical(only).replaceFirst("/?$", "/");
        List<UserMail.Folder> folders = mail.folders().stream()
                .filter(folder -> (folder.name() + "/").startsWith(top))
                .toList();
        if (folders.isEmpty() && !only.isEmpty()) {
            throw new IOException(mail.user() + " has no folder " + LogText.quoted(only));
        }
        try (ExportTarget target = new ExportTarget(to, format == Format.ZIP)) {
            FileReport report = new FileExport(mail, target, progress).run(folders, only.isEmpty(), format);
            target.complete();
            return report;
        }
    }

    /// Adds a whole account to an archive that the caller completes.
    public static FileReport into(ExportTarget zip, UserMail mail, Consumer<String> progress) throws IOException {
        return new FileExport(mail, zip, progress).run(mail.folders(), true, Format.ZIP);
    }

    /// @param whole whether to add the calendars, contacts and the account's settings
    private FileReport run(List<UserMail.Folder> folders, boolean whole, Format format) throws IOException {
        List<ItemImport.Count> items = !whole
                ? List.of()
                : HeldMail.isAccount(mail.user())
                        ? HeldItemFiles.write(mail, target)
                        : CollectionFiles.write(mail, target);
        FileReport report = write(folders, format == Format.MBOX, items);
        Map<Long, String> names = new TreeMap<>();
        folders.forEach(folder -> names.put(folder.id(), folder.name()));
        String file = (format == Format.MBOX ? RecordFile.AMONG_MBOXES + "/" : "") + RecordFile.NAME;
        return report.noting(RecordFile.write(mail, whole, names, target, file));
    }

    private FileReport write(List<UserMail.Folder> folders, boolean mbox, List<ItemImport.Count> collections)
            throws IOException {
        List<FileReport.Folder> done = new ArrayList<>();
        List<Remark> notes = new ArrayList<>();
        StringBuilder subscriptions = new StringBuilder(MaildirIndex.SUBSCRIPTIONS_HEAD);
        for (UserMail.Folder folder : folders) {
            String whole = mbox ? FileNames.inMbox(folder.name()) : FileNames.inMaildir(folder.name());
            String name = FileNames.shortened(whole);
            if (!name.equals(whole)) {
                notes.add(new Remark(folder.name(), "too long for a file name; written as " + name));
            }
            List<Message> messages = mail.allMessages(folder.id(), message -> message.uid() < folder.uidNext());
            List<String> keywords = messages.stream()
                    .flatMap(message -> message.flags().keywords().stream())
                    .distinct()
                    .toList();
            if (mbox) {
                mbox(name, folder, messages, keywords);
            } else {
                maildir(MaildirIndex.directory(name), folder, messages, keywords);
            }
            if (folder.subscribed()) {
                subscriptions.append(name.replace(mbox ? '/' : '.', '\t')).append('\n');
            }
            done.add(new FileReport.Folder(
                    folder.name(),
                    messages.size(),
                    0,
                    messages.stream().mapToLong(Message::size).sum()));
        }
        target.text((mbox ? "." : "") + MaildirIndex.SUBSCRIPTIONS, subscriptions.toString());
        return FileReport.of(done, collections, skipped, notes);
    }

    private void maildir(String directory, UserMail.Folder folder, List<Message> messages, List<String> used)
            throws IOException {
        for (String part : List.of("cur", "new", "tmp")) {
            target.directory(directory + part);
        }
        List<String> keywords = used.stream().limit(MaildirIndex.KEYWORDS_MAX).toList();
        if (used.size() > keywords.size()) {
            skipped.add(new Remark(
                    folder.name(),
                    "a Maildir has room for 26 keywords, an mbox for all; left out: "
                            + String.join(" ", used.subList(keywords.size(), used.size()))));
        }
        StringBuilder uids = new StringBuilder("3 V" + folder.uidValidity() + " N" + folder.uidNext() + "\n");
        read(messages, (message, body) -> {
            long seconds = message.stamp().seconds();
            String base =
                    Math.max(0, seconds) + ".F" + folder.id() + "U" + message.uid() + ".posthouse,S=" + message.size();
            uids.append(message.uid()).append(" :").append(base).append('\n');
            target.file(
                    directory + "cur/" + base + MaildirIndex.info(message.flags(), keywords),
                    Instant.ofEpochSecond(seconds),
                    body::transferTo);
        });
        target.text(directory + MaildirIndex.UID_LIST, uids.toString());
        target.text(directory + MaildirIndex.KEYWORDS, MaildirIndex.keywordLines(keywords));
    }

    private void mbox(String name, UserMail.Folder folder, List<Message> messages, List<String> keywords)
            throws IOException {
        // Dovecot believes only the keywords that the first message lists.
        String base = String.format(
                Locale.ROOT,
                "X-IMAPbase: %d %010d %s",
                folder.uidValidity(),
                folder.uidNext() - 1,
                String.join(" ", keywords));
        target.file(
                name,
                Instant.now(),
                out -> read(messages, (message, body) -> {
                    String head = FromLine.of(message.stamp())
                            + (message.equals(messages.getFirst()) ? base.strip() + "\n" : "") + "X-UID: "
                            + message.uid() + "\n" + StatusHeaders.of(message.flags());
                    out.write(head.getBytes(StandardCharsets.UTF_8));
                    quote(new OctetLines(body), out);
                }));
    }

    /// Leaves out status fields that the sender wrote: they would count as flags.
    private static void quote(OctetLines lines, OutputStream out) throws IOException {
        StatusHeaders status = new StatusHeaders();
        boolean header = true;
        boolean start = true;
        for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
            String text = OctetLines.chomp(line);
            header &= !text.isEmpty();
            if (!header || !status.take(line, start)) {
                if (start && MboxReader.QUOTABLE.matcher(line).lookingAt()) {
                    out.write('>');
                }
                out.write((line.endsWith("\n") && !text.endsWith("\r") ? text + "\n" : line)
                        .getBytes(StandardCharsets.ISO_8859_1));
            }
            start = lines.atLineStart();
        }
        out.write((start ? "\n" : "\n\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void read(List<Message> messages, UserMail.BodyReader reader) throws IOException {
        mail.read(messages, (message, body) -> {
            reader.read(message, body);
            if (++written % PROGRESS_EVERY == 0) {
                progress.accept(written + " messages written ...");
            }
        });
    }
}
