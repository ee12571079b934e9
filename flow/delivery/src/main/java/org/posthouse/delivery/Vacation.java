package org.posthouse.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordLifetime;

/// What a user has set for [VacationReplies].
///
/// @param version rises with each change; whoever was told of an earlier one is told again
/// @param to the first moment that is not in it
public record Vacation(
        long version,
        boolean enabled,
        Optional<Instant> from,
        Optional<Instant> to,
        Optional<String> subject,
        Optional<String> text,
        Optional<String> html) {
    /// One record, under the empty key.
    public static final RecordKind<Vacation> KIND =
            RecordKind.ofUser("vacation", new RecordCodec<>(Vacation::memo, Vacation::parse), RecordLifetime.PERMANENT);

    private static final Vacation NONE = new Vacation(
            0, false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /// As it is stored; not enabled for a user who never set one.
    public static Vacation of(MailStore store, String user) {
        return KIND.in(store, user).get("").orElse(NONE);
    }

    /// The one that answers mail. A team mailbox or locked user has none, since nobody could log in to end it.
    public static Vacation inForce(DirectoryImage directory, MailStore store, String user) {
        String address = directory.currentAddress(user);
        return directory.isTeam(address) || directory.isLocked(address) ? NONE : of(store, user);
    }

    /// Switches a user's off. The record stays, or a restore would bring the old one back.
    public static void end(MailStore store, String user) {
        Vacation old = of(store, user);
        if (old.enabled) {
            KIND.in(store, user)
                    .put("", new Vacation(old.version + 1, false, old.from, old.to, old.subject, old.text, old.html));
        }
    }

    /// Brings back earlier settings, as a new version.
    public static void restore(MailStore store, String user, Optional<Vacation> earlier) {
        Vacation old = earlier.orElse(NONE);
        long version = of(store, user).version + 1;
        KIND.in(store, user)
                .put("", new Vacation(version, old.enabled, old.from, old.to, old.subject, old.text, old.html));
    }

    private static Vacation parse(String memo) {
        List<Optional<String>> words = Stream.of(memo.split(" ", -1))
                .map(word -> Optional.of(word)
                        .filter(some -> some.startsWith("="))
                        .map(some -> URLDecoder.decode(some.substring(1), UTF_8)))
                .toList();
        return new Vacation(
                Long.parseLong(words.get(0).orElseThrow()),
                Boolean.parseBoolean(words.get(1).orElseThrow()),
                words.get(2).map(Instant::parse),
                words.get(3).map(Instant::parse),
                words.get(4),
                words.get(5),
                words.get(6));
    }

    private String memo() {
        return Stream.of(Optional.of(version), Optional.of(enabled), from, to, subject, text, html)
                .map(word -> word.map(some -> "=" + URLEncoder.encode(some.toString(), UTF_8))
                        .orElse("-"))
                .collect(Collectors.joining(" "));
    }

    public boolean covers(Instant time) {
        return enabled
                && from.filter(time::isBefore).isEmpty()
                && to.map(time::isBefore).orElse(true);
    }
}
