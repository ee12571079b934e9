package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.posthouse.calendars.CollectionHandOver;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.directory.DirectoryImage.Removed;
import org.posthouse.cluster.directory.LegalHolds;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreService;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes or hands over the mail of removed users, once the image says that it is due, in virtual servers that
/// this node owns. Whoever owns one does so until the coordinator has noted that it is done; a second time changes
/// nothing.
final class RemovedMail {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedMail.class);
    private static final Duration WITHIN = Duration.ofSeconds(20);

    private final HostedServers servers;
    private final ClusterMember cluster;
    private final AtomicBoolean busy = new AtomicBoolean();

    RemovedMail(HostedServers servers, ClusterMember cluster) {
        this.servers = servers;
        this.cluster = cluster;
    }

    /// Has what is due be done; returns at once.
    void tick(ClusterImage image) {
        boolean due = image.directory().removed().values().stream()
                .anyMatch(each -> each.due() && owned(each).isPresent());
        if (due && busy.compareAndSet(false, true)) {
            Thread.ofVirtual().name("removed-mail").start(() -> {
                try {
                    image.directory().removed().values().stream()
                            .filter(Removed::due)
                            .forEach(each -> owned(each).ifPresent(store -> settle(image, each, store)));
                } finally {
                    busy.set(false);
                }
            });
        }
    }

    private Optional<StoreService> owned(Removed removed) {
        return servers.known(removed.user().virtualServer()).flatMap(HostedServer::owned);
    }

    private void settle(ClusterImage image, Removed removed, StoreService store) {
        String stored = removed.user().storedAs();
        String failure = "";
        try {
            if (LegalHolds.has(image, stored)) { // The store may not have the hold yet.
                throw new StoreException(StoreException.Kind.REFUSED, "it is on legal hold");
            }
            if (!removed.heir().isEmpty()) {
                CollectionHandOver.copy(
                        UserCollections.openStored(
                                store, stored, TrustedClock.system().stamps()),
                        UserCollections.openStored(
                                store, removed.heir(), TrustedClock.system().stamps()),
                        removed.user().address());
            }
            Action<Action.Done> action = removed.heir().isEmpty()
                    ? new Action.DropUser(stored)
                    : new Action.HandOver(stored, removed.heir(), removed.user().address());
            Action.Done _ = store.execute(CommandId.NONE, action, WITHIN);
        } catch (StoreException e) {
            switch (e.kind()) {
                case LIMIT, REFUSED -> failure = String.valueOf(e.getMessage());
                default -> {
                    LOG.info(
                            "cleanup of the mail of {} deferred: {}",
                            removed.user().address(),
                            e.getMessage());
                    return;
                }
            }
        }
        try {
            var _ = cluster.submit(new Command.ReportSettled(stored, failure), WITHIN);
        } catch (IOException e) {
            LOG.info(
                    "cannot record the cleanup of the mail of {}, will retry: {}",
                    removed.user().address(),
                    e.getMessage());
        }
    }
}
