package org.posthouse.delivery.trace;

import java.util.Comparator;

/// Where a step stands in the order of time. A hash of its message's id decides between steps of one millisecond.
public record TracePosition(long millis, int tie) implements Comparable<TracePosition> {
    private static final Comparator<TracePosition> ORDER =
            Comparator.comparingLong(TracePosition::millis).thenComparingInt(TracePosition::tie);

    public static TracePosition of(TraceLine step) {
        return new TracePosition(step.millis(), step.message().hashCode());
    }

    /// Every earlier step is before it, and no other.
    public static TracePosition at(long millis) {
        return new TracePosition(millis, Integer.MIN_VALUE);
    }

    public boolean isBefore(TracePosition other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(TracePosition other) {
        return ORDER.compare(this, other);
    }
}
