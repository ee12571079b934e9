package org.posthouse.compliance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.posthouse.clock.TrustedClock;
import org.posthouse.compliance.MailRemoval.Phase;
import org.posthouse.jobs.BackgroundJob;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.records.StoredJob;
import org.posthouse.mailstore.service.MailStore;

/// Runs a virtual server's removals. A step removes what the previous one stored, under fixed command ids, so the next
/// owner repeats it with the same result and count.
final class MailRemovals implements BackgroundJob {
    static final RecordKind<MailRemoval> KIND =
            RecordKind.ofServer("mail-removals", RecordCodec.json(MailRemoval.class), RecordLifetime.TRANSIENT);
    private static final int RUNNING_MAX = 10;
    private static final int FINISHED_MAX = 50;
    private static final int RUN_STEPS_MAX = 10;

    /// Users move mail behind the scan, so a pass that found some is followed by another.
    private static final int PASSES_MAX = 3;

    private final OwnedServer server;
    private final Records<MailRemoval> records;

    MailRemovals(OwnedServer server) {
        this.server = server;
        this.records = KIND.in(server.store());
    }

    private StoredJob<MailRemoval> job(String id) {
        return new StoredJob<>(records, id, MailRemoval::finished);
    }

    /// Does nothing if it was started before.
    synchronized void start(MailRemoval.Order order) {
        if (records.get(order.id()).isPresent()) {
            return;
        }
        if (running().size() >= RUNNING_MAX) {
            throw new StoreException(
                    StoreException.Kind.LIMIT, RUNNING_MAX + " removals are running; see 'posthouse mail jobs'");
        }
        records.remove(records.all()
                .filter(MailRemoval::finished)
                .map(MailRemoval::order)
                .sorted(Comparator.comparingLong(MailRemoval.Order::seconds).reversed())
                .skip(FINISHED_MAX - 1)
                .map(MailRemoval.Order::id));
        job(order.id()).start(MailRemoval.of(order));
    }

    synchronized void cancel(String id) {
        job(id).advance(state -> state.ended(Phase.CANCELLED, 0));
    }

    Optional<MailRemoval> find(String id) {
        return records.get(id);
    }

    /// Takes the search texts out of the finished removals of earlier releases.
    synchronized void forgetConditions() {
        records.all()
                .filter(job -> job.finished() && !job.order().query().equals(MailQuery.NONE))
                .toList()
                .forEach(job -> records.put(job.order().id(), job.ended(job.phase(), 0)));
    }

    MailRemoval.Summary[] summaries() {
        return records.all().map(MailRemoval::summary).toArray(MailRemoval.Summary[]::new);
    }

    private List<String> running() {
        return records.all()
                .filter(job -> !job.finished())
                .map(job -> job.order().id())
                .toList();
    }

    @Override
    public Duration run() {
        List<String> running = running();
        for (int step = 0; step < RUN_STEPS_MAX; step++) {
            running.forEach(this::advance);
        }
        return running.isEmpty() ? Duration.ofMinutes(1) : Duration.ZERO;
    }

    @Override
    public Duration retryPause() {
        return Duration.ofSeconds(5);
    }

    synchronized void advance(String id) {
        job(id).advance(this::step);
    }

    private MailRemoval step(MailRemoval job) {
        MailRemoval.Order order = job.order();
        long count = removePending(job);
        SortedMap<Long, String> pending = new TreeMap<>();
        if (job.position().equals(ScanPosition.END)) {
            return job.found() == 0 || job.pass() == PASSES_MAX
                    ? job.ended(Phase.DONE, count)
                    : new MailRemoval(
                            order,
                            Phase.RUNNING,
                            job.step() + 1,
                            job.pass() + 1,
                            ScanPosition.START,
                            pending,
                            List.of(),
                            job.removed() + count,
                            0,
                            0);
        }
        MailSearch.Page page =
                new MailSearch(server, order.query()).page(order.users(), false, order.permanent(), 0, job.position());
        Map<Long, UidSet.Builder> found = new HashMap<>();
        Map<Long, List<MailSearch.Hit>> deleted = new TreeMap<>();
        for (MailSearch.Hit hit : page.hits()) {
            long arrived = Math.min(hit.item().dateSeconds(), hit.item().savedSeconds());
            if (arrived <= order.seconds()
                    || TrustedClock.inFuture(arrived * 1000, server.clock().instant())) {
                if (hit.deletion() == 0) {
                    found.computeIfAbsent(hit.folderId(), _ -> new UidSet.Builder())
                            .add(hit.item().uid());
                } else {
                    deleted.computeIfAbsent(hit.deletion(), _ -> new ArrayList<>())
                            .add(hit);
                }
            }
        }
        found.forEach((folder, uids) -> pending.put(folder, uids.build().toString()));
        return new MailRemoval(
                order,
                Phase.RUNNING,
                job.step() + 1,
                job.pass(),
                page.next(),
                pending,
                deleted.values().stream().map(MailRemovals::erasure).toList(),
                job.removed() + count,
                job.found() + page.hits().size(),
                job.unreadable() + page.unreadable());
    }

    /// @param hits of one deletion; a page has fewer than one action may erase
    private static MailRemoval.Erasure erasure(List<MailSearch.Hit> hits) {
        UidSet uids = UidSet.of(hits.stream().map(hit -> hit.item().uid()).toList());
        return new MailRemoval.Erasure(
                hits.getFirst().storedAs(), hits.getFirst().deletion(), uids.toString());
    }

    private long removePending(MailRemoval job) {
        ErasedCopies.record(server, job);
        List<Action<Action.Expunged>> actions = new ArrayList<>();
        job.pending()
                .forEach((folder, uids) -> actions.add(new Action.Remove(
                        folder, UidSet.parse(uids), !job.order().permanent())));
        job.erasing()
                .forEach(
                        each -> actions.add(new Action.Erase(each.user(), each.deletion(), UidSet.parse(each.uids()))));
        long count = 0;
        long slot = 0;
        for (Action<Action.Expunged> action : actions) {
            var id = new CommandId(new UUID(Long.parseLong(job.order().id(), 16), ++slot), job.step(), job.step() - 1);
            count += remove(server.store(), id, action);
        }
        return count;
    }

    /// @return how many messages went; none if their folder was deleted meanwhile
    static long remove(MailStore store, CommandId id, Action<Action.Expunged> action) {
        try {
            return store.execute(id, action, Records.DEADLINE).uids().count();
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.NO_SUCH_MAILBOX) {
                throw e;
            }
            return 0;
        }
    }
}
