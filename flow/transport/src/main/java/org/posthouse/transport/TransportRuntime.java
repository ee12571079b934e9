package org.posthouse.transport;

import java.time.InstantSource;
import java.util.random.RandomGenerator;
import org.posthouse.jobs.Background;

/// The time of day, the threads and the randomness that a transport runs on.
public record TransportRuntime(InstantSource clock, Background background, RandomGenerator random) {
    long nanos() {
        return background.nanos();
    }
}
