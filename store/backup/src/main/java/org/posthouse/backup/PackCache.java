package org.posthouse.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps recent packs decrypted on disk, because a folder's mail is spread over the packs of many runs, which its
/// neighbours need too. Thread-safe; different packs are fetched at the same time.

final class PackCache {
    /// Each folder passes through all runs in turn. Without room for a few packs of each, none would be found again.
    private static final long BYTES_PER_RUN = 16 << 20;

    /// Bounds the number of entries when packs are small or missing.
    private static final long ENTRY_BYTES_MIN = 256 << 10;

    /// Packs in which damage was met.
    final Set<String> damaged = Collections.synchronizedSet(new PackSet());

    private final Repository repository;
    private final long bytesBase;
    private final long bytesMax;
    private final Set<String> runs = new HashSet<>();
    private final Set<String> fetching = new HashSet<>();
    private final LinkedHashMap<String, Cached> files = new LinkedHashMap<>(16, 0.75f, true);
    private final Lock lock = new ReentrantLock();
    private final Condition fetched = lock.newCondition();
    private long bytes;

    private record Cached(WorkFile file, long bytes) {}

    /// A pack that is being read. The channel stays valid when the pack is evicted.
    record Open(String name, WorkFile file, FileChannel channel) {}

    PackCache(Repository repository, long bytesBase) {
        this.repository = repository;
        this.bytesBase = bytesBase;
        this.bytesMax = repository.work().toFile().getUsableSpace() / 10;
    }

    /// As much of a pack as can be read.
    Open open(String name) throws IOException {
        lock.lock();
        try {
            while (fetching.contains(name)) {
                fetched.awaitUninterruptibly(); // The storage's timeouts bound this.
            }
            Cached known = files.get(name);
            if (known != null && Files.notExists(known.file.path)) {
                var _ = WorkFile.reportDamage(known.file.path);
                drop(name);
            }
            if (!files.containsKey(name)) {
                runs.add(name.substring(0, name.lastIndexOf('/')));
                evict();
                WorkFile fresh = fetchUnlocked(name);
                files.put(name, new Cached(fresh, Math.max(ENTRY_BYTES_MIN, Files.size(fresh.path))));
                bytes += files.get(name).bytes;
            }
            WorkFile file = files.get(name).file;
            return new Open(name, file, FileChannel.open(file.path));
        } finally {
            lock.unlock();
        }
    }

    /// Has a pack fetched again when it is next opened.
    void drop(String name) throws IOException {
        lock.lock();
        try {
            Cached dropped = files.remove(name);
            if (dropped != null) {
                bytes -= dropped.bytes;
                Files.deleteIfExists(dropped.file.path);
            }
        } finally {
            lock.unlock();
        }
    }

    private void evict() throws IOException {
        while (bytes > Math.min(bytesMax, bytesBase + runs.size() * BYTES_PER_RUN)) {
            drop(files.firstEntry().getKey());
        }
    }

    private WorkFile fetchUnlocked(String name) throws IOException {
        fetching.add(name);
        lock.unlock();
        try {
            Path file = repository.temporary();
            if (!repository.fetch(name, file)) {
                damaged.add(name);
            }
            return WorkFile.written(file);
        } finally {
            lock.lock();
            fetching.remove(name);
            fetched.signalAll();
        }
    }
}
