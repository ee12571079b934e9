package org.posthouse.smtp;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.posthouse.cluster.MailSettings;
import org.posthouse.mailauth.BlockLists;

/// Tests the block lists with this process's resolver: once a minute, and when their settings change.
public final class BlockListHealth {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final IncomingChecks checks;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private String testedSettings = "";
    private Instant due = Instant.MIN;
    private volatile SortedMap<String, String> faults = Collections.emptySortedMap();

    public BlockListHealth(IncomingChecks checks) {
        this.checks = checks;
    }

    /// The cause for each failing list, by [BlockLists#operator], as last tested. Does not wait: a test that is due
    /// starts in the background.
    public SortedMap<String, String> faults() {
        if (refreshing.compareAndSet(false, true)) {
            Thread.ofVirtual().name("test-block-lists").start(() -> {
                try {
                    refresh();
                } finally {
                    refreshing.set(false);
                }
            });
        }
        return faults;
    }

    private void refresh() {
        IncomingPolicy policy;
        try {
            policy = checks.use(checks.policies.pollPolicy());
        } catch (IOException _) {
            return; // No node is reachable yet, which the links log.
        }
        boolean used =
                policy.asksDns() && !policy.get(MailSettings.INCOMING_CHECKS).equals("off");
        List<String> zones = used ? policy.get(MailSettings.BLOCK_LISTS) : List.of();
        String settings = zones + policy.get(MailSettings.NAME_SERVERS);
        if (settings.equals(testedSettings) && checks.clock.instant().isBefore(due)) {
            return;
        }
        SortedMap<String, String> found = new TreeMap<>();
        for (String zone : zones) {
            BlockLists.fault(checks.dns, zone).ifPresent(cause -> found.put(BlockLists.operator(zone), cause));
        }

        testedSettings = settings;
        due = checks.clock.instant().plus(INTERVAL);
        faults = Collections.unmodifiableSortedMap(found);
    }
}
