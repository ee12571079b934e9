package org.posthouse.jmap.methods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.jmap.Arguments;
import org.posthouse.jmap.Call;
import org.posthouse.jmap.Jmap;
import org.posthouse.jmap.JmapLimits;
import org.posthouse.jmap.MailAccount;
import org.posthouse.jmap.MethodException;

/// What all `/query` and `/queryChanges` methods share (RFC 8620 sections 5.5 and 5.6).
public final class StandardQuery {
    /// The one by which text is sorted (RFC 5051).
    public static final String COLLATION = "i;unicode-casemap";

    private static final int COMPARATORS_MAX = 10;

    private StandardQuery() {}

    /// Refuses arguments that a `/query` doesn't have.
    ///
    /// @param own of this type
    public static Arguments ofQuery(Arguments arguments, String... own) {
        return only(arguments, own, "position", "anchor", "anchorOffset", "limit");
    }

    /// The same for `/queryChanges`.
    public static Arguments ofChanges(Arguments arguments, String... own) {
        return only(arguments, own, "sinceQueryState", "maxChanges", "upToId");
    }

    private static Arguments only(Arguments arguments, String[] own, String... standard) {
        String[] shared = {"accountId", "filter", "sort", "calculateTotal"};
        return arguments.only(
                Stream.of(shared, standard, own).flatMap(Stream::of).toArray(String[]::new));
    }

    /// The filter with its operators; without one, all records match.
    ///
    /// @param conditions reads one property of a condition
    public static <T> Predicate<T> filter(Arguments arguments, BiFunction<String, Arguments, Predicate<T>> conditions) {
        return arguments
                .object("filter")
                .map(filter -> filter(new Arguments(filter), conditions, new int[1]))
                .orElse(_ -> true);
    }

    private static <T> Predicate<T> filter(
            Arguments filter, BiFunction<String, Arguments, Predicate<T>> conditions, int[] terms) {
        terms[0] += Math.max(1, filter.json().size());
        if (terms[0] > JmapLimits.FILTER_TERMS_MAX) {
            throw unsupportedFilter("more than " + JmapLimits.FILTER_TERMS_MAX + " conditions");
        }
        List<Predicate<T>> parts = new ArrayList<>();
        Optional<String> operator = filter.text("operator");
        if (operator.isEmpty()) {
            filter.json().properties().stream()
                    .filter(each -> !each.getValue().isNull() || each.getKey().matches("parentId|role"))
                    .forEach(each -> parts.add(conditions.apply(each.getKey(), filter)));
        } else {
            filter.only("operator", "conditions")
                    .list("conditions")
                    .orElseThrow(() -> MethodException.invalid("an operator needs conditions"))
                    .forEach(part -> parts.add(filter(Arguments.of(part, "a condition"), conditions, terms)));
        }
        return switch (operator.orElse("AND")) {
            case "AND" -> parts.stream().reduce(Predicate::and).orElse(_ -> true);
            case "OR" -> parts.stream().reduce(Predicate::or).orElse(_ -> false);
            case "NOT" ->
                parts.stream().reduce(Predicate::or).orElse(_ -> false).negate();
            default -> throw MethodException.invalid("an operator is AND, OR or NOT");
        };
    }

    public static MethodException unsupportedFilter(String why) {
        return new MethodException("unsupportedFilter", why);
    }

    /// The sort; empty if none is given.
    ///
    /// @param properties the ascending order by a property, or null if it has none
    public static <T> Optional<Comparator<T>> sort(
            Arguments arguments, BiFunction<String, Arguments, Comparator<T>> properties) {
        List<JsonNode> given = arguments.list("sort").orElse(List.of());
        if (given.size() > COMPARATORS_MAX) {
            throw new MethodException("unsupportedSort", "more than " + COMPARATORS_MAX + " comparators");
        }
        List<Comparator<T>> orders = new ArrayList<>();
        for (JsonNode each : given) {
            Arguments comparator = Arguments.of(each, "a comparator");
            Comparator<T> order = properties.apply(comparator.required("property"), comparator);
            if (order == null || !comparator.text("collation").orElse(COLLATION).equals(COLLATION)) {
                throw new MethodException("unsupportedSort", "cannot sort by " + each);
            }
            orders.add(comparator.flag("isAscending", true) ? order : order.reversed());
        }
        return orders.stream().reduce(Comparator::thenComparing);
    }

    /// How many results a query needs from the top; empty if it needs all.
    static Optional<Long> needed(Arguments arguments) {
        long position = arguments.integer("position").orElse(0L);
        boolean all = position < 0 || arguments.text("anchor").isPresent() || arguments.flag("calculateTotal", false);
        return all ? Optional.empty() : Optional.of(position + limit(arguments));
    }

    private static long limit(Arguments arguments) {
        return Math.min(JmapLimits.IDS_MAX, arguments.unsigned("limit").orElse(Long.MAX_VALUE));
    }

    /// The results of a query.
    public interface Results {
        int size();

        String id(int position);

        /// Negative if it is not among them.
        int indexOf(String id);

        static Results of(List<String> ids) {
            return new Results() {
                @Override
                public int size() {
                    return ids.size();
                }

                @Override
                public String id(int position) {
                    return ids.get(position);
                }

                @Override
                public int indexOf(String id) {
                    return ids.indexOf(id);
                }
            };
        }
    }

    /// The response of `/query`.
    public static ObjectNode answer(
            Call call, MailAccount account, Arguments arguments, String state, Results results) {
        long position = arguments.integer("position").orElse(0L);
        position += position < 0 ? results.size() : 0;
        Optional<String> anchor = arguments.text("anchor");
        if (anchor.isPresent()) {
            position = results.indexOf(call.resolve(anchor.get()));
            if (position < 0) {
                throw new MethodException("anchorNotFound", anchor.get() + " is not among the results");
            }
            position += arguments.integer("anchorOffset").orElse(0L);
        }
        position = Math.max(0, position);
        ObjectNode answer = Jmap.object()
                .put("accountId", account.id())
                .put("queryState", state)
                .put("canCalculateChanges", true)
                .put("position", position);
        ArrayNode ids = answer.putArray("ids");
        long limit = limit(arguments);
        for (long at = position; at < Math.min(results.size(), position + limit); at++) {
            ids.add(results.id((int) at));
        }
        if (arguments.unsigned("limit").orElse(Long.MAX_VALUE) != limit) {
            answer.put("limit", limit);
        }
        return arguments.flag("calculateTotal", false) ? answer.put("total", results.size()) : answer;
    }

    /// The response of `/queryChanges`.
    ///
    /// @param removed all that may have left the results or moved in them
    /// @param added by position: those of them that are still there, and all that have come
    public static ObjectNode changes(
            MailAccount account,
            Arguments arguments,
            String state,
            int total,
            Collection<String> removed,
            SortedMap<Integer, String> added) {
        long max = Math.min(JmapLimits.IDS_MAX, arguments.unsigned("maxChanges").orElse(Long.MAX_VALUE));
        if (removed.size() + added.size() > max) {
            throw new MethodException("tooManyChanges", "more than " + max + " changes");
        }
        ObjectNode answer = Jmap.object()
                .put("accountId", account.id())
                .put("oldQueryState", arguments.required("sinceQueryState"))
                .put("newQueryState", state);
        removed.forEach(answer.putArray("removed")::add);
        ArrayNode items = answer.putArray("added");
        added.forEach((index, id) -> items.addObject().put("id", id).put("index", index));
        return arguments.flag("calculateTotal", false) ? answer.put("total", total) : answer;
    }

    /// The same for a short list: unless nothing has changed, it is replaced as a whole.
    ///
    /// @param before all that may have been in it
    static ObjectNode replaced(
            MailAccount account, Arguments arguments, String state, Collection<String> before, List<String> now) {
        boolean same = arguments.required("sinceQueryState").equals(state);
        SortedMap<Integer, String> added = new TreeMap<>();
        for (int at = 0; at < now.size() && !same; at++) {
            added.put(at, now.get(at));
        }
        return changes(account, arguments, state, now.size(), same ? List.of() : before, added);
    }
}
