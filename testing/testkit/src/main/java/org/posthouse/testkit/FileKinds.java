package org.posthouse.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The kinds of file that docs/design/files.md lists.
public record FileKinds(List<Kind> all) {
    public static final String PAGE = "docs/design/files.md";

    private static final Pattern GLOB = Pattern.compile("`([^`]+)`");
    private static final Pattern PROCESS = Pattern.compile("[nwf]\\d+|node|front-end");

    /// A row of the page.
    ///
    /// @param globs relative to a process' folder; those beside it begin with `../`
    /// @param checked the column "Checked by, when"
    /// @param told the column "Who is told"
    public record Kind(List<String> globs, String checked, String told) {
        public String name() {
            return globs.getFirst();
        }

        private boolean matches(Path file) {
            return globs.stream()
                    .filter(glob -> glob.startsWith("../") == file.startsWith(".."))
                    .anyMatch(glob -> FileSystems.getDefault()
                            .getPathMatcher("glob:" + glob)
                            .matches(file));
        }
    }

    /// Reads the page of this checkout.
    public static FileKinds read() throws IOException {
        Path root = RunningCluster.launcher().orElseThrow(() -> new IOException("no checkout with " + PAGE + " found"));
        List<Kind> all = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve(PAGE))) {
            if (line.startsWith("| `")) {
                String[] cells = line.split(" \\| ", -1);
                all.add(new Kind(
                        GLOB.matcher(cells[0])
                                .results()
                                .map(glob -> glob.group(1))
                                .toList(),
                        cells[1].equals("the same") ? all.getLast().checked() : cells[1],
                        cells[2]));
            }
        }
        return new FileKinds(List.copyOf(all));
    }

    /// @param file relative to a process' folder
    public Optional<Kind> of(Path file) {
        return all.stream().filter(kind -> kind.matches(file)).findFirst();
    }

    /// Returns the files of no kind in the folder of a sample or a machine, which may be running.
    public List<Path> unknownIn(Path dir) {
        return below(dir.toFile())
                .map(dir::relativize)
                .filter(file -> of(seenByProcess(file)).isEmpty())
                .sorted()
                .toList();
    }

    /// @param file relative to the folder of a sample or a machine
    public static Path seenByProcess(Path file) {
        return file.getNameCount() > 1
                        && PROCESS.matcher(file.getName(0).toString()).matches()
                ? file.subpath(1, file.getNameCount())
                : Path.of("..").resolve(file);
    }

    /// Unlike [Files#walk], this does not fail if a file vanishes.
    public static Stream<Path> below(File file) {
        return file.isFile()
                ? Stream.of(file.toPath())
                : Stream.ofNullable(file.listFiles()).flatMap(Stream::of).flatMap(FileKinds::below);
    }
}
