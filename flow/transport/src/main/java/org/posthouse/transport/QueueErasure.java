package org.posthouse.transport;

import java.util.List;
import java.util.Optional;
import org.posthouse.delivery.Trace;
import org.posthouse.directory.Redirect;
import org.posthouse.feature.EraseStep;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.service.MailStore;

/// Takes erased mail out of a queue, without a bounce, which would quote it.
public final class QueueErasure {
    public static final EraseStep STEP = new EraseStep("queued messages", QueueErasure::erase);

    private QueueErasure() {}

    private static long erase(EraseStep.Scope scope) {
        MailStore store = scope.store();
        long count = 0;
        for (List<Queued> page = store.deliveries().queued(0, Records.PAGE);
                !page.isEmpty();
                page = store.deliveries().queued(page.getLast().number(), Records.PAGE)) {
            for (Queued message : page) {
                List<String> whom = message.onward().stream()
                        .filter(onward -> scope.covers(account(message, onward), Redirect.addressIn(onward.user())))
                        .map(Action.Onward::user)
                        .toList();
                if (!whom.isEmpty()
                        && scope.matches(message.bodyId(), message.stamp().seconds())) {
                    var passed = new Action.Passed(message.number(), whom, Optional.empty());
                    Action.Done _ = store.execute(CommandId.NONE, passed, Records.DEADLINE);
                    Trace.note(message, Trace.Event.DELETED, whom, "erased by an administrator");
                    count++;
                }
            }
        }
        return count;
    }

    /// A journal report is the archive's, whoever has sent the message.
    private static String account(Queued message, Action.Onward onward) {
        boolean report = onward.attributes().has(Attributes.JOURNAL)
                || Redirect.of(onward.user())
                        .filter(way -> way.kind() == Redirect.Kind.JOURNAL)
                        .isPresent();
        return report ? "" : message.attributes().get(Attributes.ACCOUNT).orElse("");
    }
}
