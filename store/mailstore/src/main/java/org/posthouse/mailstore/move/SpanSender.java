package org.posthouse.mailstore.move;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.Limits;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.NewBody;

/// Brings [Span]s to the target of a move, with the bodies that it lacks, in entries of a moderate size.
final class SpanSender {
    /// Of one entry, roughly. The target's other writes wait behind it.
    static final int ENTRY_BYTES = 768 << 10;

    private static final SecureRandom STAGED_IDS = new SecureRandom();

    private final MailStore source;
    private final MoveTarget target;
    private final MoveSource.Pace pace;
    private final List<Action.Piece> pieces = new ArrayList<>();
    private final Map<BodyRef, NewBody> bodies = new LinkedHashMap<>();
    private final List<Span> spans = new ArrayList<>();
    private int bytes;

    SpanSender(MailStore source, MoveTarget target, MoveSource.Pace pace) {
        this.source = source;
        this.target = target;
        this.pace = pace;
    }

    /// When it returns, the target has them.
    void send(List<Span> wanted) throws IOException {
        Set<BodyRef> missing = target.missing(wanted.stream()
                .filter(Span::hasBodies)
                .flatMap(span -> span.rows().stream())
                .map(BodyRef::of)
                .filter(body -> body.number() != 0)
                .collect(Collectors.toSet()));
        for (Span span : wanted) {
            add(span, missing);
        }
        flush();
    }

    private void add(Span span, Set<BodyRef> missing) throws IOException {
        byte[] from = span.from();
        int first = 0;
        for (int at = 0; at < span.rows().size(); at++) {
            Span.Row row = span.rows().get(at);
            if (bytes > ENTRY_BYTES) {
                if (at > first) {
                    spans.add(span.between(from, row.key(), span.rows().subList(first, at)));
                    from = row.key();
                    first = at;
                }
                flush();
            }
            bytes += row.key().length + row.value().length;
            if (span.hasBodies() && missing.remove(BodyRef.of(row))) {
                bodies.put(BodyRef.of(row), read(row.bodyId()));
            }
        }
        spans.add(span.between(
                from, span.to(), span.rows().subList(first, span.rows().size())));
        bytes += span.withoutRows().size();
        if (bytes > ENTRY_BYTES) {
            flush();
        }
    }

    /// A long body is sent ahead in pieces.
    NewBody read(long bodyId) throws IOException {
        try (MailStore.Body body = source.bodies().open(bodyId)) {
            if (body.length() <= Limits.INLINE_BYTES_MAX) {
                bytes += (int) body.length();
                return piece(body, 0);
            }
            long stagedId = STAGED_IDS.nextLong();
            CRC32C sum = new CRC32C();
            for (long at = 0; at < body.length(); at += Limits.INLINE_BYTES_MAX) {
                NewBody.Inline piece = piece(body, at);
                sum.update(piece.bytes());
                pieces.add(new Action.Piece(stagedId, at, piece));
                if (pieces.size() * Limits.INLINE_BYTES_MAX >= ENTRY_BYTES) {
                    execute(new MoveStep.Ranges(pieces, Map.of(), List.of()));
                    pieces.clear();
                }
            }
            bytes += pieces.size() * Limits.INLINE_BYTES_MAX;
            return new NewBody.Staged(stagedId, body.length(), (int) sum.getValue());
        }
    }

    private static NewBody.Inline piece(MailStore.Body body, long at) {
        byte[] piece = new byte[(int) Math.min(Limits.INLINE_BYTES_MAX, body.length() - at)];
        int _ = body.read(at, piece, 0, piece.length);
        return new NewBody.Inline(piece);
    }

    void flush() throws IOException {
        if (!spans.isEmpty() || !pieces.isEmpty()) {
            execute(new MoveStep.Ranges(pieces, bodies, spans));
        }
        pieces.clear();
        bodies.clear();
        spans.clear();
        bytes = 0;
    }

    private void execute(MoveStep step) throws IOException {
        pace.sending(MoveCodec.bodyBytes(step));
        target.execute(step);
    }
}
