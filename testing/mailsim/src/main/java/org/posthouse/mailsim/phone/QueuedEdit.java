package org.posthouse.mailsim.phone;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.mailsim.model.ExpectedItems;
import org.posthouse.mailsim.model.SeenItem;

/// What the phone has yet to tell the server, or to hear the answer to. It keeps the model informed.
final class QueuedEdit {
    /// For which the manual promises that a repeated message is recognized.
    private static final Duration SENT_MAIL_KNOWN = Duration.ofDays(30);

    final Verb verb;
    final PhoneItem item;

    /// The new values. The user may change them between two attempts.
    final SortedMap<String, String> fields;

    final String clientId;

    /// The message that it replies to, or the folder that it moves to.
    Optional<PhoneItem> other = Optional.empty();

    /// Whether an attempt has failed on the server's side, and so may have been left half done.
    boolean interrupted;

    private final PhoneAccount account;
    private final PhoneAccount recipient;
    private final SortedMap<String, ExpectedItems.Write> writes = new TreeMap<>();
    private final SortedMap<String, ExpectedItems.Write> delivered = new TreeMap<>();
    private long firstTick;
    private long firstNanos;
    private boolean triedAtRisk;

    enum Verb {
        ADD,
        CHANGE,
        DELETE,
        MOVE,
        SEND,
        FOLDER_CREATE,
        FOLDER_UPDATE,
        FOLDER_DELETE
    }

    QueuedEdit(
            PhoneAccount account,
            PhoneAccount recipient,
            String clientId,
            Verb verb,
            PhoneItem item,
            Map<String, String> fields) {
        this.account = account;
        this.recipient = recipient;
        this.clientId = clientId;
        this.verb = verb;
        this.item = item;
        this.fields = new TreeMap<>(fields);
    }

    boolean goesBySync() {
        return verb == Verb.ADD || verb == Verb.CHANGE || verb == Verb.DELETE;
    }

    /// Whether it sends a message, which may be a draft.
    boolean sends() {
        return verb != Verb.MOVE && SeenItem.SENT.equals(fields.get(SeenItem.PLACE));
    }

    /// Notes that a request with it is about to leave.
    void tried() {
        ExpectedItems expected = account.expected;
        if (firstTick == 0) {
            firstTick = expected.now();
            firstNanos = System.nanoTime();
            if (sends() && account.sendsAfterFailure.containsKey(item.label)) {
                countSendAfterFailure();
            }
        }
        note(expected, writes, fields, true);
        if (!sends()) {
            return;
        }
        note(recipient.expected, delivered, PhoneAccount.newMail(SeenItem.INBOX, fields.get(SeenItem.TEXT)), false);
        if (expected.restoredSince(firstTick)
                || (triedAtRisk && expected.restoredOrRecoveredSince(firstTick))
                || System.nanoTime() - firstNanos > SENT_MAIL_KNOWN.toNanos()) {
            // The cluster cannot know of the first attempt.
            expected.forget(item.label);
            recipient.expected.forget(item.label);
        }
        triedAtRisk |= account.story.atRisk;
    }

    /// A refused edit becomes a second draft. If the desktop undeletes the first, the user can send both.
    private void countSendAfterFailure() {
        if (account.sendsAfterFailure.merge(item.label, 1, Integer::sum) > 1) {
            recipient.expected.forget(item.label);
        }
    }

    private void note(
            ExpectedItems expected, Map<String, ExpectedItems.Write> open, Map<String, String> values, boolean own) {
        values.forEach((field, value) -> {
            ExpectedItems.Write earlier = open.get(field);
            if (earlier != null && earlier.value().equals(value)) {
                earlier.tried();
                return;
            }
            if (earlier != null) {
                earlier.end(false);
            }
            open.put(field, expected.begin(item.label, field, value, own, expected.now()));
        });
    }

    long firstTick() {
        return firstTick;
    }

    /// Ends it with the server's answer. Only another client can be the reason why an edit has no effect. The answers
    /// to a deletion, and to a repeated `Add` of an event or card, do not tell of such a conflict.
    void answered(boolean accepted) {
        boolean silent = verb == Verb.DELETE || (verb == Verb.ADD && ItemXml.in(item.place()) != ItemXml.MAIL);
        end(!conflicts() || (accepted && !silent));
    }

    /// Whether something else may have changed its item since the phone has got that.
    boolean conflicts() {
        return !account.expected.untouchedSince(item.label, item.place(), item.knownAt);
    }

    /// Ends it with an open outcome.
    void dropped() {
        if (sends() && verb != Verb.SEND && firstTick != 0) {
            account.expected.forget(item.label); // It may be among the sent messages, and still a draft.
            account.sendsAfterFailure.putIfAbsent(item.label, 0);
        }
        end(false);
    }

    private void end(boolean done) {
        writes.values().forEach(write -> write.end(done));
        delivered.values().forEach(write -> write.end(done));
    }

    @Override
    public String toString() {
        return verb + " of " + item.label + " " + fields;
    }
}
