package org.posthouse.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// Proposals that come while others are under way wait, and then go into the log together. They share one message to
/// the heir, the flushes, and the wake-up of each thread on their way, which cost more than the entries themselves.
/// One that comes alone waits for nothing.
final class GroupCommit {
    private final Consumer<List<Proposal>> log;
    private final ReentrantLock lock = new ReentrantLock();
    private List<Proposal> waiting = new ArrayList<>(); // under lock
    private boolean underWay; // under lock

    /// @param log appends a batch; each of its proposals is answered in the end
    GroupCommit(Consumer<List<Proposal>> log) {
        this.log = log;
    }

    void add(Proposal proposal) {
        lock.lock();
        try {
            if (underWay) {
                waiting.add(proposal);
                return;
            }
            underWay = true;
        } finally {
            lock.unlock();
        }
        begin(List.of(proposal));
    }

    private void begin(List<Proposal> batch) {
        log.accept(batch);
        var _ = CompletableFuture.allOf(batch.stream().map(each -> each.answer).toArray(CompletableFuture[]::new))
                .whenComplete((_, failure) -> ended(failure == null));
    }

    /// Answers come on the thread that applies, which goes on at once: a virtual thread would wait behind thousands of
    /// sessions after a failover. Failures come on threads that hold Ratis' locks.
    private void ended(boolean answered) {
        lock.lock();
        try {
            underWay = !waiting.isEmpty();
            if (!underWay) {
                return;
            }
        } finally {
            lock.unlock();
        }
        if (answered) {
            begin(take());
        } else {
            Thread.ofVirtual().name("group-commit").start(() -> begin(take()));
        }
    }

    private List<Proposal> take() {
        lock.lock();
        try {
            List<Proposal> batch = waiting;
            waiting = new ArrayList<>();
            return batch;
        } finally {
            lock.unlock();
        }
    }
}
