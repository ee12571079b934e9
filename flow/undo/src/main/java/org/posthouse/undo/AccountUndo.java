package org.posthouse.undo;

import java.util.random.RandomGenerator;
import org.posthouse.budget.Actor;
import org.posthouse.budget.Budget;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.activity.AccountChange;
import org.posthouse.mailstore.activity.ActivityLog;
import org.posthouse.mailstore.activity.TrackedRecord;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordKinds;
import org.posthouse.mailstore.records.StoreKinds;
import org.posthouse.mailstore.records.VersionedKind;
import org.posthouse.undo.Trail.By;
import org.posthouse.undo.UndoReport.Tally;

/// Takes back what some logins did to an account. Its own changes go into the history like any others, and it
/// reads on before each step. So it keeps no progress, and a repeat does only what is left.
final class AccountUndo {
    static final String PROTOCOL = "undo";
    private static final int ATTEMPTS_MAX = 10;

    private final OwnedAccount account;
    private final UndoFeature.Order order;
    private final FolderTrails folders = new FolderTrails();
    private final MessageTrails messages = new MessageTrails(folders);
    private final RecordTrails records;
    private final RuleUndo rules;
    private String nextKey;
    private MessageUndo mail;
    private FolderUndo tree;

    AccountUndo(OwnedAccount account, UndoFeature.Order order, VersionedKind<?> identities) {
        this.account = account;
        this.order = order;
        this.records = new RecordTrails(account);
        this.rules = new RuleUndo(account, records, identities);
        this.nextKey = order.which().firstKey();
    }

    /// @param asker a user, an operator or a token, under whom the changes are recorded
    UndoReport run(String asker, RandomGenerator random) {
        plan();
        CalendarUndo calendars = new CalendarUndo(account, records);
        Tally changes = new Tally(order.subjects());
        Tally conflicts = new Tally(order.subjects());
        mail.describe(tree, changes, conflicts);
        tree.describe(changes, conflicts);
        calendars.describe(changes, conflicts);
        rules.describe(changes, conflicts);
        String untracked = RecordKinds.nouns(this::hasUntracked);
        if (!untracked.isEmpty()) {
            conflicts.add("part of the account", "not in the history, so check it yourself: " + untracked);
        }
        account.requireHere();
        UndoReport report = new UndoReport(changes.list(), conflicts.list());
        return !order.carryOut()
                ? report
                : new Actor(asker, PROTOCOL, "", "").run(() -> {
                    carryOut(calendars, random);
                    return report;
                });
    }

    private boolean hasUntracked(RecordKind<?> kind) {
        String prefix = kind.storedKey("");
        return account.store().memos().read(account.records(kind).table(), prefix, prefix, 2).entrySet().stream()
                .anyMatch(memo ->
                        TrackedRecord.of(memo.getKey()).isEmpty() && kind.holds(memo.getKey(), memo.getValue()));
    }

    /// Rules go first, so that they divert no more mail. Grants are put right before any mail returns to a folder.
    private void carryOut(CalendarUndo calendars, RandomGenerator random) {
        long quota = order.ignoreQuota() ? 0 : account.user().quotaBytes();
        rules.carryOut();
        tree.build();
        plan();
        tree.restoreAccess();
        long recordBytes = account.records(StoreKinds.RECORD_BYTES).get("").orElse(0L);
        mail.restore(tree, quota == 0 ? 0 : Math.max(1, quota - recordBytes));
        plan();
        mail.flagAndMove(tree);
        tree.deleteSurplus();
        calendars.carryOut(quota, random);
    }

    private void plan() {
        // A plan holds only if the store that it saw is the one that the history describes.
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            account.requireHere();
            account.records(StoreKinds.ACTIVITY).entries(nextKey).forEach(row -> {
                Budget.count(500);
                nextKey = row.getKey() + "\0";
                follow(row.getKey(), row.getValue());
            });
            mail = new MessageUndo(account, messages, order.tookFromOthers());
            tree = new FolderUndo(account, folders, mail);
            if (account.records(StoreKinds.ACTIVITY).read("", nextKey, 1).isEmpty()) {
                account.requireHere();
                return;
            }
        }
        throw new StoreException(
                StoreException.Kind.OVERLOADED, "the account keeps changing; stop the device, or lock the user");
    }

    private void follow(String key, ActivityLog.Logged entry) {
        By by = entry.actor().protocol().equals(PROTOCOL) ? By.UNDO : By.OTHER;
        if (entry.seconds() >= order.which().sinceSeconds() && order.which().has(entry.actor())) {
            by = By.UNWANTED;
        }
        switch (entry.activity()) {
            case AccountChange.Added change -> messages.added(change, by);
            case AccountChange.Transferred change -> messages.transferred(change, by);
            case AccountChange.Removed change -> messages.removed(change, by);
            case AccountChange.Flagged change -> messages.flagged(change, by);
            case AccountChange.FolderChanged change -> folders.changed(change, by);
            case AccountChange.Granted change -> folders.granted(change, by);
            case AccountChange.Subscribed change -> folders.subscribed(change, by);
            case AccountChange.Annotated change -> folders.of(change.folder()).annotated |= by == By.UNWANTED;
            case AccountChange.RecordChanged change -> records.changed(key, change, by);
        }
    }
}
