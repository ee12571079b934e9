package org.posthouse.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.posthouse.calendars.StoredItem;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.mail.Octets;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Annotation;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.RecordArrival;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordKinds;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.RecordTransfer;
import org.posthouse.mailstore.records.Records;
import org.posthouse.migration.files.FileReport.Remark;
import org.posthouse.wire.JsonMappers;

/// Stores the settings of an export at their user's owner, each through the importer that its kind declares. It takes
/// a record once, so what the user changes or removes afterwards stays so.
public final class RecordImport {
    /// By the hash of a record's key and text: what was noted when it was taken, which a repeat says again.
    static final RecordKind<List<String>> TAKEN = RecordKind.ofUser(
            "record-import/", RecordCodec.json(List.class, String.class), RecordLifetime.STORE, RecordRole.data());

    /// Names private metadata in results.
    public static final String METADATA = "settings of webmail and mail programs";

    private static final int REMARKS_MAX = 200;
    private static final int REMARK_CHARS_MAX = 500;

    /// Webmail ignores settings that are longer.
    private static final int MERGED_BYTES_MAX = 32_000;

    private final MailStore store;
    private final String user;
    private final Request request;
    private final RecordArrival arrival;
    private final Records<List<String>> taken;
    private final Result result = new Result(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    private final SortedMap<String, String> writes = new TreeMap<>();
    private final SortedMap<String, String> expected = new TreeMap<>();

    /// @param addresses of the exported user, the present one first; none if the export does not say
    /// @param records stored texts by key
    /// @param metadata private entries of the server (RFC 5464) by name
    /// @param again whether what was imported before and removed since comes back
    public record Request(
            List<String> addresses,
            SortedMap<String, String> records,
            SortedMap<String, String> metadata,
            boolean dryRun,
            boolean again) {}

    /// @param added how many, by [noun][RecordKind#noun]
    public record Result(SortedMap<String, Integer> added, List<Remark> skipped, List<Remark> notes) {}

    /// Reaches [#run] at the user's owner.
    public interface Owner {
        Result apply(Request request) throws IOException;
    }

    private RecordImport(ClusterImage image, MailStore store, User user, Request request, InstantSource clock) {
        this.store = store;
        this.user = user.address();
        this.request = request;
        arrival = new RecordArrival(image, store, user, clock, request.addresses, request.records, request.dryRun);
        taken = TAKEN.in(store, this.user);
    }

    /// @throws StoreException `OVERLOADED` if the user changes the same meanwhile; it can be repeated
    public static Result run(ClusterImage image, MailStore store, User user, Request request, InstantSource clock) {
        RecordImport run = new RecordImport(image, store, user, request, clock);
        request.records.forEach((key, text) -> RecordKinds.of(key)
                .filter(kind -> kind.transfer() instanceof RecordTransfer.Imported && kind.holds(key, text))
                .ifPresent(kind -> run.once(kind.noun(), key + " " + text, () -> run.record(kind, key))));
        request.metadata.forEach(
                (entry, value) -> run.once(METADATA, entry + " " + value, () -> run.metadata(entry, value)));
        run.commit();
        return run.result;
    }

    /// @param record its key and text
    /// @param take returns its notes
    private void once(String noun, String record, Supplier<List<String>> take) {
        String mark = StoredItem.hash(record);
        Optional<List<String>> earlier = taken.get(mark).filter(_ -> !request.again);
        try {
            List<String> notes = earlier.orElseGet(
                    () -> take.get().stream().map(RecordImport::shortened).toList());
            notes.forEach(note -> remark(result.notes, noun, earlier.isPresent() ? "earlier: " + note : note));
            if (earlier.isEmpty()) {
                writes.putAll(TAKEN.putting(mark, notes));
            }
        } catch (IllegalArgumentException e) {
            remark(result.skipped, noun, e.getMessage());
        } catch (StoreException e) {
            if (!List.of(
                            StoreException.Kind.LIMIT,
                            StoreException.Kind.TOO_MANY_ANNOTATIONS,
                            StoreException.Kind.REFUSED)
                    .contains(e.kind())) {
                throw e;
            }
            remark(result.skipped, noun, e.getMessage());
        }
        // A transaction expects a head, and the next one has to read what this one writes.
        if (writes.size() >= Records.PAGE || expected.keySet().stream().anyMatch(each -> each.endsWith("/"))) {
            commit();
        }
    }

    private List<String> record(RecordKind<?> kind, String key) {
        RecordArrival.Outcome outcome = arrival.offer(kind, key);
        if (!outcome.writes().isEmpty()) {
            result.added.merge(kind.noun(), 1, Integer::sum);
            writes.putAll(outcome.writes());
            expected.putAll(outcome.expected());
        }
        return outcome.notes();
    }

    /// A client can write anything into such an entry, so only the store's limits apply.
    private List<String> metadata(String entry, String value) {
        RecordArrival.require(
                entry.matches("/private(/[!-~&&[^A-Z/*%]]+)+") && value.chars().allMatch(octet -> octet < 256),
                "the entry " + entry + " is invalid");
        Optional<String> present = store.metadata().annotations(0, user).stream()
                .filter(each -> each.entry().equals(entry))
                .map(Annotation::value)
                .findFirst();
        if (present.equals(Optional.of(value))) {
            return List.of();
        }
        Optional<String> next = present.isEmpty() ? Optional.of(value) : merged(present.get(), value);
        if (next.isEmpty()) {
            return List.of(entry + ": not imported, since the account has its own");
        }
        if (!next.equals(present)) {
            if (!request.dryRun) {
                var action = new Action.Annotate(0, user, List.of(new Annotation(entry, next.get())));
                var _ = store.execute(CommandId.NONE, action, Records.DEADLINE);
            }
            result.added.merge(METADATA, 1, Integer::sum);
        }
        return List.of();
    }

    /// Webmail keeps its settings, and the names of labels, in one JSON object each. The account's own values stay.
    private static Optional<String> merged(String own, String offered) {
        try {
            if (JsonMappers.DATA.readTree(Octets.bytes(own)) instanceof ObjectNode all
                    && JsonMappers.DATA.readTree(Octets.bytes(offered)) instanceof ObjectNode more) {
                more.forEachEntry(all::putIfAbsent);
                byte[] json = all.toString().getBytes(UTF_8);
                return Optional.of(Octets.of(json, 0, json.length)).filter(_ -> json.length <= MERGED_BYTES_MAX);
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // It is not JSON.
        }
    }

    private void commit() {
        try {
            if (!request.dryRun && !writes.isEmpty()) {
                var action = new Action.Remember(taken.table(), new TreeMap<>(writes), new TreeMap<>(expected));
                Action.Done _ = store.execute(CommandId.NONE, action, Records.DEADLINE);
            }
        } catch (StoreException e) {
            throw e.kind() == StoreException.Kind.GONE
                    ? new StoreException(StoreException.Kind.OVERLOADED, "the settings keep changing, try again")
                    : e;
        }
        writes.clear();
        expected.clear();
    }

    private static void remark(List<Remark> all, String noun, String text) {
        Remark remark = new Remark(noun, all.size() < REMARKS_MAX ? shortened(text) : "further entries omitted");
        if (!all.contains(remark)) {
            all.add(remark);
        }
    }

    private static String shortened(String text) {
        return text.length() <= REMARK_CHARS_MAX ? text : text.substring(0, REMARK_CHARS_MAX) + "...";
    }
}
