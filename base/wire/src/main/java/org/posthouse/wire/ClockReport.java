package org.posthouse.wire;

/// What a process tells its peers about the time. Times are milliseconds since 1970.
///
/// @param trusted the time that it goes by
/// @param wall what its machine's clock shows
/// @param witness whether others may go by it: the two times agree, and did so before or on another machine
public record ClockReport(long trusted, long wall, boolean witness) {}
