package org.posthouse.mailstore.erased;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.erased.Tombstone.Kind;

/// Finds messages in some entries of the ledger, with 16 bytes of heap for each print.
public final class ErasedMail {
    /// A key's low bits number its print, and the others are those of the mark.
    private static final long NUMBER = (1L << 28) - 1;

    private final long[] keys;
    private final Tombstone[] entries;
    private final int[] offsets;

    /// Opens a message's bytes.
    public interface Bytes {
        InputStream open() throws IOException;
    }

    private record Match(Tombstone entry, String digest) {}

    ErasedMail(List<Tombstone> all) {
        int count = all.stream()
                .mapToInt(entry -> entry.prints().length() / Tombstone.PRINT_CHARS)
                .sum();
        keys = new long[count];
        entries = new Tombstone[count];
        offsets = new int[count];
        int number = 0;
        for (Tombstone entry : all) {
            for (int at = 0; at < entry.prints().length(); at += Tombstone.PRINT_CHARS, number++) {
                entries[number] = entry;
                offsets[number] = at;
                keys[number] = (mark(number) & ~NUMBER) | number;
            }
        }
        Arrays.sort(keys);
    }

    public boolean isEmpty() {
        return keys.length == 0;
    }

    /// Whether a message of this date, length and checksum was erased.
    public boolean mayHave(long dateSeconds, KeptBody body) {
        return matches(dateSeconds, body).stream().anyMatch(match -> match.entry.kind() == Kind.MAIL);
    }

    /// Says why a message must not come back. Its bytes are read only if date, length and checksum are an entry's.
    ///
    /// @param savedSeconds when its account got it
    /// @return [Kind#MAIL] or [Kind#TAKEN]
    public Optional<Kind> find(long dateSeconds, long savedSeconds, KeptBody body, Bytes bytes) throws IOException {
        List<Match> matches = matches(dateSeconds, body);
        matches.addAll(matches(0, body));
        matches.removeIf(match -> savedSeconds > match.entry.millis() / 1000);
        if (matches.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = bytes.open()) {
            String digest = Tombstone.digest(in);
            matches.removeIf(match -> !match.digest.equals(digest) && !match.digest.equals(Tombstone.UNREADABLE));
        }
        return latest(matches, Kind.MAIL) >= 0
                ? Optional.of(Kind.MAIL)
                : Optional.of(Kind.TAKEN).filter(_ -> latest(matches, Kind.TAKEN) > latest(matches, Kind.RELEASED));
    }

    private static long latest(List<Match> matches, Kind kind) {
        return matches.stream()
                .filter(match -> match.entry.kind() == kind)
                .mapToLong(match -> match.entry.millis())
                .max()
                .orElse(-1);
    }

    private List<Match> matches(long dateSeconds, KeptBody body) {
        long mark = Tombstone.mark(dateSeconds, body);
        int found = Arrays.binarySearch(keys, mark & ~NUMBER);
        List<Match> matches = new ArrayList<>();
        for (int at = found < 0 ? -found - 1 : found; at < keys.length && ((keys[at] ^ mark) & ~NUMBER) == 0; at++) {
            int number = (int) (keys[at] & NUMBER);
            if (mark(number) == mark) {
                int from = offsets[number] + Tombstone.MARK_CHARS;
                matches.add(new Match(
                        entries[number], entries[number].prints().substring(from, from + Tombstone.DIGEST_CHARS)));
            }
        }
        return matches;
    }

    private long mark(int number) {
        return HexFormat.fromHexDigitsToLong(
                entries[number].prints(), offsets[number], offsets[number] + Tombstone.MARK_CHARS);
    }
}
