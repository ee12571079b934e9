package org.posthouse.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.Uncheck;
import org.posthouse.backup.NodeFill.Pending;
import org.posthouse.backup.NodeFill.Round;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.tables.BackupStatus.Field;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has each virtual server filled by its owner, if that is one of the [Partners]. This node does the rest, and
/// whatever a partner fails to do. So only this node ever leaves mail out as damaged.
final class ClusterFill implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFill.class);

    private final Restoring job;
    private final BackupNode host;
    private final Point point;
    private final String lock;
    private final IORunnable goOn;
    private final NodeFill here;
    private final Map<String, BackupAccess> partners;
    private final Map<String, RemoteFill> streams = new ConcurrentSkipListMap<>();

    /// The partners that have failed in this round.
    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    /// @param goOn throws if the restore is to stop
    ClusterFill(Restoring job, Point point, IORunnable goOn) throws IOException {
        this.job = job;
        this.point = point;
        this.goOn = goOn;
        host = job.host();
        lock = Field.RESTORER.text(host.newest());
        if (!lock.startsWith(host.node() + " ")) {
            throw new IOException(host.node() + " was declared down and lost the job's lock");
        }
        here = new NodeFill(
                host, job.reader(), point.servers().keySet(), point.summary().seconds(), job.report());
        try (Partners others = new Partners(host, job.access(), job.repository())) {
            partners = others.readers();
        }
    }

    /// Takes all accounts through a round.
    ///
    /// @return false if a partner has failed, and may not have reported all that it stored
    boolean run(Round round, List<Pending> accounts) throws IOException {
        failed.clear();
        List<Pending> unreadable = Collections.synchronizedList(new ArrayList<>());
        while (!accounts.isEmpty()) {
            ClusterImage image = host.image();
            Map<String, List<Pending>> shares = accounts.stream()
                    .collect(Collectors.groupingBy(each -> nodeFor(image, each), TreeMap::new, Collectors.toList()));
            try (var nodes = new JobWorkers(shares.size(), host.background().heavyThreads("restore"))) {
                IORunnable check = () -> {
                    nodes.check();
                    goOn.run();
                };
                for (var share : shares.entrySet()) {
                    nodes.start(() -> unreadable.addAll(runOn(share.getKey(), round, share.getValue(), check)));
                }
                nodes.await();
            }
            shares.keySet().retainAll(failed);
            accounts = shares.values().stream().flatMap(List::stream).toList();
        }
        here.run(round, unreadable, goOn);
        return failed.isEmpty();
    }

    /// Partners do not know what was erased.
    private String nodeFor(ClusterImage image, Pending account) {
        return Optional.ofNullable(image.virtualServers().get(account.group()))
                .filter(_ -> !job.reader().erased().concerns(account.saved(), account.user()))
                .map(server -> server.permission().owner())
                .filter(owner -> partners.containsKey(owner) && !failed.contains(owner))
                .orElse(host.node());
    }

    private List<Pending> runOn(String node, Round round, List<Pending> accounts, IORunnable check) throws IOException {
        if (node.equals(host.node())) {
            return here.run(round, accounts, check);
        }
        try {
            if (!streams.containsKey(node)) {
                List<String> groups = List.copyOf(point.servers().keySet());
                var order = new RemoteFill.Order(
                        partners.get(node), lock, groups, point.summary().seconds());
                streams.put(node, RemoteFill.open(host, node, order));
                LOG.info("{} restores the mail of the virtual servers that it owns", node);
            }
            // Unchecked, so that the job's own failure is not taken for the partner's.
            return streams.get(node).run(round, accounts, () -> Uncheck.run(check), job.report());
        } catch (IOException e) {
            LOG.warn("The restore failed on {}, will go on elsewhere: {}", node, FileFailures.reason(e));
            failed.add(node);
            Optional.ofNullable(streams.remove(node)).ifPresent(RemoteFill::close);
            return List.of();
        }
    }

    @Override
    public void close() {
        streams.values().forEach(RemoteFill::close);
    }
}
