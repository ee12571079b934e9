package org.posthouse.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.StringReader;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.posthouse.budget.Computing;
import org.posthouse.mail.Address;
import org.posthouse.mail.Charsets;
import org.posthouse.mail.ContentValue;
import org.posthouse.mail.EncodedWords;
import org.posthouse.mail.Headers;
import org.posthouse.mail.MimePart;
import org.posthouse.mail.Octets;

/// One message under a [Filter]: its parts, the messages in it, and the files in its archives.
final class Inspection {
    private static final int HEAD_BYTES = 4096;
    private static final int NOTES_MAX = 20;
    private static final int NAME_CHARS_SHOWN = 120;
    private static final int ENCODED_MESSAGES_DEPTH_MAX = 10;

    // Both are below the limits at which MimeScanner stops looking.
    private static final int FILES_MAX = 9_000;
    private static final int MIME_DEPTH_MAX = 50;

    private static final Computing THREADS = new Computing("filter-", 64, 1);

    private final Filter filter;
    private final Deadline deadline;
    private final Archives archives;
    private final Set<Finding> findings = new LinkedHashSet<>();
    private final Map<WorstCase, ScanReport.Gap> gaps = new EnumMap<>(WorstCase.class);
    private int files;
    private long headerBytes;

    /// Where a file is.
    ///
    /// @param archives how many are around it
    /// @param messages how many are around it that had to be decoded or unpacked
    private record Place(String path, int archives, int messages) {
        String of(String name) {
            String whole = path + (name.isEmpty() ? "unnamed file" : name);
            return whole.substring(Math.max(0, whole.length() - NAME_CHARS_SHOWN));
        }
    }

    Inspection(Filter filter, Deadline deadline) {
        this.filter = filter;
        this.deadline = deadline;
        this.archives = new Archives(filter.scratch(), filter.unpackedBytesMax(), deadline);
    }

    ScanReport run(Body body, Origin origin) throws IOException {
        if (body.length() <= Body.SMALL_BYTES_MAX) {
            MimePart message = body.structure();
            if (message.all().stream().allMatch(part -> part.multipart() || isText(part))) {
                return inspect(body, message, origin);
            }
        }
        // Virtual threads are not preempted.
        return THREADS.run(Duration.ofNanos(deadline.leftNanos()), () -> inspect(body, body.structure(), origin));
    }

    private ScanReport inspect(Body body, MimePart message, Origin origin) throws IOException {
        if (body.length() > filter.messageBytesMax()) {
            found(Finding.Kind.SIZE, body.length() + " bytes, of " + filter.messageBytesMax() + " allowed");
        }
        Stream<String> authors = values(message, "From")
                .flatMap(field -> Address.list(field).stream())
                .filter(address -> !address.groupMark())
                .map(address -> new String(Octets.bytes(address.mailbox() + "@" + address.host()), UTF_8));
        Stream.concat(Stream.of(origin.sender()), authors)
                .filter(filter.senders()::has)
                .forEach(sender -> found(Finding.Kind.SENDER, sender));
        try {
            part(body, message, 0, new Place("", 0, 0));
        } catch (Archives.LimitException e) {
            gap(WorstCase.INCOMPLETE, e.getMessage());
        } catch (ScratchFile.DiskException e) {
            gap(WorstCase.NO_ENGINE, e.getMessage());
        }
        return new ScanReport(List.copyOf(findings), List.copyOf(gaps.values()));
    }

    private void part(Body body, MimePart part, int depth, Place place) throws IOException {
        count();
        headerBytes += part.bodyStart() - part.headerStart();
        if (headerBytes >= Headers.BLOCK_BYTES_MAX / 2) {
            throw new Archives.LimitException("too many header fields");
        }
        if (depth > MIME_DEPTH_MAX) {
            gap(WorstCase.TOO_DEEP, "over " + MIME_DEPTH_MAX + " levels of MIME parts");
            return;
        }
        if (!filter.words().isEmpty()) {
            words(
                    new StringReader(
                            values(part, "Subject").map(EncodedWords::decode).collect(Collectors.joining(" "))),
                    false);
            if (part.type().type().equalsIgnoreCase("text")) {
                words(
                        new InputStreamReader(
                                body.decoded(part, deadline),
                                Charsets.of(part.type().parameter("charset"))),
                        part.type().is("text/html"));
            }
        }
        // Mail programs differ in which name they take. That of a forwarded message is just its subject.
        List<String> names = part.message() ? List.of() : names(part);
        for (String name : names) {
            count();
            judge(name, new byte[0], place);
        }
        if (part.children().isEmpty() && !isText(part)) {
            String name = part.encodedMessage() ? "message.eml" : names.isEmpty() ? "" : names.getFirst();
            file(name, body.decoded(part, deadline), place);
        }
        for (MimePart child : part.children()) {
            part(body, child, depth + 1, place);
        }
    }

    /// Whether it is what the message says, not a file.
    private static boolean isText(MimePart part) {
        return (part.type().is("text/plain") || part.type().is("text/html"))
                && names(part).isEmpty()
                && ContentValue.disposition(part.headers())
                        .filter(disposition -> disposition.is("attachment"))
                        .isEmpty();
    }

    private static List<String> names(MimePart part) {
        return Stream.concat(
                        values(part, "Content-Disposition").flatMap(field -> ContentValue.disposition(field).stream()),
                        values(part, "Content-Type").flatMap(field -> ContentValue.mediaType(field).stream()))
                .flatMap(value -> value.parameters().stream())
                .map(parameter -> new ContentValue("", List.of(parameter)))
                .flatMap(single -> Stream.of(single.parameter("filename"), single.parameter("name")))
                .filter(Objects::nonNull)
                .map(EncodedWords::decode)
                .distinct()
                .toList();
    }

    private static Stream<String> values(MimePart part, String field) {
        Headers headers = part.headers();
        return IntStream.range(0, headers.size())
                .filter(at -> headers.named(at, field))
                .mapToObj(headers::value);
    }

    private void words(Reader text, boolean html) throws IOException {
        filter.words().find(text, html).ifPresent(word -> found(Finding.Kind.WORD, word));
    }

    private void file(String name, InputStream stream, Place place) throws IOException {
        try {
            PushbackInputStream content = new PushbackInputStream(stream, HEAD_BYTES);
            byte[] head = content.readNBytes(HEAD_BYTES);
            content.unread(head);
            judge(name, head, place);
            Optional<Archives.Format> format = Archives.format(name, head);
            if (format.isPresent() && filter.depthMax() > 0) {
                archive(format.get(), name, content, place);
            } else if (FileRules.plain(name).endsWith(".eml")) {
                message(name, content, place);
            }
        } catch (Archives.LimitException | ScratchFile.DiskException e) {
            throw e;
        } catch (IOException | RuntimeException | StackOverflowError e) { // Unpackers throw all of these at bad input.
            deadline.check();
            judge(name, new byte[0], place);
            if (Archives.needsPassword(e)) {
                gap(WorstCase.ENCRYPTED, place.of(name));
            } else {
                gap(
                        WorstCase.INCOMPLETE,
                        "cannot unpack " + place.of(name) + ": "
                                + Objects.requireNonNullElse(e.getMessage(), "it is damaged"));
            }
        }
    }

    private void archive(Archives.Format format, String name, InputStream content, Place place) throws IOException {
        if (place.archives() >= filter.depthMax()) {
            gap(WorstCase.TOO_DEEP, place.of(name));
            return;
        }
        Place inside = new Place(place.of(name) + "/", place.archives() + 1, place.messages());
        archives.open(format, name, content, (entry, bytes) -> {
            count();
            file(entry, bytes, inside);
        });
    }

    private void message(String name, InputStream content, Place place) throws IOException {
        if (place.messages() >= ENCODED_MESSAGES_DEPTH_MAX) {
            gap(WorstCase.TOO_DEEP, place.of(name));
            return;
        }
        try (ScratchFile copy = ScratchFile.of(content, filter.scratch())) {
            part(
                    copy.body(),
                    copy.body().structure(),
                    0,
                    new Place(place.of(name) + "/", place.archives(), place.messages() + 1));
        }
    }

    private void judge(String name, byte[] head, Place place) throws IOException {
        filter.files()
                .objection(name, head)
                .ifPresent(why -> found(Finding.Kind.FILE, place.of(name) + " (" + why + ")"));
    }

    private void count() throws IOException {
        deadline.check();
        if (++files > FILES_MAX) {
            throw new Archives.LimitException("over " + FILES_MAX + " parts and files");
        }
    }

    /// Each kind has its own action, so many of one must not crowd out another.
    private void found(Finding.Kind kind, String name) {
        if (findings.size() < NOTES_MAX || findings.stream().noneMatch(finding -> finding.kind() == kind)) {
            findings.add(new Finding(kind, name));
        }
    }

    private void gap(WorstCase worstCase, String detail) {
        gaps.putIfAbsent(worstCase, new ScanReport.Gap(worstCase, detail));
    }
}
