package org.posthouse.wire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a process believes the time to be, and the rules by which that changes (docs/design/clock.md). It reads no
/// clock itself. Times are milliseconds since 1970.
///
/// @param trusted the time that the process goes by
/// @param lasted for how many milliseconds the wall clock has been ahead of it, or if negative, behind
/// @param unprovenFor for how many milliseconds more the time has only this machine's word; until then it is no witness
/// @param outvoted whether the witnesses contradict the wall clock
/// @param behind how far the earliest peer is behind `trusted`, while no majority of witnesses agrees
/// @param ahead how far the latest peer is ahead of it, in the same case
record ClockBelief(long trusted, long lasted, long unprovenFor, boolean outvoted, long behind, long ahead) {
    /// Times that are this close agree.
    static final long TOLERANCE_MILLIS = Duration.ofMinutes(5).toMillis();

    /// A jump is believed once it has lasted an hour for each day of its size, or this long.
    static final long PATIENCE_MILLIS_MAX = Duration.ofDays(1).toMillis();

    private static final int SIZE_PER_PATIENCE = 24;

    /// The belief of a process that has nothing but the wall clock to go by.
    static ClockBelief first(long wall) {
        return remembered(wall, 0, PATIENCE_MILLIS_MAX);
    }

    static ClockBelief remembered(long trusted, long lasted, long unprovenFor) {
        return new ClockBelief(trusted, lasted, unprovenFor, false, 0, 0);
    }

    static boolean agree(long one, long other) {
        return Math.abs(one - other) <= TOLERANCE_MILLIS;
    }

    /// The belief after some milliseconds of the monotonic clock. It follows small corrections of the wall clock.
    ClockBelief after(long elapsed, long wall) {
        long counted = trusted + elapsed;
        long unproven = Math.max(0, unprovenFor - elapsed);
        if (agree(counted, wall)) {
            return new ClockBelief(wall, 0, unproven, false, behind, ahead);
        }
        long lasting = wall > counted ? Math.max(0, lasted) + elapsed : Math.min(0, lasted) - elapsed;
        return new ClockBelief(counted, lasting, unproven, outvoted, behind, ahead);
    }

    /// The belief after a round of asking the peers.
    ///
    /// @param peers the answers of the other nodes that were reached
    /// @param confirmed whether an operator says that the wall clock is right, which spares the wait
    ClockBelief hearing(long wall, List<ClockReport> peers, boolean confirmed) {
        List<Long> votes = new ArrayList<>();
        if (report(wall).witness()) {
            votes.add(trusted);
        }
        peers.stream().filter(ClockReport::witness).forEach(peer -> votes.add(peer.trusted()));
        Optional<Long> voted = majority(votes);
        if (voted.isPresent()) {
            boolean right = agree(voted.get(), wall);
            return new ClockBelief(right ? wall : voted.get(), 0, 0, !right, 0, 0);
        }
        boolean waited =
                Math.abs(lasted) >= Math.min(Math.abs(wall - trusted) / SIZE_PER_PATIENCE, PATIENCE_MILLIS_MAX);
        boolean taken = agree(trusted, wall) || ((waited || confirmed) && mostShow(wall, peers));
        long time = taken ? wall : trusted;
        long earliest = time;
        long latest = time;
        boolean proven = false;
        for (ClockReport peer : peers) {
            if (agree(peer.trusted(), time)) {
                proven = true;
            } else {
                earliest = Math.min(earliest, peer.trusted());
                latest = Math.max(latest, peer.trusted());
            }
        }
        return new ClockBelief(
                time, taken ? 0 : lasted, proven || confirmed ? 0 : unprovenFor, false, time - earliest, latest - time);
    }

    /// The median of the votes, if more than half of them agree with it.
    private static Optional<Long> majority(List<Long> votes) {
        return votes.stream()
                .sorted()
                .skip(votes.size() / 2)
                .findFirst()
                .filter(median ->
                        2 * votes.stream().filter(vote -> agree(vote, median)).count() > votes.size());
    }

    /// Whether more than half of the wall clocks, this one included, show this time.
    private static boolean mostShow(long wall, List<ClockReport> peers) {
        long same = 1 + peers.stream().filter(peer -> agree(peer.wall(), wall)).count();
        return 2 * same > 1 + peers.size();
    }

    long earliest(long wall) {
        return Math.min(wall, trusted - behind);
    }

    long latest(long wall) {
        return outvoted ? trusted : Math.max(wall, trusted + ahead);
    }

    long aheadMillis(long wall) {
        if (!agree(wall, trusted)) {
            return wall - trusted;
        }
        return behind > 0 ? behind : -ahead;
    }

    ClockReport report(long wall) {
        return new ClockReport(trusted, wall, unprovenFor == 0 && agree(trusted, wall));
    }
}
