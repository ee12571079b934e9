package org.posthouse.wire;

/// What a process tells its peers about the time. Times are milliseconds since 1970.
///
/// @param trusted the time that it goes by
/// @param wall what its machine's clock shows
/// @param witness whether others may go by it: the two times agree, and did so before or on another machine
public record ClockReport(long trusted, long wall, boolean witness) {

    /// How far the machine's clock is ahead of the trusted time, in milliseconds; 0 if the two agree.
    public long aheadMillis() {
        return ClockBelief.agree(wall, trusted) ? 0 : wall - trusted;
    }
}
