package org.posthouse.jmap;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A user's few records of one type, in memos, with what `/changes` needs. Each change has a number of its own; the
/// last one is the state. Numbers follow the clock, so that a restore brings no state back that meant something else.
final class MemoRecords {
    private static final int RECORDS_MAX = 1000;
    private static final int DESTROYED_MAX = 100;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String prefix;
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<String, String> changes = new LinkedHashMap<>();
    private long state;
    /// Of what was destroyed up to here nothing is known.
    private long floor;

    /// @param value null once it is destroyed
    private record Row(long created, long changed, ObjectNode value) {}

    /// Reads them. The memo under the prefix itself has the state and the floor.
    MemoRecords(MailAccount account, String prefix) throws IOException {
        this.prefix = prefix;
        for (var memo : memos(account, prefix, RECORDS_MAX).entrySet()) {
            if (memo.getKey().equals(prefix)) {
                String[] numbers = memo.getValue().split(" ", -1);
                state = Long.parseLong(numbers[0]);
                floor = Long.parseLong(numbers[1]);
            } else {
                rows.put(memo.getKey().substring(prefix.length()), JSON.readValue(memo.getValue(), Row.class));
            }
        }
    }

    private static Map<String, String> memos(MailAccount account, String prefix, int max) {
        return account.store().memos().read(account.store().memos().tableOf(account.user()), prefix, prefix, max);
    }

    /// The state, without reading the records.
    static String state(MailAccount account, String prefix) {
        return memos(account, prefix, 1).getOrDefault(prefix, "0").split(" ", -1)[0];
    }

    String state() {
        return Long.toString(state);
    }

    /// The oldest first.
    List<String> ids() {
        return rows.keySet().stream()
                .filter(id -> rows.get(id).value() != null)
                .sorted(Comparator.comparingLong(id -> rows.get(id).created()))
                .toList();
    }

    /// A copy.
    Optional<ObjectNode> find(String id) {
        return Optional.ofNullable(rows.get(id)).map(Row::value).map(ObjectNode::deepCopy);
    }

    void create(String id, ObjectNode value, long millis) {
        state = Math.max(state + 1, millis);
        put(id, new Row(state, state, value));
    }

    /// Also of a record that was there without being stored.
    void update(String id, ObjectNode value, long millis) {
        state = Math.max(state + 1, millis);
        put(id, new Row(rows.containsKey(id) ? rows.get(id).created() : 0, state, value));
    }

    void destroy(String id, long millis) {
        update(id, null, millis);
        List<String> destroyed = rows.keySet().stream()
                .filter(each -> rows.get(each).value() == null)
                .sorted(Comparator.comparingLong(each -> rows.get(each).changed()))
                .toList();
        if (destroyed.size() > DESTROYED_MAX) {
            floor = rows.remove(destroyed.getFirst()).changed();
            changes.put(prefix + destroyed.getFirst(), "");
        }
    }

    private void put(String id, Row row) {
        rows.put(id, row);
        changes.put(prefix + id, JSON.valueToTree(row).toString());
    }

    /// Hands over what has changed.
    void save(Map<String, String> memos) {
        if (!changes.isEmpty()) {
            memos.putAll(changes);
            memos.put(prefix, state + " " + floor);
        }
    }

    /// Answers a `/changes` (RFC 8620 section 5.2).
    ///
    /// @param suffix with which all states end that can be compared with these records
    ObjectNode changes(MailAccount account, Arguments arguments, String suffix) {
        String old = arguments.only("accountId", "sinceState", "maxChanges").required("sinceState");
        long max = arguments.unsigned("maxChanges").orElse((long) RECORDS_MAX);
        if (max == 0) {
            throw MethodException.invalid("maxChanges must be at least 1");
        }
        String number = old.endsWith(suffix) ? old.substring(0, old.length() - suffix.length()) : "";
        long since = number.matches("\\d{1,18}") ? Long.parseLong(number) : -1;
        if (since < floor || since > state) {
            throw MethodException.cannotCalculateChanges("this state is not known any more");
        }
        List<Map.Entry<String, Row>> later = rows.entrySet().stream()
                .filter(each -> each.getValue().changed() > since)
                .filter(each ->
                        each.getValue().created() <= since || each.getValue().value() != null)
                .sorted(Comparator.comparingLong(each -> first(each.getValue(), since)))
                .toList();
        boolean more = later.size() > max;
        ObjectNode answer = Jmap.object()
                .put("accountId", account.id())
                .put("oldState", old)
                .put("newState", (more ? first(later.get((int) max - 1).getValue(), since) : state) + suffix)
                .put("hasMoreChanges", more);
        List.of("created", "updated", "destroyed").forEach(answer::putArray);
        later.stream().limit(max).forEach(each -> {
            Row row = each.getValue();
            answer.withArrayProperty(row.created() > since ? "created" : row.value() == null ? "destroyed" : "updated")
                    .add(each.getKey());
        });
        return answer;
    }

    /// The number of the first change that is known of a record after a state.
    private static long first(Row row, long since) {
        return row.created() > since ? row.created() : row.changed();
    }
}
