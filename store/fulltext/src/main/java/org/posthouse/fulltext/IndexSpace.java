package org.posthouse.fulltext;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;

/// Keeps the index from taking the last of a disk.
///
/// @param reserveBytes left for mail
record IndexSpace(LongSupplier freeBytes, long reserveBytes) {
    private static final long RESERVE_BYTES_MIN = 512L << 20;
    private static final long RESERVE_BYTES_MAX = 2L << 30;

    /// Reserves a fiftieth of the disk, within bounds.
    static IndexSpace of(Path folder) {
        return new IndexSpace(
                () -> existing(folder).getUsableSpace(),
                Math.clamp(existing(folder).getTotalSpace() / 50, RESERVE_BYTES_MIN, RESERVE_BYTES_MAX));
    }

    private static File existing(Path folder) {
        File file = folder.toAbsolutePath().toFile();
        while (!file.exists()) {
            file = file.getParentFile();
        }
        return file;
    }

    boolean mayGrow() {
        return freeBytes.getAsLong() >= reserveBytes;
    }

    /// Whether segments of this size can be rewritten. That may borrow half of the reserve, because it frees deleted
    /// records. A compound file is written twice.
    boolean mayMerge(long bytes) {
        return 2 * bytes <= freeBytes.getAsLong() - reserveBytes / 2;
    }

    /// Allows one merge at a time, if it fits.
    MergePolicy limit(MergePolicy policy) {
        return new FilterMergePolicy(policy) {
            @Override
            public MergeSpecification findMerges(MergeTrigger trigger, SegmentInfos segments, MergeContext context)
                    throws IOException {
                MergeSpecification wanted = super.findMerges(trigger, segments, context);
                if (wanted == null || !context.getMergingSegments().isEmpty()) {
                    return null;
                }
                for (OneMerge merge : wanted.merges) {
                    long bytes = 0;
                    for (SegmentCommitInfo segment : merge.segments) {
                        bytes += size(segment, context);
                    }
                    if (mayMerge(bytes)) {
                        MergeSpecification allowed = new MergeSpecification();
                        allowed.add(merge);
                        return allowed;
                    }
                }
                return null;
            }
        };
    }
}
