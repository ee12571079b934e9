package org.posthouse.calendars;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherer;

/// Divides work on many items into log entries of a moderate size.
public final class ItemBatches {
    /// A batch may have one item more. So that one of 1 MB fits as well, even if JSON doubles it.
    static final int BYTES = 256 << 10;

    private static final int ITEMS = 200;

    private ItemBatches() {}

    public static <T> Gatherer<T, ?, List<T>> of(ToLongFunction<T> size) {
        class Batch {
            List<T> items = new ArrayList<>();
            long bytes;

            boolean pass(Gatherer.Downstream<? super List<T>> next) {
                List<T> full = items;
                items = new ArrayList<>();
                bytes = 0;
                return full.isEmpty() || next.push(full);
            }
        }
        return Gatherer.<T, Batch, List<T>>ofSequential(
                Batch::new,
                (batch, item, next) -> {
                    batch.items.add(item);
                    batch.bytes += size.applyAsLong(item);
                    return (batch.items.size() < ITEMS && batch.bytes < BYTES) || batch.pass(next);
                },
                (batch, next) -> {
                    boolean _ = batch.pass(next);
                });
    }
}
