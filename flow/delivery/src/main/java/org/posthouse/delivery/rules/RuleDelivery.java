package org.posthouse.delivery.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.posthouse.budget.Budget;
import org.posthouse.budget.Computing;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.DeliveryHead;
import org.posthouse.delivery.DeliveryPlan;
import org.posthouse.delivery.DeliveryStep;
import org.posthouse.delivery.IncomingMail;
import org.posthouse.delivery.SentCopies;
import org.posthouse.delivery.Targets;
import org.posthouse.delivery.Trace;
import org.posthouse.delivery.journal.JournalRules;
import org.posthouse.delivery.rules.RuleDecision.Copy;
import org.posthouse.delivery.senders.UserSenders;
import org.posthouse.directory.FolderAddress;
import org.posthouse.mail.Flags;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.service.DeliveryRecords;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.sieve.SieveAction;
import org.posthouse.sieve.SieveMessage;

/// One attempt at a delivery in which some recipient has scripts. It decides for all, records the decisions that take
/// more than the delivery's own log entry, and then commits. A retry replays what is recorded.
final class RuleDelivery {
    /// Longer than the store remembers a delivery id.

    private static final int RECIPIENTS_AT_ONCE = 8;
    private static final String TOO_LARGE = "the actions are too large together";

    private final SieveRules rules;
    private final MailStore store;
    private final DeliveryHead head;
    private final ClusterImage image;
    private final String key;
    private final List<Addressee> addressees;

    /// One of [DeliveryHead#users].
    private final class Addressee {
        final String user;
        final boolean scripted;
        Optional<String> active = Optional.empty();
        RuleDecision decision;
        boolean recorded;
        RuleRecipient recipient;
        RuleDecider decider;

        Addressee(String name) {
            user = image.directory().currentAddress(name);
            boolean person = FolderAddress.of(name).isEmpty();
            if (person) {
                active = SieveScripts.ACTIVE.in(store, user).get("");
                // Also without scripts, since they may have been switched off after an earlier attempt.
                decision = RuleDecision.KIND
                        .in(store, user)
                        .get(key)
                        .map(ExpiringRecords.Timed::value)
                        .orElse(null);
                recorded = decision != null;
            }
            scripted = person
                    && (active.isPresent()
                            || head.attributes().has(DeliveryHead.FORWARDED)
                            || SieveRules.hasAdminScript(image, user));
        }
    }

    RuleDelivery(SieveRules rules, MailStore store, DeliveryHead head) {
        this.rules = rules;
        this.store = store;
        this.head = head;
        image = rules.image.get();
        key = head.deliveryId();
        addressees = head.users().stream().map(Addressee::new).toList();
    }

    boolean applies() {
        return addressees.stream().anyMatch(each -> each.scripted || each.recorded);
    }

    /// Whether an earlier attempt has recorded a decision.
    boolean begun() {
        return addressees.stream().anyMatch(each -> each.recorded);
    }

    /// Returns the users who have the message, and not as junk.
    private List<String> keeping() {
        return addressees.stream()
                .filter(each -> !each.recipient.head().attributes().has(Attributes.JUNK))
                .filter(each -> each.decision.copies().stream()
                        .anyMatch(copy ->
                                copy.owner().isEmpty() && !Targets.isJunkOrTrash(store, each.user, copy.mailbox())))
                .map(each -> each.user)
                .toList();
    }

    /// Files the message, or refuses it if all recipients reject it.
    void commit(IncomingMail mail) throws IOException {
        SieveMessage message = read(mail);
        Action.Likeness likeness = mail.likeness();
        Epoch epoch = store.enter();
        var budget = new ScriptBudget(
                addressees.stream().filter(each -> each.scripted).count(), message.length());
        int decided = 0;
        for (Addressee each : addressees) {
            Attributes own = new UserSenders(store, each.user).apply(key, head.sender(), head.attributes());
            each.recipient = new RuleRecipient(rules, image, store, head.with(key, own), each.user, message, budget);
            if (!each.recorded) {
                decide(each);
            }
            if (++decided % RECIPIENTS_AT_ONCE == 0) {
                Computing.giveWay();
            }
        }
        Budget.rest();
        Optional<Answer> refusal = refusal();
        if (refusal.isPresent()) {
            store.confirm(epoch);
            addressees.forEach(
                    each -> each.recipient.trace(Trace.Event.REFUSED, List.of(each.user), each.decision.dropped()));
            mail.refuse(refusal.get());
            return;
        }
        List<String> answering = Budget.finish(() -> carryOut(mail.body(), likeness));
        mail.markFiled(new IncomingMail.Filed(answering, this::keeping, message::header));
        mail.later(DeliveryStep.Stage.DUPLICATES, _ -> rememberDuplicates());
    }

    /// Commits all decisions, and returns who may send an out-of-office reply.
    private List<String> carryOut(NewBody body, Action.Likeness likeness) throws IOException {
        addressees.forEach(this::record);
        commitShared(body, likeness);
        List<String> answering = new ArrayList<>();
        for (int i = 0; i < addressees.size(); i++) {
            Addressee each = addressees.get(i);
            if (each.recorded) {
                new RuleActions(each.recipient, each.decision).commit(likeness.only(List.of(i)));
            }
            if (wantsOutOfOffice(each.decision)) {
                answering.add(each.user);
            }
        }
        return answering;
    }

    private static SieveMessage read(IncomingMail mail) {
        if (mail.body() instanceof NewBody.Inline inline) {
            return SieveMessage.of(inline.bytes());
        }
        OpenBody staged = mail.staged();
        return SieveMessage.of(mail.body().length(), (at, into) -> staged.read(at, into, 0, into.length));
    }

    private void rememberDuplicates() {
        for (Addressee each : addressees) {
            if (!each.decision.duplicates().isEmpty()) {
                each.recipient.records(RuleRecipient.DUPLICATES).putAll(each.decision.duplicates(), key);
            }
        }
    }

    private static boolean wantsOutOfOffice(RuleDecision decision) {
        return (decision.dropped().isEmpty() || !decision.forwards().isEmpty())
                && decision.notices().stream().allMatch(notice -> notice.once().isEmpty());
    }

    private void decide(Addressee each) throws IOException {
        if (each.scripted) {
            RuleDecider decider = new RuleDecider(each.recipient);
            each.decision = decider.decide(each.active);
            if (!each.recipient.budget().mayKeep(each.decision)) {
                decider = new RuleDecider(each.recipient);
                each.decision = decider.failed(SieveAction.Origin.NONE, TOO_LARGE);
            }
            // If an earlier attempt has filed the message, its script wanted no more than that.
            if (each.decision.plain() || !hasMessage(each.user)) {
                each.decider = decider;
                return;
            }
        }
        each.decision = RuleDecision.of(each.recipient.keep(List.of(), List.of(), ""));
    }

    private boolean hasMessage(String user) {
        return DeliveryRecords.reachedAll(store, List.of(new Action.Target(user, MailboxNames.INBOX, Flags.NONE)), key);
    }

    /// SMTP has one reply for all recipients.
    private Optional<Answer> refusal() {
        Optional<Answer> first = refusal(addressees.getFirst());
        return first.filter(
                _ -> head.onward().stream().allMatch(each -> JournalRules.isArchive(each) || SentCopies.isCopy(each))
                        && !head.attributes().has(DeliveryHead.PARTIAL)
                        && addressees.stream().allMatch(each -> refusal(each).equals(first)));
    }

    private static Optional<Answer> refusal(Addressee each) {
        return each.decider == null ? Optional.empty() : each.decider.refusal();
    }

    private void record(Addressee each) {
        if (each.decider == null || each.decision.plain()) {
            return;
        }
        try {
            each.decision = each.recipient
                    .records(RuleDecision.KIND)
                    .putIfAbsent(key, each.decision, RuleDecision.KEPT_SECONDS);
            each.recorded = true;
        } catch (StoreException e) {
            e.rethrowUnless(StoreException.Kind.LIMIT);
            each.decision = each.decider.failed(SieveAction.Origin.NONE, TOO_LARGE);
        }
    }

    /// The delivery's own entry: all unchanged copies, and the recipients for the queue.
    private void commitShared(NewBody body, Action.Likeness likeness) {
        List<Action.Target> targets = new ArrayList<>();
        List<String> causes = new ArrayList<>();
        List<Integer> keys = new ArrayList<>();
        for (int i = 0; i < addressees.size(); i++) {
            Addressee each = addressees.get(i);
            for (Copy copy : each.decision.copies()) {
                if (!each.recorded || copy.plain()) {
                    targets.add(
                            each.recipient.target(each.recorded ? RuleActions.current(each.recipient, copy) : copy));
                    causes.add(copy.by());
                    keys.add(i);
                }
            }
        }
        IntStream.range(0, head.onward().size()).forEach(i -> keys.add(addressees.size() + i));
        if (!keys.isEmpty()) {
            var plan = new DeliveryPlan(key, head.sender(), targets, head.onward(), head.attributes(), head.stamp());
            Trace.delivered(plan, plan.commit(store, rules.outgoing, body, likeness.only(keys)), causes::get);
        }
    }
}
