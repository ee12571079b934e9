package org.posthouse.fulltext;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SegmentReader;

/// Rewrites the segments that hold records which were deleted before some commit, one at a time.
///
/// @param segmentsBegun the number of the first segment that was begun after that commit. Later ones have none of those
///     records, so the work ends although more are deleted.
record DeletedRecords(IndexWriter writer, ReaderManager readers, long segmentsBegun) {
    /// Lets a forced merge rewrite the one chosen segment.
    static final class Policy extends FilterMergePolicy {
        private volatile String chosen = "";

        Policy(MergePolicy usual) {
            super(usual);
        }

        @Override
        public MergeSpecification findForcedDeletesMerges(SegmentInfos segments, MergeContext context) {
            for (SegmentCommitInfo segment : segments) {
                if (segment.info.name.equals(chosen)
                        && context.getMergingSegments().isEmpty()) {
                    MergeSpecification merges = new MergeSpecification();
                    merges.add(new OneMerge(List.of(segment)));
                    return merges;
                }
            }
            return null;
        }
    }

    /// One of the segments that are left. The index must be refreshed.
    Optional<SegmentCommitInfo> next() throws IOException {
        DirectoryReader reader = readers.acquire();
        try {
            for (LeafReaderContext leaf : reader.leaves()) {
                SegmentReader segment = (SegmentReader) leaf.reader();
                long number = Long.parseLong(segment.getSegmentName().substring(1), Character.MAX_RADIX);
                if (segment.hasDeletions() && number < segmentsBegun) {
                    return Optional.of(segment.getSegmentInfo());
                }
            }
            return Optional.empty();
        } finally {
            readers.release(reader);
        }
    }

    /// @return false if another merge has to end first
    boolean rewrite(SegmentCommitInfo segment) throws IOException {
        ((Policy) writer.getConfig().getMergePolicy()).chosen = segment.info.name;
        return writer.forceMergeDeletes(true).numMerges() > 0;
    }
}
