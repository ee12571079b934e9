package org.posthouse.delivery;

import java.time.Duration;
import java.util.Optional;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;

/// The way out of the cluster: whether mail may leave, and how it is queued. See [ClusterOutgoing].
@FunctionalInterface
public interface Outgoing {
    /// Refuses all mail for other domains.
    Outgoing NONE = _ -> Optional.of(Answer.RELAYING_DENIED);

    /// Returns why a virtual server on this node takes no mail for other domains; empty if it does.
    Optional<Answer> refusal(String virtualServer);

    /// Commits a message that has recipients for the queue.
    ///
    /// @throws StoreException as [MailStore#execute] does
    default Action.Delivered enqueue(MailStore store, Action.Enqueue message, Duration deadline) {
        return store.execute(CommandId.NONE, message, deadline);
    }
}
