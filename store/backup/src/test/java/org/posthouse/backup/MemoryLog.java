package org.posthouse.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.posthouse.feature.SavedLog;

/// Stands in for the audit log.
final class MemoryLog implements SavedLog {
    final Map<String, String> texts = new ConcurrentHashMap<>();
    final List<String> reads = new CopyOnWriteArrayList<>();

    @Override
    public SortedMap<String, Long> files() {
        SortedMap<String, Long> lengths = new TreeMap<>();
        texts.forEach((name, text) -> lengths.put(name, (long) text.length()));
        return lengths;
    }

    @Override
    public byte[] read(String name) {
        reads.add(name);
        return texts.get(name).getBytes(UTF_8);
    }

    @Override
    public void restore(String name, byte[] content) {
        texts.put(name, new String(content, UTF_8));
    }
}
