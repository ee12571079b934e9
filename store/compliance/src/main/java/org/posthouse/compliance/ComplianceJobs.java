package org.posthouse.compliance;

import org.posthouse.jobs.JobRunner;

/// The holds, retention and removals of a virtual server, for as long as one node owns it.
public final class ComplianceJobs {
    private static final String REMOVALS = "removals";

    final ComplianceHost host;
    final HoldKeeper holds;
    final MailRemovals removals;
    private final RetentionSweep sweep;
    private final DeletedItemSweep items;
    private final JobRunner runner;

    public ComplianceJobs(ComplianceHost host, JobRunner runner) {
        this.host = host;
        this.holds = new HoldKeeper(host);
        this.removals = new MailRemovals(host);
        this.sweep = new RetentionSweep(host);
        this.items = new DeletedItemSweep(host);
        this.runner = runner;
    }

    /// Starts what is due; to be called about every second.
    public void tick() {
        runner.offer("holds", holds);
        runner.offer("retention", sweep);
        runner.offer("deleted-items", items);
        runner.offer(REMOVALS, removals);
    }

    void start(MailRemoval.Order order) {
        removals.start(order);
        runner.wake(REMOVALS);
        runner.offer(REMOVALS, removals);
    }
}
