package org.posthouse.cluster.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Outsider;
import org.posthouse.cluster.directory.DirectoryDecisions;

/// An operator lets somebody in, or shuts somebody out.
public sealed interface AccessCommand extends Command.Family {
    /// No more are admitted under new names; an eviction is never refused for lack of room.
    int OUTSIDERS_MAX = 2_000;

    /// Notes the certificate that a front end or operator was given.
    record AdmitOutsider(String peer, String fingerprint) implements AccessCommand {}

    /// Has all certificates with that name refused.
    record EvictOutsider(String peer) implements AccessCommand {}

    /// Ends the sessions of a user.
    record SignOut(String address) implements AccessCommand {}

    @Override
    default Origin givenBy() {
        return switch (this) {
            case AdmitOutsider _, EvictOutsider _, SignOut _ -> Origin.OPERATOR;
        };
    }

    @Override
    default Decision decide(ClusterImage image, long now) {
        return switch (this) {
            case AdmitOutsider c -> wrongName(c.peer()).orElseGet(() -> admit(image, c));
            case EvictOutsider c ->
                wrongName(c.peer())
                        .orElseGet(() -> Decision.decided(
                                new AccessEvent.OutsiderEvicted(c.peer()),
                                c.peer().replace(':', ' ') + " is evicted: all nodes refuse its certificate"));
            case SignOut c -> DirectoryDecisions.signOut(image, c.address());
        };
    }

    private static Optional<Decision> wrongName(String peer) {
        return peer.matches("(front-end|operator|restricted-operator):[A-Za-z0-9._-]{1,63}")
                ? Optional.empty()
                : Optional.of(Decision.refused("'" + peer + "' is not a valid front end or operator name"));
    }

    private static Decision admit(ClusterImage image, AdmitOutsider command) {
        if (!command.fingerprint().matches("[0-9a-f]{64}")) {
            return Decision.refused("invalid certificate fingerprint");
        }
        Optional<Outsider> before = image.certificates().outsider(command.peer());
        if (before.isEmpty() && image.certificates().outsiders().size() >= OUTSIDERS_MAX) {
            return Decision.refused(
                    OUTSIDERS_MAX + " front ends and operators are registered, which is the limit: reuse a name");
        }
        List<Event> events = new ArrayList<>();
        events.add(new AccessEvent.OutsiderAdmitted(command.peer(), command.fingerprint()));
        // It was drained on its way out.
        before.filter(one -> one.evicted() && one.peer().startsWith(Outsider.FRONT_END))
                .map(Outsider::name)
                .filter(name -> image.frontEnds().drained().containsKey(name))
                .ifPresent(name -> events.add(new Event.FrontEndResumed(name)));
        return new Decision(List.copyOf(events), Reply.done(command.peer() + " is admitted"));
    }
}
