package org.posthouse.feature;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.MailMove;
import org.posthouse.cluster.ResourceType;
import org.posthouse.jobs.Tick;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.service.MailStore;

/// Lists what a feature brings to a node. Each list is read once. A feature that has a say in
/// incoming mail implements `DeliveryFeature` instead.
public interface Feature {
    /// Returns the calls, notices and streams that the feature serves.
    default List<Offer> calls() {
        return List.of();
    }

    default List<Tick> ticks() {
        return List.of();
    }

    default List<ResourceType<ServiceContext>> resourceTypes() {
        return List.of();
    }

    /// Returns the steps that take deleted data out of files which the feature keeps outside the store.
    default List<WipeStep> wipeSteps() {
        return List.of();
    }

    /// Returns the steps that delete what the feature keeps in a store of erased mail or an erased person.
    default List<EraseStep> eraseSteps() {
        return List.of();
    }

    default List<MailNotes<?>> mailNotes() {
        return List.of();
    }

    /// Runs once the node has started, before the feature's first tick.
    default void start() throws IOException {}

    /// Runs before a planned move takes a virtual server from this node. The move waits for it.
    default void beforeLeaving(String virtualServer) {}

    /// Names an unfinished job in the source's store that would miss the mail of a move. The switch waits for it.
    default Optional<String> jobBefore(MailMove move, MailStore source) {
        return Optional.empty();
    }
}
