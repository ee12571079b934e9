package org.posthouse.migration.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Memos;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.UserMail;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordKinds;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.RecordTransfer;
import org.posthouse.migration.RecordImport;
import org.posthouse.migration.files.FileReport.Remark;
import org.posthouse.wire.JsonMappers;

/// The settings of an export: a JSON object with the stored texts of records by key, and three keys of its own. An
/// instance is what an import has read of one.
public final class RecordFile {
    static final String NAME = "posthouse-records.json";

    /// Of all keys and texts that are imported.
    public static final int CHARS_MAX = 16 << 20;

    /// Whose export it is: the address, and then the first one if the user was renamed.
    private static final String ADDRESSES = "export/addresses";

    /// Before the noun of what the export has left behind.
    private static final String LEFT = "export/left/";

    /// Before the name of a metadata entry.
    private static final String METADATA = "export/metadata";

    private static final int LEFT_MAX = 50;

    private final String where;
    private final SortedMap<String, String> records = new TreeMap<>();
    private final SortedMap<String, String> metadata = new TreeMap<>();
    private final SortedMap<String, String> left = new TreeMap<>();
    private List<String> addresses = List.of();
    private Optional<String> unknown = Optional.empty();
    private long chars;

    RecordFile(String where) {
        this.where = where;
    }

    /// Writes the file, unless there is nothing to say.
    ///
    /// @return what is left behind
    static List<Remark> write(UserMail mail, ExportTarget target, String name) throws IOException {
        if (HeldMail.isAccount(mail.user())) {
            return List.of(); // It has only what HeldItemFiles writes.
        }
        SortedMap<String, String> all = new TreeMap<>();
        SortedMap<String, String> left = new TreeMap<>();
        mail.memos("", (key, text) -> RecordKinds.of(key)
                .filter(kind -> !(kind.transfer() instanceof RecordTransfer.OwnFiles) && kind.holds(key, text))
                .ifPresent(kind ->
                        whyLeft(kind).ifPresentOrElse(why -> left.put(kind.noun(), why), () -> all.put(key, text))));
        try {
            UserMail.Extras extras = mail.extras();
            extras.metadata().forEach((entry, value) -> all.put(METADATA + entry, value));
            if (extras.sharesFolders()) {
                left.put("sharing of folders", "share them again");
            }
        } catch (IOException e) {
            if (!(e.getCause() instanceof StoreException refusal) || refusal.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            left.put(RecordImport.METADATA, e.getMessage());
        }
        left.forEach((noun, why) -> all.put(LEFT + noun, why));
        if (!all.isEmpty()) {
            all.put(
                    ADDRESSES,
                    Stream.of(mail.user(), mail.storedAs())
                            .map(address -> address.replaceFirst("(#\\d+)+$", ""))
                            .distinct()
                            .collect(Collectors.joining("\n")));
            target.text(name, JsonMappers.DATA.writeValueAsString(all));
        }
        return remarks(left, "not exported: ");
    }

    private static Optional<String> whyLeft(RecordKind<?> kind) {
        if (kind.role() instanceof RecordRole.Way) {
            return Optional.of("it has to be set up again");
        }
        return kind.transfer() instanceof RecordTransfer.Stays<?> stays ? Optional.of(stays.why()) : Optional.empty();
    }

    private static List<Remark> remarks(SortedMap<String, String> left, String start) {
        return left.entrySet().stream()
                .map(each -> new Remark(each.getKey(), start + each.getValue()))
                .toList();
    }

    /// Takes one member of the object.
    ///
    /// @throws IOException if there are too many
    void add(String key, String text) throws IOException {
        Optional<RecordKind<?>> kind = RecordKinds.of(key);
        if (kind.isPresent() && !kind.get().holds(key, text)) {
            return;
        }
        chars += key.length() + text.length() + 100;
        if (chars > CHARS_MAX) {
            throw new IOException("it has more settings than a user can have");
        }
        if (kind.isPresent()) {
            whyLeft(kind.get()).ifPresentOrElse(why -> left.put(kind.get().noun(), why), () -> records.put(key, text));
        } else if (key.equals(ADDRESSES)) {
            addresses = text.lines().limit(2).toList();
        } else if (key.startsWith(METADATA)) {
            metadata.put(key.substring(METADATA.length()), text);
        } else if (key.startsWith(LEFT) && left.size() < LEFT_MAX) {
            left.put(key.substring(LEFT.length()), text);
        } else if (RecordLifetime.of(Memos.userTable(""), key) == RecordLifetime.PERMANENT) {
            unknown = unknown.or(() -> Optional.of(key));
        }
    }

    boolean isEmpty() {
        return records.isEmpty() && metadata.isEmpty() && left.isEmpty() && unknown.isEmpty();
    }

    /// Stores what was read, and tells the sink what became of it.
    void store(RecordImport.Owner owner, FileImport.Options options, MailSink sink) {
        List<Remark> notes = new ArrayList<>(remarks(left, "not imported: "));
        unknown.ifPresent(key -> sink.skipped(where, "records that this release does not know, such as " + key));
        try {
            if (!records.isEmpty() || !metadata.isEmpty()) {
                RecordImport.Result result = owner.apply(
                        new RecordImport.Request(addresses, records, metadata, options.dryRun(), options.again()));
                result.added()
                        .forEach((noun, count) ->
                                sink.note(noun, count + (options.dryRun() ? " would be imported" : " imported")));
                result.skipped().forEach(each -> sink.skipped(each.where(), each.text()));
                notes.addAll(0, result.notes());
            }
        } catch (IOException e) {
            sink.skipped(where, "the settings were not imported; run the same command again: " + e.getMessage());
        }
        notes.forEach(each -> sink.note(each.where(), each.text()));
    }
}
