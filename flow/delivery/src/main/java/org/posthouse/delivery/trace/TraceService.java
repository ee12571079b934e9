package org.posthouse.delivery.trace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.posthouse.feature.Feature;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;

/// The steps of messages that a node keeps, its own and others', in `trace/` of its folder.
public final class TraceService implements Feature {
    /// Answers with the matching [TraceLine]s, newest first, and with an [Extent] if the query limits the messages.
    public static final LinkCall<TraceQuery, String> FIND = LinkCall.of(
                    "trace", new RequestCodec<>(TraceQuery::encode, TraceQuery::parse), Codec.TEXT)
            .from(LinkServices::nodesAndOperators);

    static final LinkCall<Lines, Void> KEEP = LinkCall.of(
                    "trace-keep", new RequestCodec<>(Lines::encode, Lines::decode), Codec.NONE)
            .from(LinkServices::nodesAndFrontEnds)
            .within(Duration.ofSeconds(2));

    /// An answer that has this many characters of one ring lacks older lines.
    public static final int FOUND_CHARS_MAX = 600_000;

    private static final long FILE_BYTES = 4 << 20;
    private static final int MAIL_FILES = 56;
    private static final int REFUSAL_FILES = 8;

    private final TraceFiles mail;
    /// Refusals have their own ring, so that a flood of them pushes out nothing else.
    private final TraceFiles refusals;

    /// How far back a node's trace of accepted mail reaches. Its line in an answer is no [TraceLine].
    ///
    /// @param begins in milliseconds since 1970; 0 if it is empty
    /// @param expired whether older steps were deleted
    public record Extent(long begins, boolean expired) {
        public static Optional<Extent> parse(String line) {
            String[] fields = line.split("\t", -1);
            return fields.length == 3 && fields[0].equals("extent")
                    ? Optional.of(new Extent(Long.parseLong(fields[1]), Boolean.parseBoolean(fields[2])))
                    : Optional.empty();
        }

        String line() {
            return "extent\t" + begins + "\t" + expired;
        }
    }

    /// [TraceLine]s to keep.
    record Lines(boolean refusals, String text) {
        private RequestCodec.Encoded encode() {
            return new RequestCodec.Encoded(
                    Map.of("refusals", Boolean.toString(refusals)), text.getBytes(StandardCharsets.UTF_8));
        }

        private static Lines decode(Opening head, byte[] body) throws IOException {
            return new Lines(Boolean.parseBoolean(head.field("refusals")), new String(body, StandardCharsets.UTF_8));
        }
    }

    public TraceService(Path nodeFolder) {
        mail = new TraceFiles(nodeFolder.resolve("trace/mail"), FILE_BYTES, MAIL_FILES);
        refusals = new TraceFiles(nodeFolder.resolve("trace/refusals"), FILE_BYTES, REFUSAL_FILES);
    }

    /// Both calls are vital, so that a long search or a disk that hangs takes no thread from mail.
    @Override
    public List<Offer> calls() {
        return List.of(
                KEEP.answeredBy((_, lines) -> {
                            keep(lines);
                            return null;
                        })
                        .vital(),
                FIND.answeredBy((_, query) -> find(query)).vital());
    }

    void keep(Lines lines) throws IOException {
        (lines.refusals ? refusals : mail).append(lines.text.getBytes(StandardCharsets.UTF_8));
    }

    /// Deletes the steps from before a time.
    public void expire(Instant before) throws IOException {
        mail.expire(before.toEpochMilli());
        refusals.expire(before.toEpochMilli());
    }

    public String find(TraceQuery query) throws IOException {
        List<String> found = new ArrayList<>();
        for (TraceFiles ring : List.of(mail, refusals)) {
            found.addAll(query.messages() > 0 ? ring.newest(query) : ring.find(query, FOUND_CHARS_MAX));
        }
        if (query.messages() > 0) {
            found.add(new Extent(mail.begins(), mail.expired()).line());
        }
        return String.join("\n", found);
    }
}
