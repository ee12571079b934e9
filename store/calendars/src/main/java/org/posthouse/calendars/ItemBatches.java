package org.posthouse.calendars;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherer;

/// Divides work on many items into log entries of a moderate size.
public final class ItemBatches {
    /// A larger item is a batch of its own. JSON can make a text six times as long.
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
                    long bytes = size.applyAsLong(item);
                    boolean goOn = (batch.items.size() < ITEMS && batch.bytes + bytes <= BYTES) || batch.pass(next);
                    batch.items.add(item);
                    batch.bytes += bytes;
                    return goOn;
                },
                (batch, next) -> {
                    boolean _ = batch.pass(next);
                });
    }
}
