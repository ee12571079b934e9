package org.posthouse.feature;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.posthouse.cluster.ClusterImage;

/// A value that each message needs, derived from the image and from files. It is derived again for a new image, and
/// after a tenth of a second in case a file has changed.
public final class ImageCache<T> {
    static final Duration AGE_MAX = Duration.ofMillis(100);

    private final Loader<T> loader;
    private final LongSupplier nanos;
    private volatile Cached<T> cached;

    /// Derives the value.
    @FunctionalInterface
    public interface Loader<T> {
        T load(ClusterImage image) throws IOException;
    }

    private record Cached<T>(long version, long loadedAt, T value) {}

    public ImageCache(Loader<T> loader, LongSupplier nanos) {
        this.loader = loader;
        this.nanos = nanos;
    }

    /// A failure is not cached.
    public T get(ClusterImage image) throws IOException {
        Cached<T> last = cached;
        long now = nanos.getAsLong();
        if (last == null || last.version != image.version() || now - last.loadedAt >= AGE_MAX.toNanos()) {
            last = new Cached<>(image.version(), now, loader.load(image));
            cached = last;
        }
        return last.value;
    }
}
