package org.posthouse.delivery;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.posthouse.mailstore.records.Records;

/// Decide once, replay on retry. A decision that takes several log entries is recorded before the first of them, so
/// that any owner finishes the same one.
///
/// @param sweep how many of the first records each write checks for expiry
/// @param max how many of those may be live
public record Decisions<T>(Records<T> records, BiPredicate<String, T> expired, int sweep, int max) {
    public Optional<T> find(String key) {
        return records.get(key).filter(decision -> !expired.test(key, decision));
    }

    /// @return false if there are too many
    public boolean record(String key, T decision) {
        Map<String, T> first = records.read("", "", sweep);
        Map<String, String> changes = new HashMap<>();
        first.keySet().stream()
                .filter(old -> expired.test(old, first.get(old)))
                .map(records.kind()::removing)
                .forEach(changes::putAll);
        if (first.size() - changes.size() >= max) {
            return false;
        }
        changes.putAll(records.kind().putting(key, decision));
        records.write(changes);
        return true;
    }
}
