package org.posthouse.cluster.coordinator;

/// The three readings of a node's trusted clock, in milliseconds since 1970 (docs/design/clock.md).
///
/// @param earliest decides whether a term is over, before mail is deleted
/// @param now is for everything else
/// @param latest stamps the start of such a term
public record TimeOfDay(long earliest, long now, long latest) {}
