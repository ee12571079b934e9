package org.posthouse.compliance;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.posthouse.cluster.MailMove;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.OwnerCalls;
import org.posthouse.fulltext.FullText;
import org.posthouse.jobs.Tick;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.service.MailStore;

/// Runs the [ComplianceJobs] of the virtual servers that this node owns, and answers each [ComplianceCall].
public final class ComplianceFeature implements Feature {
    private static final Duration EVERY = Duration.ofSeconds(1);

    private final LocalNode node;
    private final Function<String, Optional<FullText>> texts;
    private final Erasures erasures;
    private final Supplier<List<Feature>> features;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    private record Running(MailStore store, Epoch epoch, ComplianceJobs jobs) {}

    /// @param texts finds this node's text index of a storage group
    /// @param features lists all of the node, for what they keep of mail
    public ComplianceFeature(
            LocalNode node, Function<String, Optional<FullText>> texts, Supplier<List<Feature>> features) {
        this.erasures = new Erasures(node);
        this.features = features;
        this.node = node;
        this.texts = texts;
    }

    @Override
    public List<Offer> calls() {
        return List.of(
                Erasures.START.answeredBy((_, order) -> erasures.start(order)),
                OwnerCalls.answer(
                        node,
                        ComplianceCall.CALL,
                        (owned, call) -> call.request().run(jobs(owned.server(), owned.store()))));
    }

    @Override
    public List<Tick> ticks() {
        return List.of(
                new Tick("compliance", EVERY, this::offerJobs),
                new Tick("erasures", EVERY, erasures::follow),
                new Tick("removed-mail", EVERY, new RemovedMail(node)::settleDue));
    }

    @Override
    public Optional<String> jobBefore(MailMove move, MailStore source) {
        return UserSet.stored(node.image(), move.owner())
                .flatMap(user -> MailRemovals.KIND
                        .in(source)
                        .all()
                        .filter(job -> !job.finished() && job.order().users().contains(user))
                        .map(job -> "removal " + job.order().id())
                        .findFirst()
                        .or(() -> erasures.unfinished().stream()
                                .filter(each -> each.phase() == Erasure.Phase.REMOVING)
                                .filter(each ->
                                        each.target().orElseThrow().users().contains(user))
                                .map(each -> "erasure " + each.id())
                                .findFirst()));
    }

    private void offerJobs() {
        for (String group : node.image().virtualServers().keySet()) {
            try {
                node.store(group).ifPresentOrElse(store -> tick(jobs(group, store)), () -> running.remove(group));
            } catch (StoreException _) {
                running.remove(group); // The virtual server has just been lost.
            }
        }
    }

    private void tick(ComplianceJobs jobs) {
        jobs.tick();
        jobs.offer(new ErasureJob(jobs, erasures, features));
    }

    /// Returns the jobs of the store's present epoch, since what they remember is stale after a change of owner.
    private ComplianceJobs jobs(String group, MailStore store) {
        return running.compute(group, (_, known) -> {
                    Epoch epoch = store.enter();
                    if (known != null && known.store.equals(store) && known.epoch.equals(epoch)) {
                        return known;
                    }
                    var server = new OwnedServer(node, group, store, () -> texts.apply(group));
                    var runner = node.background().jobRunner("compliance-" + group);
                    return new Running(store, epoch, new ComplianceJobs(server, runner));
                })
                .jobs();
    }
}
