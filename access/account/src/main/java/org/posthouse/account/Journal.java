package org.posthouse.account;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.posthouse.account.values.MethodException;
import org.posthouse.budget.Budget;
import org.posthouse.budget.BudgetException;
import org.posthouse.budget.Computing;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreException.Kind;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.service.MailStore;

/// Makes each call that changes something happen once, however often its request is repeated, and on whichever owner.
///
/// A call first decides on a plan. Before its first step the plan goes into a memo of the user's, and in the end its
/// answer takes that place. A repeat finds the answer, or goes on with the plan: it must not decide anew, for "the
/// first hundred in Trash" are others by now. The store's records say which [NumberedActions] were taken.
///
/// A user's calls run one at a time. One object for each virtual server.
public final class Journal {
    public static final RecordKind<String> CALLS =
            RecordKind.ofUser("jmap/call/", RecordCodec.TEXT, RecordLifetime.TRANSIENT, RecordRole.data());
    /// The size of each call's record, by time and the call's key.
    public static final RecordKind<Long> ORDER =
            RecordKind.ofUser("jmap/order/", RecordCodec.NUMBER, RecordLifetime.TRANSIENT, RecordRole.data());

    /// The type of the [MethodException] for a change that was interrupted too long ago.
    public static final String TOO_OLD = "serverPartialFail";

    private static final int CONFLICTS_MAX = 20;
    private static final int CALLS_MAX = 500;
    private static final int CALL_CHARS_MAX = 800_000; // so that one log entry has room for it
    private static final int USER_CHARS_MAX = 4_000_000;
    private static final Duration KEPT = Duration.ofDays(1);
    /// For which the store surely has its records of steps and deliveries.
    private static final Duration RESUMED_WITHIN = Duration.ofMinutes(30);
    private static final Duration TURN_WITHIN = Duration.ofSeconds(30);
    private static final ObjectMapper JSON =
            new ObjectMapper().setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE);

    private final InstantSource clock;
    private final Map<String, Lock> turns = new ConcurrentHashMap<>();
    /// The store takes only so many sessions, and keeps each for an hour: those of finished calls are used again.
    private final Deque<NumberedActions.Lane> idle = new ConcurrentLinkedDeque<>();

    /// Names a change.
    ///
    /// @param user in whose table it is kept
    /// @param key the same for each repeat
    /// @param changed told whenever the store may have changed
    public record Change(String user, MailStore store, String key, Runnable changed) {}

    /// A protocol's call, which makes one change or several.
    public interface Source {
        /// @param part tells an implicit call from the one that causes it; `""` for that one
        Change change(String part);
    }

    /// Changes nothing, and may refuse the call.
    public interface Decision<P> {
        P make() throws IOException;
    }

    /// Takes the same steps in the same order for the same plan, whatever the store has by now.
    public interface Work<P> {
        /// @return the answer
        ObjectNode carryOut(P plan, NumberedActions steps) throws IOException;
    }

    /// Of a call that takes no steps.
    public interface MemoWork {
        /// @param memos takes changes to the user's table, which are made with the answer, all or none
        ObjectNode carryOut(Map<String, String> memos) throws IOException;
    }

    /// The same for records that other protocols change too.
    public interface ConditionalWork {
        /// @param commit takes a conditional write to the user's table
        ObjectNode carryOut(Consumer<Action.Remember> commit) throws IOException;
    }

    /// @param plan null once there is an answer
    /// @param answer null until then
    private record Noted(long millis, NumberedActions.Lane lane, Object plan, ObjectNode answer) {}

    Journal(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns when the call of a record of [#CALLS] began, in Unix time.
    public static long secondsOf(String memo) {
        try {
            return JSON.readTree(memo).path("millis").asLong() / 1000;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Answers a call that changes nothing but memos.
    public ObjectNode once(Source call, MemoWork work) throws IOException {
        return attempt(call.change(""), String.class, () -> "", (_, steps) -> work.carryOut(steps.memos()));
    }

    /// The same, but the work is repeated if another writer came first.
    public ObjectNode onceIfUnchanged(Source call, ConditionalWork work) throws IOException {
        for (int conflicts = 0; true; conflicts++) {
            try {
                return attempt(call.change(""), String.class, () -> "", (_, steps) -> work.carryOut(steps::include));
            } catch (StoreException e) {
                if (e.kind() != Kind.GONE || conflicts == CONFLICTS_MAX) {
                    throw e;
                }
            }
        }
    }

    /// Answers a call. Only its decision can be refused for its [Budget].
    ///
    /// @param part tells an implicit call from the one that causes it; `""` for that one
    /// @param type a record that Jackson can write and read
    public <P> ObjectNode once(Source call, String part, Class<P> type, Decision<P> decision, Work<P> work)
            throws IOException {
        return once(call.change(part), type, decision, work);
    }

    /// The same for any protocol.
    public <P> ObjectNode once(Change change, Class<P> type, Decision<P> decision, Work<P> work) throws IOException {
        return attempt(change, type, decision, (plan, steps) -> Budget.finish(() -> work.carryOut(plan, steps)));
    }

    private <P> ObjectNode attempt(Change change, Class<P> type, Decision<P> decision, Work<P> work)
            throws IOException {
        Lock turn = takeTurn(change.user);
        try {
            change.changed.run();
            return new Attempt(change).run(type, decision, work);
        } finally {
            turn.unlock();
            change.changed.run();
        }
    }

    /// Does work of the server's own on a user's records, between that user's calls.
    public <T> T inTurn(String user, Computing.Work<T> work) throws IOException {
        Lock turn = takeTurn(user);
        try {
            return work.run();
        } finally {
            turn.unlock();
        }
    }

    private Lock takeTurn(String user) {
        Lock turn = turns.computeIfAbsent(user, _ -> new ReentrantLock(true));
        try {
            if (!turn.tryLock(TURN_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                // What it waits for may be its own first attempt.
                throw new StoreException(Kind.UNKNOWN, "an earlier change is still in progress");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Kind.UNKNOWN, "interrupted", e);
        }
        return turn;
    }

    private final class Attempt {
        private final Change change;
        private final MailStore store;
        private final Epoch epoch;
        private final Records<String> records;
        private final String key;
        private boolean begun;

        Attempt(Change change) {
            this.change = change;
            this.store = change.store;
            this.epoch = store.enter();
            this.records = CALLS.in(store, change.user);
            this.key = change.key;
        }

        <P> ObjectNode run(Class<P> type, Decision<P> decision, Work<P> work) throws IOException {
            String memo = records.get(key).orElse(null);
            if (memo == null) {
                return first(decision.make(), work);
            }
            Noted noted = JSON.readValue(memo, Noted.class);
            if (noted.answer() != null) {
                return noted.answer();
            }
            if (clock.millis() - noted.millis() > RESUMED_WITHIN.toMillis()) {
                throw new MethodException(TOO_OLD, "this call is too old to resume");
            }
            begun = true;
            NumberedActions steps = new NumberedActions(change.changed, noted.lane(), true, () -> {});
            return finish(noted, work.carryOut(JSON.convertValue(noted.plan(), type), steps), steps);
        }

        private <P> ObjectNode first(P plan, Work<P> work) throws IOException {
            NumberedActions.Lane lane =
                    Optional.ofNullable(idle.poll()).orElseGet(() -> new NumberedActions.Lane(UUID.randomUUID(), 0));
            // As it is now: the work may fill in parts of it.
            Noted noted = new Noted(clock.millis(), lane, JSON.valueToTree(plan), null);
            NumberedActions steps = new NumberedActions(change.changed, lane, false, () -> {
                if (!begun) {
                    write(noted, Map.of(), new TreeMap<>());
                    begun = true;
                }
            });
            boolean free = false;
            try {
                ObjectNode answer = finish(noted, work.carryOut(plan, steps), steps);
                free = true;
                return answer;
            } catch (MethodException | BudgetException e) {
                free = !begun;
                throw e;
            } finally {
                if (free) {
                    idle.push(lane.next());
                }
            }
        }

        private ObjectNode finish(Noted noted, ObjectNode answer, NumberedActions steps) {
            try {
                write(new Noted(noted.millis(), null, null, answer), steps.memos(), steps.expected());
            } catch (StoreException e) {
                // A refusal would say that nothing has changed.
                throw begun ? new StoreException(Kind.UNKNOWN, e.getMessage(), e) : e;
            }
            return answer;
        }

        private void write(Noted noted, Map<String, String> besides, SortedMap<String, String> expected) {
            String text = JSON.valueToTree(noted).toString();
            if (text.length() > CALL_CHARS_MAX && !begun) {
                throw new MethodException("requestTooLarge", "this call changes too much at once");
            }
            var _ = store.mailbox(change.user, "INBOX"); // memos go only with a user whom the store knows
            SortedMap<String, String> changes = outdated(text.length());
            changes.putAll(besides);
            changes.putAll(CALLS.putting(key, text));
            changes.putAll(ORDER.putting(order(noted.millis()) + key, (long) text.length()));
            if (!store.enter().equals(epoch)) {
                throw new StoreException(Kind.NOT_OPEN, "the virtual server's owner changed");
            }
            Action.Done _ = store.execute(
                    CommandId.NONE, new Action.Remember(records.table(), changes, expected), Records.DEADLINE);
        }

        /// Removes the oldest calls.
        private SortedMap<String, String> outdated(long newChars) {
            String oldest = order(clock.millis() - KEPT.toMillis());
            SortedMap<String, String> removed = new TreeMap<>();
            int calls = 1;
            long chars = newChars;
            for (var each : ORDER.in(store, change.user)
                    .read("", "", 2 * CALLS_MAX)
                    .reversed()
                    .entrySet()) {
                chars += each.getValue();
                if (++calls > CALLS_MAX
                        || chars > USER_CHARS_MAX
                        || each.getKey().compareTo(oldest) < 0) {
                    removed.putAll(ORDER.removing(each.getKey()));
                    removed.putAll(CALLS.removing(each.getKey().substring(oldest.length())));
                }
            }
            return removed;
        }
    }

    private static String order(long millis) {
        return "%015d/".formatted(millis);
    }
}
