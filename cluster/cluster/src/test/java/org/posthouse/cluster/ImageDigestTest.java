package org.posthouse.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.posthouse.cluster.directory.Forward;

class ImageDigestTest {
    private final Set<Class<?>> seen = new HashSet<>();
    private final Set<Class<?>> leaves = new HashSet<>();

    private void visit(Type type) {
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof Class<?> plain && seen.add(plain) && !plain.isPrimitive() && !plain.isEnum()) {
            if (plain.isRecord()) {
                for (RecordComponent part : plain.getRecordComponents()) {
                    assertThat(part.getAccessor().getAnnotation(JsonIgnore.class))
                            .as("a snapshot lacks %s of %s", part, plain)
                            .isNull();
                    visit(part.getGenericType());
                }
            } else if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(this::visit);
            } else {
                leaves.add(plain);
            }
        }
    }

    /// Nodes of 0.4.0, whose forwards have no origin, compare their sums with ours.
    @Test
    void anOriginCountsOnlyIfAForwardHasOne() {
        record Earlier(String address, List<String> targets, boolean keepCopy) {}
        var forward = new Forward("ann@example.org", List.of("ann@home.example"), true);
        assertThat(ImageDigest.hash(forward))
                .isEqualTo(ImageDigest.hash(new Earlier(forward.address(), forward.targets(), true)))
                .isNotEqualTo(ImageDigest.hash(forward.with(Optional.of(Forward.SetBy.USER))));
    }

    /// Another type's text could differ from node to node, and healthy nodes would be refilled.
    @Test
    void anImageHoldsOnlyTypesThatTheDigestKnows() {
        visit(ClusterImage.class);
        assertThat(leaves)
                .contains(String.class)
                .isSubsetOf(
                        String.class,
                        Long.class,
                        Integer.class,
                        Boolean.class,
                        Optional.class,
                        List.class,
                        Set.class,
                        SortedSet.class,
                        Map.class,
                        SortedMap.class);
    }
}
