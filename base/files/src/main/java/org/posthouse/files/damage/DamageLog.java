package org.posthouse.files.damage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.clock.TrustedClock;
import org.posthouse.files.AtomicFiles;
import org.posthouse.files.LockWatch;
import org.posthouse.files.damage.Damage.State;
import org.posthouse.formats.JsonMappers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one way by which damage reaches `status`, alerts and metrics. Whoever finds some reports it by its path, and it
/// goes to the log of the node or front end whose folder that is in.
///
/// Repairs and losses are kept in [#FILE] for 30 days, or until an operator deletes it. What is still damaged is kept
/// in memory only: the next process finds it again.
public final class DamageLog implements AutoCloseable {
    public static final String FILE = "damage.json";
    public static final Duration KEPT = Duration.ofDays(30);

    /// For each state; the oldest give way.
    static final int ENTRIES_MAX = 100;

    private static final Duration REBUILD_MAX = Duration.ofMinutes(10);
    private static final Logger LOG = LoggerFactory.getLogger(DamageLog.class);
    private static final Map<Path, DamageLog> OPEN = new ConcurrentHashMap<>();

    private final Path folder;
    private final Path file;
    private volatile List<Damage> entries = List.of(); // written under this
    private boolean saved; // under this

    private DamageLog(Path folder) {
        this.folder = folder;
        this.file = folder.resolve(FILE);
        if (Files.exists(file)) {
            load();
        }
    }

    /// Takes the reports about a folder from now on. Returns the log that is open already, if there is one.
    public static DamageLog open(Path folder) {
        return OPEN.computeIfAbsent(folder.toAbsolutePath().normalize(), DamageLog::new);
    }

    /// Reports damage that lasts until it is reported in another state, or as [#gone]. It touches the disk only to
    /// retract a rebuild of the same item, and a repeated report costs nothing.
    public static void damaged(Path item, String detail) {
        report(item, State.DAMAGED, detail);
    }

    public static void repaired(Path item, String detail) {
        report(item, State.REPAIRED, detail);
    }

    public static void rebuilt(Path item, String detail) {
        report(item, State.REBUILT, detail);
    }

    public static void lost(Path item, String detail) {
        report(item, State.LOST, detail);
    }

    /// Ends the reports of lasting damage at and below a path, whose content is no longer needed.
    public static void gone(Path item) {
        of(item).ifPresent(log -> log.forget(log.relative(item)));
    }

    private static void report(Path item, State state, String detail) {
        LockWatch.check();
        boolean news = of(item).map(log -> log.add(new Damage(log.relative(item).toString(), state, detail, now())))
                .orElse(true);
        if (news && (state == State.REPAIRED || state == State.REBUILT)) {
            LOG.warn("{} was damaged. {}", item, detail);
        } else if (news) {
            LOG.error("{} is damaged. {}", item, detail);
        }
    }

    private static Optional<DamageLog> of(Path item) {
        for (Path above = item.toAbsolutePath().normalize(); above != null; above = above.getParent()) {
            DamageLog log = OPEN.get(above);
            if (log != null) {
                return Optional.of(log);
            }
        }
        return Optional.empty();
    }

    private Path relative(Path item) {
        return folder.relativize(item.toAbsolutePath().normalize());
    }

    /// The present entries of the process that a folder belongs to. Looks at the disk only if there are any.
    public static List<Damage> entriesOf(Path folder) {
        Optional<DamageLog> log = of(folder);
        log.ifPresent(DamageLog::refresh);
        return log.map(DamageLog::entries).orElse(List.of());
    }

    /// Oldest first. Never waits for the disk.
    public List<Damage> entries() {
        return entries;
    }

    /// Drops the repairs and losses that are old, or all of them if an operator has deleted the file.
    public void refresh() {
        if (entries.isEmpty()) {
            return;
        }
        synchronized (this) {
            long oldest = saved && Files.notExists(file) ? Long.MAX_VALUE : now() - KEPT.toMillis();
            entries = entries.stream()
                    .filter(entry -> entry.state() == State.DAMAGED || entry.at() >= oldest)
                    .toList();
        }
    }

    /// @return false if this was reported before
    private synchronized boolean add(Damage damage) {
        boolean lasts = damage.state() == State.DAMAGED;
        if (!lasts) {
            refresh();
        }
        List<Damage> next = new ArrayList<>(entries);
        for (Damage known : entries) {
            if (known.state() == State.DAMAGED && known.item().equals(damage.item())) {
                if (lasts && known.detail().equals(damage.detail())) {
                    return false;
                }
                next.remove(known);
            }
        }
        // A rebuild is reported when it begins, so this one has failed.
        boolean retracted = lasts
                && next.removeIf(known -> known.state() == State.REBUILT
                        && known.item().equals(damage.item())
                        && damage.at() - known.at() < REBUILD_MAX.toMillis());
        List<Damage> alike =
                next.stream().filter(known -> known.state() == damage.state()).toList();
        if (alike.size() >= ENTRIES_MAX) {
            next.remove(alike.getFirst());
        }
        next.add(damage);
        entries = List.copyOf(next);
        if (!lasts || retracted) {
            save();
        }
        return true;
    }

    private synchronized void forget(Path item) {
        entries = entries.stream()
                .filter(entry ->
                        entry.state() != State.DAMAGED || !Path.of(entry.item()).startsWith(item))
                .toList();
    }

    private void load() {
        try {
            entries = Arrays.stream(JsonMappers.STRICT.readValue(file.toFile(), Damage[].class))
                    .filter(entry -> entry.item() != null && entry.state() != null && entry.detail() != null)
                    .toList();
            saved = true;
        } catch (IOException e) {
            LOG.warn("Cannot read {}, starting a new one: {}", file, e.getMessage());
            add(new Damage(FILE, State.REPAIRED, "Earlier reports of damage are only in the log now.", now()));
        }
    }

    private void save() {
        List<Damage> past =
                entries.stream().filter(entry -> entry.state() != State.DAMAGED).toList();
        try {
            AtomicFiles.write(file, JsonMappers.INDENTED.writeValueAsBytes(past));
            saved = true;
        } catch (IOException e) {
            saved = false;
            LOG.warn("Cannot write {}: {}", file, e.toString());
        }
    }

    private static long now() {
        return TrustedClock.system().millis();
    }

    @Override
    public void close() {
        OPEN.remove(folder, this);
    }
}
