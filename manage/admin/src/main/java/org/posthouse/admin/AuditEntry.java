package org.posthouse.admin;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.formats.Csv;
import org.posthouse.support.Redaction;

/// One action in the audit log. It is written in parts with the same id, which are joined when they are read.
///
/// @param time in ISO 8601, UTC, to the millisecond
/// @param who as [Caller#name], or an operator's certificate with the account that used it
/// @param from the client's IP address
/// @param via [#COMMAND_LINE], `console`, `api`, [#SCIM], [#OWN_PAGE] or `cluster`
/// @param what the command with its arguments, without secrets
/// @param outcome [#DONE], [#FAILED], [#DENIED], or [#STARTED] if its end is not known
/// @param reason why it failed or was denied
public record AuditEntry(
        String id,
        String time,
        String who,
        String from,
        String via,
        String what,
        String outcome,
        String reason,
        List<Difference> changes) {
    public static final String COMMAND_LINE = "command-line";
    public static final String OWN_PAGE = "own-page";
    public static final String SCIM = "scim";
    public static final String STARTED = "started";
    public static final String DONE = "done";
    public static final String FAILED = "failed";
    public static final String DENIED = "denied";

    /// Stands for a secret.
    public static final String HIDDEN = "(hidden)";

    private static final int TEXT_CHARS_MAX = 2000;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /// @param item its path in the image
    /// @param before and `after`: `""` where it does not exist
    public record Difference(String item, String before, String after) {
        public Difference {
            item = cut(item);
            before = cut(before);
            after = cut(after);
        }
    }

    public AuditEntry {
        id = cut(id);
        who = cut(who);
        what = cut(what);
        reason = cut(reason);
    }

    /// A new action. Its time is set when it is recorded.
    public static AuditEntry begin(String who, String from, String via, String what) {
        return new AuditEntry(UUID.randomUUID().toString(), "", who, from, via, what, STARTED, "", List.of());
    }

    /// With an outcome. A failure is not explained where it might quote a secret argument.
    public AuditEntry ended(String how, String why) {
        return new AuditEntry(
                id,
                time,
                who,
                from,
                via,
                what,
                how,
                how.equals(FAILED) && what.contains(HIDDEN) ? "" : Redaction.text(cut(why)),
                changes);
    }

    /// @param secret whether it is known to be one; it is also hidden if it looks like one
    public record Argument(String name, String value, boolean secret) {}

    /// A command as it is logged.
    public static String command(String name, List<Argument> arguments) {
        StringBuilder text = new StringBuilder(name);
        boolean valueOfSecret = false; // as in `settings set NAME VALUE`
        for (Argument argument : arguments) {
            boolean hidden = argument.secret
                    || ImageDiff.secret(argument.name)
                    || (valueOfSecret && argument.name.equals("value"));
            text.append(' ').append(argument.name).append('=').append(hidden ? HIDDEN : redacted(argument.value));
            valueOfSecret |= secretSetting(cut(argument.value));
        }
        return text.toString();
    }

    /// The path of a URL is often a webhook's key.
    static String redacted(String given) {
        String value = cut(given);
        String[] setting = value.split("=", 2);
        return setting.length == 2 && secretSetting(setting[0])
                ? setting[0] + "=" + HIDDEN
                : Redaction.text(value).replaceAll("(?i)(https?://[^/?\\s]+[/?])\\S+", "$1" + HIDDEN);
    }

    private static boolean secretSetting(String name) {
        return ImageDiff.secret(name.substring(name.lastIndexOf('/') + 1).strip());
    }

    AuditEntry with(String when, List<Difference> differences) {
        return new AuditEntry(id, when, who, from, via, what, outcome, reason, differences);
    }

    /// Sorts as time does.
    public static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }

    /// For spreadsheets: a row for each change.
    public static String csv(List<AuditEntry> entries) {
        StringBuilder csv = new StringBuilder(Csv.BOM)
                .append(Csv.row("time", "who", "from", "via", "what", "outcome", "reason", "item", "before", "after"));
        for (AuditEntry e : entries) {
            for (Difference change : e.changes.isEmpty() ? List.of(new Difference("", "", "")) : e.changes) {
                csv.append(Csv.row(
                        e.time,
                        e.who,
                        e.from,
                        e.via,
                        e.what,
                        e.outcome,
                        e.reason,
                        change.item,
                        change.before,
                        change.after));
            }
        }
        return csv.toString();
    }

    private static String cut(String text) {
        return text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX - 3) + "...";
    }

    /// Returns what a tenant may see of this entry: its own users' commands, and anybody's changes of what it has.
    ///
    /// @param all the names of its domains, and `tenants/` with its own
    /// @param since by name, in milliseconds since 1970; earlier entries are of another holder
    public Optional<AuditEntry> concerning(List<String> all, Map<String, Long> since) {
        List<String> names = all.stream()
                .filter(name -> time(since.getOrDefault(name, 0L)).compareTo(time) <= 0)
                .toList();
        List<Difference> own =
                changes.stream().filter(change -> isOf(change.item, names)).toList();
        if (who.contains("@") && !via.equals(COMMAND_LINE) && names.contains(Addresses.domain(who))) {
            return Optional.of(with(time, own));
        }
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(new AuditEntry(id, time, "an administrator", "", via, "a change", outcome, "", own));
    }

    /// @param item such as `users/ann@example.org/quotaBytes`
    private static boolean isOf(String item, List<String> names) {
        String[] path = item.split("[/ ]", 4);
        return path.length > 1
                && !item.matches("domains/[^/]*/tenant") // names the former holder
                && (path[0].equals("tenants")
                        ? names.contains("tenants/" + path[1]) && (path.length == 2 || !path[2].equals("providers"))
                        : names.contains(Addresses.domain(path[1])));
    }
}
