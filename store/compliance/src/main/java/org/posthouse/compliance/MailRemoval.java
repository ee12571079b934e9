package org.posthouse.compliance;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// An administrator's removal on one virtual server, as it is stored after each step.
///
/// @param pending what the next step removes: UIDs by folder id
/// @param erasing what it erases of deleted mail
/// @param removed messages so far
/// @param found in this pass
/// @param unreadable in this pass
public record MailRemoval(
        Order order,
        Phase phase,
        long step,
        int pass,
        ScanPosition position,
        SortedMap<Long, String> pending,
        List<Erasure> erasing,
        long removed,
        long found,
        long unreadable) {
    public MailRemoval {
        erasing = erasing == null ? List.of() : erasing; // Earlier releases stored none.
    }

    /// Some UIDs of one deletion.
    ///
    /// @param user the stored name
    public record Erasure(String user, long deletion, String uids) {}

    /// @param id 12 hexadecimal digits, the same on all virtual servers
    /// @param permanent whether users cannot undelete the mail, nor the copies that they had deleted themselves
    /// @param seconds mail that arrives later stays
    public record Order(String id, String by, long seconds, UserSet users, MailQuery query, boolean permanent) {}

    /// The first that any virtual server is in describes the whole removal.
    public enum Phase {
        RUNNING,
        CANCELLED,
        DONE
    }

    /// The part that administrators see.
    public record Summary(String id, String by, long seconds, Phase phase, long removed, long unreadable) {}

    static MailRemoval of(Order order) {
        return new MailRemoval(order, Phase.RUNNING, 1, 1, ScanPosition.START, new TreeMap<>(), List.of(), 0, 0, 0);
    }

    boolean finished() {
        return phase != Phase.RUNNING;
    }

    /// Without its users and conditions, which may quote the mail.
    MailRemoval ended(Phase how, long more) {
        var nobody = new UserSet(Set.of(), Set.of());
        var bare = new Order(order.id, order.by, order.seconds, nobody, MailQuery.NONE, order.permanent);
        return new MailRemoval(
                bare, how, step, pass, position, new TreeMap<>(), List.of(), removed + more, 0, unreadable);
    }

    Summary summary() {
        return new Summary(order.id, order.by, order.seconds, phase, removed, unreadable);
    }
}
