package org.posthouse.mailstore.erased;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.posthouse.cluster.tables.ErasedUsers;
import org.posthouse.mail.Hashing;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.service.MailStore;

/// An entry of the ledger. It never changes, and means the same in any store or backup.
///
/// @param account see [ErasedUsers#key]
/// @param millis since 1970; what an account gets later is not meant
/// @param prints one after the other, as [#print] makes them
public record Tombstone(Kind kind, String account, long millis, String prints) {
    public static final String TABLE = "erased";

    /// By [#key].
    public static final RecordKind<Tombstone> ALL =
            RecordKind.ofServer(TABLE + "/entry/", RecordCodec.json(Tombstone.class), RecordLifetime.PERMANENT);

    /// Copies of those that the backup does not have yet.
    public static final RecordKind<Tombstone> UNSENT =
            RecordKind.ofServer(TABLE + "/unsent/", RecordCodec.json(Tombstone.class), RecordLifetime.TRANSIENT);

    /// How many fit into one log entry.
    public static final int AT_ONCE = 20;

    static final int MARK_CHARS = 16;
    static final int DIGEST_CHARS = 32;
    static final int PRINT_CHARS = MARK_CHARS + DIGEST_CHARS;

    /// The digest of a body that was damaged.
    static final String UNREADABLE = "0".repeat(DIGEST_CHARS);

    private static final int PRINTS_MAX = 100;

    public enum Kind {
        /// The whole account. In place of prints it may say which holders of an address: see [ErasedUsers#isAmong].
        USER,
        MAIL,
        /// Taken into the quarantine. The prints have the date 0, since all copies of an account go.
        TAKEN,
        /// Ends an earlier [#TAKEN].
        RELEASED
    }

    public String key() {
        byte[] hash = Hashing.sha256().digest((kind + " " + account + " " + millis + " " + prints).getBytes(UTF_8));
        return HexFormat.of().formatHex(hash, 0, DIGEST_CHARS / 2);
    }

    /// Returns a message's fingerprint: a mark by which lists of messages are searched, and a digest that decides.
    ///
    /// @return empty if no message has the body any more
    public static Optional<String> print(MailStore store, long bodyId, long dateSeconds) {
        return store.bodies().find(bodyId).map(body -> {
            String mark = HexFormat.of().toHexDigits(mark(dateSeconds, body));
            try (OpenBody open = store.bodies().open(bodyId)) {
                return mark + digest(open.stream(0, open.length()));
            } catch (IOException _) {
                return mark + UNREADABLE;
            } catch (StoreException e) {
                e.rethrowUnless(StoreException.Kind.CORRUPT, StoreException.Kind.GONE);
                return mark + UNREADABLE;
            }
        });
    }

    /// Enters messages in a store's ledger, before they are removed. It needs `Capability.ERASURE`.
    ///
    /// @param prints by the account's name in the store
    public static void record(MailStore store, Kind kind, long millis, Map<String, List<String>> prints) {
        List<Tombstone> entries = new ArrayList<>();
        prints.forEach((account, all) -> all.stream()
                .distinct()
                .gather(Gatherers.windowFixed(PRINTS_MAX))
                .forEach(some ->
                        entries.add(new Tombstone(kind, ErasedUsers.key(account), millis, String.join("", some)))));
        entries.stream().gather(Gatherers.windowFixed(AT_ONCE)).forEach(some -> {
            Map<String, String> changes = new HashMap<>();
            for (Tombstone each : some) {
                changes.putAll(ALL.putting(each.key(), each));
                changes.putAll(UNSENT.putting(each.key(), each));
            }
            ALL.in(store).write(changes);
        });
    }

    static long mark(long dateSeconds, KeptBody body) {
        long odd = 0x9e3779b97f4a7c15L;
        return ((dateSeconds * odd + body.length()) * odd + body.crc32c()) * odd;
    }

    static String digest(InputStream bytes) throws IOException {
        MessageDigest digest = Hashing.sha256();
        new DigestInputStream(bytes, digest).transferTo(OutputStream.nullOutputStream());
        return HexFormat.of().formatHex(digest.digest(), 0, DIGEST_CHARS / 2);
    }
}
