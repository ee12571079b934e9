package org.posthouse.undo;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.posthouse.calendars.CollectionId;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.activity.AccountChange;
import org.posthouse.mailstore.activity.TrackedRecord;

/// Puts an entry of the history into words.
///
/// @param verb such as `moved`
/// @param count of messages, or 1
record ActivityText(String verb, long count, String what) {
    /// Empty if the entry changed nothing, or only goes with another.
    static Optional<ActivityText> of(
            AccountChange activity, LongFunction<String> folders, UnaryOperator<String> people) {
        return Optional.ofNullable(
                switch (activity) {
                    case AccountChange.Added a ->
                        messages("added", a.uids().count(), "to " + folders.apply(a.folder()));
                    case AccountChange.Transferred a ->
                        messages(
                                a.how().name().toLowerCase(Locale.ROOT),
                                a.uids().count(),
                                "from " + folders.apply(a.folder()) + " to " + folders.apply(a.toFolder()));
                    case AccountChange.Removed a ->
                        messages("deleted", a.uids().count(), "from " + folders.apply(a.folder()));
                    case AccountChange.Flagged a -> flagged(a, folders.apply(a.folder()));
                    case AccountChange.FolderChanged a ->
                        folder(a.before().name(), a.after().name());
                    case AccountChange.Granted a ->
                        a.before().equals(a.after())
                                ? null
                                : new ActivityText(
                                        a.after().equals(Rights.NONE) ? "unshared" : "shared",
                                        1,
                                        folders.apply(a.folder()) + " with " + people.apply(a.identifier()));
                    case AccountChange.Subscribed a ->
                        a.before() == a.after()
                                ? null
                                : new ActivityText(a.after() ? "subscribed" : "unsubscribed", 1, a.name());
                    case AccountChange.Annotated a ->
                        new ActivityText("changed", 1, "the metadata of " + folders.apply(a.folder()));
                    case AccountChange.RecordChanged a -> record(a);
                });
    }

    private static ActivityText messages(String verb, long count, String where) {
        return count == 0
                ? null
                : new ActivityText(verb, count, count + (count == 1 ? " message " : " messages ") + where);
    }

    private static ActivityText flagged(AccountChange.Flagged change, String folder) {
        List<String> words = new ArrayList<>();
        UidSet all = UidSet.range(1, 0xffffffffL);
        UidSet untouched = all;
        for (AccountChange.Toggled each : change.changes()) {
            each.added().names().forEach(flag -> words.add("+" + flag));
            each.removed().names().forEach(flag -> words.add("-" + flag));
            untouched = untouched.minus(each.uids());
        }
        String flags = words.stream().limit(10).collect(Collectors.joining(" "));
        return messages("flagged", all.count() - untouched.count(), "in " + folder + ": " + flags);
    }

    private static ActivityText folder(String before, String after) {
        if (before.isEmpty() || after.isEmpty()) {
            return new ActivityText(before.isEmpty() ? "added" : "deleted", 1, "the folder " + before + after);
        }
        return new ActivityText("renamed", 1, "the folder " + before + " to " + after);
    }

    private static ActivityText record(AccountChange.RecordChanged change) {
        TrackedRecord kind = TrackedRecord.of(change.key()).orElseThrow();
        String noun = noun(kind, kind.key(change.key()));
        String one = ("aeio".indexOf(noun.charAt(0)) < 0 ? "a " : "an ") + noun;
        return switch (kind) {
            case SCRIPT_SOURCE -> null;
            case ACTIVE_SCRIPT -> new ActivityText(change.after() == 0 ? "deactivated" : "activated", 1, one);
            case CALENDAR_GRANTS, VACATION -> new ActivityText("changed", 1, one);
            case ITEM, COLLECTION, SCRIPT, SENDER, IDENTITY ->
                new ActivityText(change.before() == 0 ? "added" : change.after() == 0 ? "deleted" : "changed", 1, one);
        };
    }

    static String noun(TrackedRecord kind, String key) {
        return switch (kind) {
            case ITEM -> isCalendar(key) ? "event" : "contact";
            case COLLECTION -> isCalendar(key) ? "calendar" : "address book";
            case CALENDAR_GRANTS -> "calendar or address book share";
            case SCRIPT, SCRIPT_SOURCE, ACTIVE_SCRIPT -> "script";
            case VACATION -> "out-of-office message";
            case SENDER -> "allowed or blocked sender";
            case IDENTITY -> "sending profile";
        };
    }

    private static boolean isCalendar(String key) {
        return CollectionId.ofKey(key).type() == CollectionId.Type.CALENDAR;
    }
}
