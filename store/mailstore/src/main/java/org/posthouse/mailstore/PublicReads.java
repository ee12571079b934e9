package org.posthouse.mailstore;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.Index;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.ReadMarks;

/// Reads what only public folders have, and keeps the marks that were last in use.
final class PublicReads {
    /// About 20 MB.
    private static final int WEIGHT_MAX = 400_000;

    private record Whose(long folder, String reader) {}

    private final StorageGroup group;
    private final Map<Whose, ReadMarks> cached = new LinkedHashMap<>(16, 0.75f, true); // under this
    private long weight; // under this

    PublicReads(StorageGroup group) {
        this.group = group;
    }

    PublicMetadata metadata() {
        return group.knownMailboxes().publicMetadata(() -> {
            Lock using = group.use();
            try (Index.View view = group.index().view()) {
                return PublicMetadata.read(view);
            } finally {
                using.unlock();
            }
        });
    }

    ReadMarks marks(long folder, String reader) {
        Lock using = group.use();
        try {
            byte[] highest = group.index().cache().get(Keys.marks(folder, reader));
            if (highest == null) {
                return ReadMarks.NONE;
            }
            Whose whose = new Whose(folder, reader);
            ReadMarks known = cached(whose);
            return known != null && known.highestModSeq() == new ByteReader(highest).number() ? known : load(whose);
        } finally {
            using.unlock();
        }
    }

    private ReadMarks load(Whose whose) {
        ReadMarks marks;
        try (Index.View view = group.index().view()) {
            marks = ReadMarks.read(view, whose.folder, whose.reader);
        }
        // The index has an entry before the cached views do; once apply lets go of the lock, they have it too.
        group.state.lock();
        try {
            keep(whose, marks);
        } finally {
            group.state.unlock();
        }
        return marks;
    }

    private synchronized ReadMarks cached(Whose whose) {
        return cached.get(whose);
    }

    private synchronized void keep(Whose whose, ReadMarks marks) {
        ReadMarks before = cached.put(whose, marks);
        weight += marks.weight() - (before == null ? 0 : before.weight());
        for (Iterator<ReadMarks> eldest = cached.values().iterator(); weight > WEIGHT_MAX && cached.size() > 1; ) {
            weight -= eldest.next().weight();
            eldest.remove();
        }
    }
}
