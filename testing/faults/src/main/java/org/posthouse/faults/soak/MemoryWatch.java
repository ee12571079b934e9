package org.posthouse.faults.soak;

import java.io.IOException;
import java.util.Locale;
import org.posthouse.bench.Table;
import org.posthouse.faults.CampaignReport;
import org.posthouse.testkit.MachineCluster;
import org.posthouse.testkit.Processes;

/// Follows the memory of the front end that a [Soak] run never kills.
final class MemoryWatch {
    static final String FRONT_END = FaultInjector.FRONT_ENDS.get(1);

    private static final String[] HEADINGS = {
        "min",
        "resident",
        "live heap",
        "committed heap",
        "JVM native",
        "of it code",
        "other malloc",
        "malloc free",
        "threads",
        "open files"
    };
    private static final String TITLE = "Memory of " + FRONT_END + " in MB";

    private final MachineCluster cluster;
    private final CampaignReport report;
    private final int everyMinutes;
    private final Table all = new Table(HEADINGS);
    private long dueMinute;

    MemoryWatch(MachineCluster cluster, CampaignReport report, int everyMinutes) {
        this.cluster = cluster;
        this.report = report;
        this.everyMinutes = everyMinutes;
    }

    /// Only between faults: a frozen process does not answer.
    void sampleIfDue(long minute) throws IOException {
        if (minute >= dueMinute) {
            dueMinute = minute + everyMinutes;
            Object[] row = sample(minute);
            all.row(row);
            report.table(TITLE, new Table(HEADINGS).row(row));
        }
    }

    /// Takes a last sample, and prints them all.
    void finish(long minute) throws IOException {
        report.table(TITLE, all.row(sample(minute)));
    }

    private Object[] sample(long minute) throws IOException {
        long pid = cluster.pid(FRONT_END);
        MemorySample now = MemorySample.take(pid, cluster.folder().resolve(FRONT_END + "-" + minute + ".memory"));
        return new Object[] {
            minute,
            megabytes(now.resident()),
            megabytes(now.liveHeap()),
            megabytes(now.committedHeap()),
            megabytes(now.tracked()),
            megabytes(now.code()),
            megabytes(now.untracked()),
            megabytes(now.freed()),
            Processes.threads(pid),
            Processes.openFiles(pid)
        };
    }

    private static String megabytes(long kilobytes) {
        return String.format(Locale.ROOT, "%.1f", kilobytes / 1024.0);
    }
}
