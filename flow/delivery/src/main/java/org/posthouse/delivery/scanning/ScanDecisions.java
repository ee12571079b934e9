package org.posthouse.delivery.scanning;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.delivery.Decisions;
import org.posthouse.delivery.DeliveryHead;
import org.posthouse.feature.MailNotes;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.scan.MessageChange;

/// The [Decisions] on messages that are not clean, or that a milter changes.
///
/// A memo has a line for each treatment and edit, one that names each condemned treatment's line, and a last one with
/// each recipient's line number.
public final class ScanDecisions {
    public static final RecordKind<Decided> KIND = RecordKind.ofServer(
            "scan-decisions",
            new RecordCodec<>(ScanDecisions::encode, ScanDecisions::decode),
            RecordLifetime.TRANSIENT);
    public static final MailNotes<Decided> NOTES =
            new MailNotes<>(KIND, false, (key, _) -> HexFormat.fromHexDigitsToLong(key, 0, 16));

    private static final Duration KEPT = Duration.ofDays(1);
    private static final int EXPIRED_MAX = 8;
    private static final String EDIT = "edit\t";
    private static final String CONDEMNED = "condemned\t";

    private ScanDecisions() {}

    /// @param treatments one for each of [DeliveryHead#everybody]
    public record Decided(List<Treatment> treatments, List<MessageChange> edits) {}

    public static Optional<Decided> find(MailStore store, DeliveryHead head) {
        return decisions(store, head).find(key(head));
    }

    /// Whether there is one for any message with this stamp.
    public static boolean anyAt(MailStore store, long seconds) {
        return !KIND.in(store).read(time(seconds), time(seconds), 1).isEmpty();
    }

    public static void keep(MailStore store, DeliveryHead head, Decided decided) {
        decisions(store, head).record(key(head), decided);
    }

    private static Decisions<Decided> decisions(MailStore store, DeliveryHead head) {
        String oldest = time(head.stamp().seconds() - KEPT.toSeconds());
        return new Decisions<>(KIND.in(store), (key, _) -> key.compareTo(oldest) < 0, EXPIRED_MAX, Integer.MAX_VALUE);
    }

    static Decided decode(String memo) {
        List<String> lines = List.of(memo.split("\n"));
        List<Integer> condemned = lines.stream()
                .filter(line -> line.startsWith(CONDEMNED))
                .flatMap(line -> numbers(line.substring(CONDEMNED.length())).stream())
                .toList();
        List<Treatment> treatments = numbers(lines.getLast()).stream()
                .map(at -> parse(lines.get(at), condemned.contains(at)))
                .toList();
        List<MessageChange> edits = lines.stream()
                .filter(line -> line.startsWith(EDIT))
                .map(line -> line.split("\t", -1))
                .map(fields -> new MessageChange(
                        Integer.parseInt(fields[1]),
                        Integer.parseInt(fields[2]),
                        new String(Base64.getDecoder().decode(fields[3]), UTF_8),
                        fields.length > 4))
                .toList();
        return new Decided(treatments, edits);
    }

    static String encode(Decided decided) {
        List<Treatment> treatments = decided.treatments();
        List<Treatment> distinct = treatments.stream().distinct().toList();
        return distinct.stream().map(ScanDecisions::line).collect(Collectors.joining())
                + decided.edits().stream().map(ScanDecisions::line).collect(Collectors.joining())
                + CONDEMNED
                + text(distinct.stream().filter(Treatment::condemned).map(distinct::indexOf)) + "\n"
                + text(treatments.stream().map(distinct::indexOf));
    }

    /// A queue brings one delivery once for each domain, with other recipients.
    private static String key(DeliveryHead head) {
        return time(head.stamp().seconds())
                + UUID.nameUUIDFromBytes((head.deliveryId() + head.everybody()).getBytes(UTF_8));
    }

    private static String time(long seconds) {
        return HexFormat.of().toHexDigits(Math.max(0, seconds));
    }

    private static String line(MessageChange edit) {
        return EDIT + edit.from() + "\t" + edit.to() + "\t"
                + Base64.getEncoder().encodeToString(edit.text().getBytes(UTF_8)) + (edit.inBody() ? "\tbody" : "")
                + "\n";
    }

    private static String line(Treatment treatment) {
        return String.join(
                        "\t",
                        treatment.action().name(),
                        text(treatment.removed().stream()),
                        treatment.kind(),
                        treatment.label(),
                        treatment.reason())
                + "\n";
    }

    private static Treatment parse(String line, boolean condemned) {
        String[] fields = line.split("\t", 5);
        return new Treatment(
                org.posthouse.scan.ScanAction.valueOf(fields[0]),
                numbers(fields[1]),
                fields[2],
                fields[3],
                fields[4],
                condemned);
    }

    private static String text(Stream<Integer> numbers) {
        return numbers.map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<Integer> numbers(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(",")).map(Integer::valueOf).toList();
    }
}
