package org.posthouse.mailstore;

import java.security.SecureRandom;
import java.util.random.RandomGenerator;
import org.posthouse.jobs.Background;
import org.posthouse.wire.TrustedClock;

/// Where a replica gets its threads, time and randomness, so that a simulator can supply its own.
///
/// @param random must be thread-safe
public record StoreRuntime(Background background, TrustedClock clock, RandomGenerator random) {
    public static StoreRuntime system() {
        return new StoreRuntime(Background.system(), TrustedClock.system(), new SecureRandom());
    }
}
