package org.posthouse.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.zip.Deflater;

/// The host's speed: the MB a second that zlib compresses of a fixed text on one thread. It does not depend on the JIT
/// compiler.
public final class HostSpeed {
    private static final byte[] TEXT = new Random(1)
            .ints(20_000, 0, 2_000)
            .mapToObj(word -> Integer.toString(word * word, 36))
            .collect(Collectors.joining(" "))
            .getBytes(US_ASCII);

    private HostSpeed() {}

    /// Compresses the text at least once, and until the duration has passed.
    ///
    /// @param nanos the clock: elapsed time, or the thread's CPU time to leave out waiting for a core
    public static double measure(Duration duration, LongSupplier nanos) {
        byte[] packed = new byte[TEXT.length];
        try (Deflater zlib = new Deflater(Deflater.BEST_SPEED)) {
            long start = nanos.getAsLong();
            long bytes = 0;
            do {
                zlib.reset();
                zlib.setInput(TEXT);
                zlib.finish();
                int _ = zlib.deflate(packed);
                bytes += zlib.getBytesRead();
            } while (nanos.getAsLong() - start < duration.toNanos());
            return bytes * 1e3 / (nanos.getAsLong() - start);
        }
    }
}
