package org.posthouse.faults.size;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Processes;

/// The largest live heap of the processes that took the fill. A class histogram begins with a full collection.
final class SizeHeap {
    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    private SizeHeap() {}

    static void measure(SizeCluster cluster, SizeResults.Column column) throws IOException {
        if (!Installed.has(JCMD)) {
            cluster.report.say("live heap skipped: there is no %s", JCMD);
            return;
        }
        double largest = 0;
        for (String node : SizeCluster.NODES) {
            Path histogram = cluster.machines.folder().resolve(node + ".heap");
            Process jcmd = new ProcessBuilder(
                            JCMD.toString(), Long.toString(cluster.machines.pid(node)), "GC.class_histogram")
                    .redirectErrorStream(true)
                    .redirectOutput(histogram.toFile())
                    .start();
            if (!Processes.ended(jcmd, SizeMail.COMMAND_LIMIT)) {
                jcmd.destroyForcibly();
            }
            Matcher total = TOTAL.matcher(Files.readString(histogram));
            if (!total.find()) {
                throw new IOException("jcmd failed; see " + histogram);
            }
            double megabytes = Long.parseLong(total.group(1)) / 1e6;
            cluster.report.say(
                    "%s: live heap %.1f MB, resident %.0f MB",
                    node, megabytes, Processes.residentBytes(cluster.machines.pid(node)) / 1e6);
            largest = Math.max(largest, megabytes);
        }
        column.put(SizeResults.Line.HEAP, largest);
    }
}
