package org.posthouse.cluster;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.posthouse.cluster.maps.Derivation;
import org.posthouse.cluster.maps.ImageMap;

/// A checksum of an image's content, by which nodes compare theirs. It reads only the rows of an [ImageMap] that have
/// changed since the last time.
///
/// It leaves out texts that a release words by itself, so a replay and an older release's snapshot agree.
public final class ImageDigest {
    private static final List<String> LEFT_OUT = List.of("history", "reason");

    /// Components that count only when they have a value, so that a release which lacks them finds the same sum.
    private static final List<String> ADDED = List.of("setBy");

    private static final Derivation<Object, Long> ROWS = Derivation.sum((key, row) -> mix(hash(key), hash(row)));

    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            List<Method> accessors = Stream.of(type.getRecordComponents())
                    .filter(part -> !LEFT_OUT.contains(part.getName()))
                    .map(RecordComponent::getAccessor)
                    .toList();
            accessors.forEach(accessor -> accessor.setAccessible(true));
            return accessors;
        }
    };

    private ImageDigest() {}

    public static long of(ClusterImage image) {
        return hash(image);
    }

    /// Zero for whatever is empty, because JSON leaves that out.
    static long hash(Object value) {
        return switch (value) {
            case null -> 0;
            case ImageMap<?> rows -> hashRows(rows);
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .mapToLong(row -> mix(hash(row.getKey()), hash(row.getValue())))
                        .sum();
            case Set<?> set -> set.stream().mapToLong(ImageDigest::hash).sum();
            case List<?> list -> list.stream().mapToLong(ImageDigest::hash).reduce(0, ImageDigest::mix);
            case Optional<?> optional -> hash(optional.orElse(null));
            case Record record -> hashRecord(record);

            default -> value.toString().chars().asLongStream().reduce(0, ImageDigest::mix);
        };
    }

    @SuppressWarnings("unchecked")
    // Justification: the map is immutable.
    private static long hashRows(ImageMap<?> rows) {
        return ROWS.of((ImageMap<Object>) rows);
    }

    private static long hashRecord(Record record) {
        long sum = 0;
        for (Method accessor : ACCESSORS.get(record.getClass())) {
            try {
                long part = hash(accessor.invoke(record));
                sum = part == 0 && ADDED.contains(accessor.getName()) ? sum : mix(sum, part);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + accessor, e);
            }
        }
        return sum;
    }

    /// Changes whenever one of the two does.
    private static long mix(long sum, long next) {
        long mixed = (Long.rotateLeft(sum, 23) + next + 1) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
