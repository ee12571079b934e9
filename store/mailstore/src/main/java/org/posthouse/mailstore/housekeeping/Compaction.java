package org.posthouse.mailstore.housekeeping;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.posthouse.mailstore.Processors;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.housekeeping.CompactionCandidates.Candidate;
import org.posthouse.mailstore.housekeeping.SegmentRewrite.Piece;
import org.posthouse.mailstore.replica.ReplicaFolder;
import org.posthouse.mailstore.replica.StorageGroup;

/// Decides which segments are rewritten, and when: those with the most garbage, then uncompressed ones, then small
/// ones. The fuller the disk, the less garbage is tolerated and the faster it goes. Each replica does so by itself;
/// where a body lies is not part of the replicated state.
public final class Compaction {
    private static final int SMALL_SEGMENTS_MAX = 8;
    private static final double FILLING = 0.6;
    private static final double SHORT = 0.75;
    private static final int SOONER_WHEN_SHORT = 10;
    private static final Duration BATCH_PAUSE = Duration.ofSeconds(3);
    private static final Duration ROUND_MAX = Duration.ofSeconds(3);
    private static final Duration PEAK_KEPT = Duration.ofHours(1);

    private final StorageGroup group;
    private final CompactionCandidates candidates;
    private final CompactionBudget budget;
    private boolean started;
    private boolean backlog;
    private long batchNanos;
    /// The disk's highest recent use. By its current use, compaction would stop as soon as it has freed a little.
    private double peak;

    private long peakNanos;
    private long deletedBytes; // since a snapshot was last requested

    public Compaction(StorageGroup group, CompactionCandidates candidates, CompactionBudget budget) {
        this.group = group;
        this.candidates = candidates;
        this.budget = budget;
    }

    /// Does what is due. On housekeeping's thread.
    ///
    /// @param every between two looks for garbage while the disk has room
    /// @param crowded whether mail needs the processors
    public void round(long nowNanos, Duration every, boolean crowded) throws IOException {
        budget.update(nowNanos);
        if (budget.usedShare() >= peak || (!backlog && nowNanos - peakNanos >= PEAK_KEPT.toNanos())) {
            peak = budget.usedShare();
            peakNanos = nowNanos;
        }
        if (!started) {
            started = true;
            batchNanos = nowNanos;
        }
        boolean yielding = crowded && budget.usedShare() < CompactionBudget.NEARLY_FULL;
        if (nowNanos - batchNanos < pause(every, yielding).toNanos()) {
            return;
        }
        batchNanos = nowNanos;
        long begun = group.settings().background().nanos();
        while (batch()
                && peak >= SHORT
                && !yielding
                && group.settings().background().nanos() - begun < ROUND_MAX.toNanos()) {
            budget.update(nowNanos);
        }
        boolean finished = !backlog && deletedBytes >= group.settings().segmentBytesMax();
        if (deletedBytes > 0 && (finished || peak >= SHORT || budget.exhausted())) {
            StoreLog.LOG.info("Compacted {} kB of segments in {}.", deletedBytes >> 10, group.folder());
            group.segmentsDeleted(0, true);
            deletedBytes = 0;
        }
    }

    private Duration pause(Duration every, boolean yielding) {
        Duration pause = backlog ? BATCH_PAUSE.multipliedBy(yielding ? Processors.SLOWER : 1) : every;
        return peak >= SHORT ? pause.dividedBy(SOONER_WHEN_SHORT) : pause;
    }

    private double deadShareMin() {
        if (peak >= CompactionBudget.NEARLY_FULL) {
            return CompactionCandidates.DEAD_SHARE_MIN;
        }
        return peak >= SHORT ? 0.1 : peak >= FILLING ? 0.25 : 0.5;
    }

    /// Writes at most one segment.
    ///
    /// @return whether it removed garbage
    public boolean batch() throws IOException {
        try (var _ = group.use()) {
            if (group.beingReplaced()) {
                return false;
            }
            int _ = candidates.refresh();
            List<Candidate> garbage = candidates.garbage(deadShareMin());
            List<Candidate> wanted = garbage.isEmpty() ? candidates.legacy() : garbage;
            backlog = !wanted.isEmpty();
            List<Candidate> chosen = affordable(backlog ? wanted : candidates.small());
            if (!backlog && chosen.size() < SMALL_SEGMENTS_MAX) {
                return false;
            }
            Map<Integer, List<Piece>> victims = new TreeMap<>();
            for (Candidate each : chosen) {
                SegmentRewrite.livePieces(group, each.number()).ifPresent(live -> victims.put(each.number(), live));
            }
            long deleted = SegmentRewrite.run(group, budget, victims);
            group.segmentsDeleted(deleted, false);
            deletedBytes += deleted;
            return deleted > 0 && !garbage.isEmpty();
        }
    }

    private List<Candidate> affordable(List<Candidate> wanted) {
        boolean mayWrite = !budget.exhausted() && !ReplicaFolder.isHeld(group.folder());
        long bytesMax = Math.min(group.settings().segmentBytesMax(), budget.leftBytes());
        List<Candidate> chosen = new ArrayList<>();
        long bytes = 0;
        for (Candidate each : wanted) {
            long live = each.row().live();
            if (live == 0 || (mayWrite && (bytes == 0 || bytes + live <= bytesMax) && budget.fits(bytes + live))) {
                chosen.add(each);
                bytes += live;
            }
        }
        return chosen;
    }
}
