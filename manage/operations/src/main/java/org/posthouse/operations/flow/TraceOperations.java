package org.posthouse.operations.flow;

import static org.posthouse.admin.Permission.TRACE;
import static org.posthouse.operations.Op.Trait.REPORT;

import com.fasterxml.jackson.annotation.JsonValue;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.delivery.TraceHeading;
import org.posthouse.delivery.trace.TraceLine;
import org.posthouse.delivery.trace.TracePosition;
import org.posthouse.delivery.trace.TraceQuery;
import org.posthouse.delivery.trace.TraceService;
import org.posthouse.formats.Csv;
import org.posthouse.formats.LogText;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.DomainScope;
import org.posthouse.operations.client.Failures;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.services.text.Reports;
import org.posthouse.services.text.Since;

@Topic(name = "trace")
public final class TraceOperations {
    /// A message, with its copies and notifications.
    ///
    /// @param sender of the envelope
    /// @param from the address in the header; `""` if the trace lacks it, as also for `messageId`
    public record Message(String id, String sender, String from, String messageId, List<TraceLine> steps) {
        /// @param steps oldest first
        static Message of(List<TraceLine> steps) {
            TraceLine first = steps.getFirst();
            TraceLine arrival = steps.stream()
                    .filter(step -> !step.from().isEmpty() || !step.messageId().isEmpty())
                    .findFirst()
                    .orElse(first);
            return new Message(first.message(), first.sender(), arrival.from(), arrival.messageId(), steps);
        }
    }

    sealed interface Traced {
        Page page();
    }

    /// @param messages newest first
    /// @param next the cursor of the next page; `""` if there is none
    /// @param keptSince earlier mail may be missing, in milliseconds since 1970; 0 if no accepted mail is traced
    /// @param gaps why else messages or steps may be missing
    public record Page(List<Message> messages, String next, long keptSince, List<String> gaps) implements Traced {
        @Override
        public Page page() {
            return this;
        }
    }

    /// Only the messages, oldest first.
    record Listed(Page page) implements Traced {
        @JsonValue
        List<Message> messages() {
            return page.messages().reversed();
        }
    }

    /// Returns a page of all that the caller may see of some addresses.
    ///
    /// @param next as the page before has it; `""` at first
    public static Page page(Invocation call, List<String> addresses, int max, String next) throws IOException {
        var cursor = Optional.of(next).filter(text -> !text.isEmpty()).map(TraceSearch.Cursor::parse);
        return search(call, call.image(), addresses, 0, Long.MAX_VALUE, max, cursor);
    }

    private static Page search(
            Invocation call,
            ClusterImage image,
            List<String> terms,
            long from,
            long before,
            int max,
            Optional<TraceSearch.Cursor> next)
            throws IOException {
        ClusterControl control = call.control();
        Optional<DomainScope> scope = DomainScope.of(control);
        ClusterImage whole = scope.isPresent() ? control.uncutImage() : image;
        TraceSearch search = new TraceSearch(
                image.nodes().keySet(),
                (node, query) -> control.calls().callNode(node, TraceService.FIND, query),
                steps -> scope.map(own -> new TraceView(own.authorization(), whole, steps).visible())
                        .orElse(steps));
        List<String> within = scope.map(DomainScope::domains).orElse(List.of());
        return search.page(new TraceQuery(terms, within, from, TracePosition.at(before), max), next);
    }

    @Op(name = "trace", needs = TRACE, is = REPORT, help = "Show what happened to a message, from receipt to delivery.")
    public record Find(
            @Arg(
                    value = "--max",
                    byDefault = "20",
                    help = "Show this many of the newest messages (default: ${DEFAULT-VALUE}).")
            int max,

            @Arg(
                    value = "--since TIME",
                    parser = Since.class,
                    help = "Only with a step since then: " + Since.FORM + ".")
            Optional<Long> since,

            @Arg(value = "--until TIME", parser = Since.class, help = "Only with a step before then.")
            Optional<Long> until,

            @Arg(value = "--next CURSOR", help = "Show the next page of the same search.")
            Optional<TraceSearch.Cursor> next,

            @Arg(
                    value = "--paged",
                    help = "With --json: print an object with the messages, the next cursor and any gaps.")
            boolean paged,

            @Arg(value = "--csv", help = "Print CSV, a row for each step.")
            boolean csv,

            @Arg(
                    value = "ID|ADDRESS",
                    help = "An id from Received or the queue, or a prefix of one; a Message-ID; a sender, From address"
                            + " or recipient; or @DOMAIN. Without it, all mail.")
            Optional<String> typed)
            implements OperationRequest<Traced> {
        private static final int MESSAGES_MAX = 500;

        @Override
        public Traced run(Invocation call) throws IOException {
            Failures.requireRange("--max", max, 1, MESSAGES_MAX);
            long from = since.orElse(0L) * 1000;
            long before = until.map(seconds -> seconds * 1000).orElse(Long.MAX_VALUE);
            if (from >= before) {
                throw new UsageException("the period is empty: 'since' must be before 'until'");
            }
            ClusterImage image = call.image();
            Page page = search(call, image, terms(image), from, before, max, next);
            page.gaps().forEach(call::tell);
            if (!page.next().isEmpty()) {
                call.tell("For older messages, add --next " + page.next() + " or raise --max.");
            }
            return paged ? page : new Listed(page);
        }

        @Override
        public Object text(Traced result) {
            List<Message> messages = result.page().messages().reversed();
            if (csv) {
                return Csv.BOM
                        + Csv.row("id", "time", "where", "event", "sender", "recipients", "text", "from", "message-id")
                        + messages.stream()
                                .flatMap(message -> message.steps().stream().map(step -> row(message, step)))
                                .collect(Collectors.joining());
            }
            return messages.isEmpty()
                    ? noMatch(result.page())
                    : messages.stream().map(Find::told).collect(Collectors.joining("\n\n"));
        }

        private static String noMatch(Page page) {
            return (page.gaps().isEmpty() && page.next().isEmpty()
                            ? "The trace has no match."
                            : "No match was found, but not all of the trace was searched.")
                    + (page.keptSince() > 0 ? " It reaches back to " + Reports.shown(page.keptSince()) + "." : "")
                    + "\nImported mail is not traced."
                    + " Mail that an earlier release received is found only by its envelope."
                    + "\nTry 'posthouse mail search'.";
        }

        /// All that may be meant: `ada` is a user, and the beginning of an id.
        private List<String> terms(ClusterImage image) {
            if (typed.isEmpty()) {
                return List.of("");
            }
            // People paste whole fields: `Ann <ann@example.org>`, `Message-ID: <1@example.org>`.
            String text = LogText.plain(typed.get().strip()).replaceAll("^.*<|>.*$", "");
            String term = TraceHeading.value(text.replaceFirst("\\.+$", "")).toLowerCase(Locale.ROOT);
            if (term.isEmpty()) {
                throw new UsageException("specify an id or an address");
            }
            if (term.contains("@")) {
                return Stream.of(term, Addresses.withAsciiDomain(term))
                        .distinct()
                        .toList();
            }
            List<String> ours = image.directory().domains().keySet().stream()
                    .map(domain -> term + "@" + domain)
                    .filter(image.directory()::has)
                    .toList();
            return !ours.isEmpty() ? ours : term.contains(".") ? List.of(term, "@" + term) : List.of(term);
        }

        private static String row(Message message, TraceLine step) {
            return Csv.row(
                    step.id(),
                    Instant.ofEpochMilli(step.millis()).toString(),
                    step.where(),
                    step.event(),
                    step.sender(),
                    String.join(" ", step.recipients()),
                    step.text(),
                    message.from(),
                    message.messageId());
        }

        private static String told(Message message) {
            List<String> lines = new ArrayList<>(List.of(message.id() + " from <" + message.sender() + ">"));
            if (!message.from().isEmpty()) {
                lines.add("  From: " + message.from());
            }
            if (!message.messageId().isEmpty()) {
                lines.add("  Message-ID: <" + message.messageId() + ">");
            }
            for (TraceLine step : message.steps()) {
                boolean notice = step.sender().isEmpty()
                        && !message.sender().isEmpty()
                        && !List.of("unanswered", "skipped").contains(step.event());
                String whom = switch (step.event()) {
                            case "delivered", "sent", "forwarded" -> " to ";
                            case "notified" -> " ";
                            default -> " for ";
                        }
                        + String.join(", ", step.recipients());
                lines.add("  %s  %s  %s%s%s: %s"
                        .formatted(
                                Reports.shown(step.millis()),
                                step.where(),
                                notice ? "a notice of it " : "",
                                step.event(),
                                step.recipients().isEmpty() ? "" : whom,
                                step.text()));
            }
            return lines.stream().map(LogText::plain).collect(Collectors.joining("\n"));
        }
    }
}
