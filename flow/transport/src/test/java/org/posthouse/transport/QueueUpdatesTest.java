package org.posthouse.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.ForwardingStore;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Queued;
import org.posthouse.mailstore.StoreException;
import org.posthouse.testkit.Wait;

class QueueUpdatesTest extends TransportFixture {
    private final List<Action<?>> entries = new CopyOnWriteArrayList<>();
    private volatile Runnable beforeEntry = () -> {};

    private QueueUpdates updates(boolean mayBatch) {
        MailStore watched = new ForwardingStore(vs1) {
            @Override
            public <R> R execute(CommandId command, Action<R> action, Duration deadline) {
                entries.add(action);
                beforeEntry.run();
                return super.execute(command, action, deadline);
            }
        };
        return new QueueUpdates(watched, () -> mayBatch, Background.system());
    }

    private long queued(String id) {
        queue(id, "", ANN, CID);
        return vs1.deliveries().queued(0, 10).getLast().number();
    }

    @Test
    void updatesThatWaitShareAnEntry() throws InterruptedException {
        long first = queued("d1");
        long second = queued("d2");
        long body = vs1.deliveries().queued(second).orElseThrow().bodyId();
        CompletableFuture<Void> go = new CompletableFuture<>();
        beforeEntry = go::join;
        QueueUpdates updates = updates(true);
        List<Thread> callers = new ArrayList<>();
        for (var update : List.of(
                new Action.QueueUpdate(first, List.of(ANN), true),
                new Action.QueueUpdate(first, List.of(CID), false),
                new Action.QueueUpdate(second, List.of(ANN), true),
                new Action.QueueUpdate(second, Collections.nCopies(QueueUpdates.RECIPIENTS_MAX, CID), true),
                new Action.QueueUpdate(second, List.of(CID), true))) {
            Thread caller = Thread.ofPlatform().daemon().start(() -> updates.commit(update));
            callers.add(caller);
            Wait.until("it waits", () -> entries.size() == 1 && caller.getState() == Thread.State.WAITING);
        }
        go.complete(null);
        for (Thread caller : callers) {
            assertThat(caller.join(SOON)).isTrue();
        }
        assertThat(entries)
                .map(entry -> ((Action.UpdateQueue) entry).updates().size())
                .containsExactly(1, 3, 1);
        Queued left = vs1.deliveries().queued(first).orElseThrow();
        assertThat(left.onward()).map(Action.Onward::user).containsExactly(CID);
        assertThat(left.notes().unanswered()).containsExactly(CID);
        assertThat(vs1.deliveries().queued(second)).isEmpty();
        assertThatThrownBy(() -> vs1.bodies().open(body)).hasMessageContaining("no longer exists");
    }

    @Test
    void aFailureReachesItsCallerAndNotTheNext() {
        var update = new Action.QueueUpdate(queued("d1"), List.of(ANN, CID), true);
        StoreException deposed = new StoreException(StoreException.Kind.NOT_OPEN, "deposed");
        beforeEntry = () -> {
            throw deposed;
        };
        QueueUpdates updates = updates(true);
        assertThatThrownBy(() -> updates.commit(update)).isSameAs(deposed);
        beforeEntry = () -> {};
        updates.commit(update);
        assertThat(queueEmpty()).isTrue();
    }

    @Test
    void earlierReleasesGetTheActionsThatTheyKnow() {
        long number = queued("d1");
        updates(false).commit(new Action.QueueUpdate(number, List.of(ANN), false));
        updates(false).commit(new Action.QueueUpdate(number, List.of(ANN), true));
        assertThat(entries).hasExactlyElementsOfTypes(Action.Note.class, Action.Passed.class);
    }
}
