package org.posthouse.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.testkit.MachineCluster;

/// Looks at one machine's replica of `vs1` from outside: its status, its files and its node's log.
public record ReplicaProbe(MachineCluster cluster, String node) {
    public static final String SERVER = "vs1";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LOG_FILE = Pattern.compile("log_(?:inprogress_)?(\\d+).*");

    /// Its entry in `status --json`, or a missing node.
    public JsonNode status() throws IOException {
        return JSON.readTree(cluster.command("status", "--json"))
                .at("/virtualServers/0/replicas")
                .valueStream()
                .filter(replica -> replica.path("node").asText().equals(node))
                .reduce(
                        MissingNode.getInstance(),
                        (a, b) -> a.path("incarnation").asInt()
                                        > b.path("incarnation").asInt()
                                ? a
                                : b);
    }

    public long appliedIndex() throws IOException {
        return status().path("appliedIndex").asLong();
    }

    /// How many lines of the node's log contain a match.
    public long logLines(String regex) throws IOException {
        try (Stream<String> lines = Files.lines(cluster.folder().resolve(node + ".log"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(Pattern.compile(regex).asPredicate()).count();
        }
    }

    public long freeMegabytes() {
        return cluster.folder().resolve(node).toFile().getUsableSpace() >> 20;
    }

    /// The first index that the Raft log still holds.
    public long logStart() throws IOException {
        for (Path folder : list(path("raft/" + SERVER))) {
            if (Files.isDirectory(folder.resolve("current"))) {
                return list(folder.resolve("current")).stream()
                        .map(file -> LOG_FILE.matcher(file.getFileName().toString()))
                        .filter(Matcher::matches)
                        .mapToLong(name -> Long.parseLong(name.group(1)))
                        .min()
                        .orElse(0);
            }
        }
        throw new IOException(node + " has no log of " + SERVER);
    }

    /// How many reports of damage its log has, apart from those about these files.
    long damageReports(List<Path> except) throws IOException {
        String others = except.stream()
                .map(file -> "(?!" + Pattern.quote(file.toString()) + ")")
                .collect(Collectors.joining());
        return logLines("DamageLog - " + others + ".* (is|was) damaged");
    }

    /// Oldest first. Only the last may be open.
    public List<Path> segments() throws IOException {
        return list(path("store/" + SERVER + "/segments"));
    }

    /// Flips a bit in the middle of the oldest closed segment that is not among these.
    public Path flipBit(List<Path> excluded) throws IOException {
        List<Path> all = segments();
        Path segment = all.stream()
                .filter(file -> !excluded.contains(file) && !file.equals(all.getLast()))
                .findFirst()
                .orElseThrow(() -> new IOException(node + " has closed no new segment"));
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(file.length() / 2);
            int octet = file.read();
            file.seek(file.length() / 2);
            file.write(octet ^ 1);
        }
        return segment;
    }

    private Path path(String relative) {
        return cluster.folder().resolve(node).resolve("node").resolve(relative);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
