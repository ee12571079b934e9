package org.posthouse.monitoring;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.posthouse.feature.LocalNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells each channel what it has not heard yet, in one notice. A channel that fails holds up no other.
final class Notifier {
    static final int RETRY_ROUNDS = 6;

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    private static final Duration RESOLVED_NEWS = Duration.ofDays(1);

    private final AlertLog log;
    private final LocalNode node;
    private final Supplier<List<Channel>> channels;
    private final Executor senders;
    private final InstantSource clock;
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> pauses = new ConcurrentHashMap<>();

    Notifier(AlertLog log, LocalNode node, Supplier<List<Channel>> channels, Executor senders, InstantSource clock) {
        this.log = log;
        this.node = node;
        this.channels = channels;
        this.senders = senders;
        this.clock = clock;
    }

    void round(String cluster) {
        for (Channel channel : channels.get()) {
            if (pauses.computeIfPresent(channel.name(), (_, left) -> left > 1 ? left - 1 : null) == null
                    && busy.add(channel.name())) {
                senders.execute(() -> {
                    try {
                        tell(cluster, channel);
                    } finally {
                        busy.remove(channel.name());
                    }
                });
            }
        }
    }

    private void tell(String cluster, Channel channel) {
        long since = Math.max(channel.receiver().added(), clock.millis() - RESOLVED_NEWS.toMillis());
        List<Alert> due = log.entries().stream()
                .filter(entry -> !entry.knownTo(channel.name()))
                .map(AlertLog.Entry::alert)
                .filter(alert ->
                        alert.trouble().severity().compareTo(channel.receiver().severity()) >= 0)
                .filter(alert -> alert.firing() || alert.resolved() > since)
                .toList();
        if (due.isEmpty()) {
            return;
        }
        log.files.sync(node.peers()); // A successor that repeats the notice then gives it the same id.
        Notice notice = new Notice(cluster, node.name(), due);
        Optional<String> failure = channel.attempt(notice);
        if (failure.isPresent()) {
            pauses.put(channel.name(), RETRY_ROUNDS);
            LOG.warn("Cannot send an alert to {}, will retry: {}", channel.name(), failure.get());
        } else {
            log.told(channel.name(), due);
            log.files.sync(node.peers());
            LOG.info("Sent an alert to {}: {}", channel.name(), notice.subject());
        }
    }
}
