package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Keeps the code that handles mail from reading the wall clock (docs/design/clock.md).
class WallClockTest {
    private static final Path ROOT = Path.of(System.getProperty("posthouse.root"));
    private static final List<String> GUARDED = List.of(
            "access", "app/app", "flow", "people", "store", "manage/admin", "manage/migration", "manage/services");
    private static final Pattern WALL_CLOCK = Pattern.compile("currentTimeMillis|new Date\\(\\)"
            + "|\\b(InstantSource|Clock)\\.system"
            + "|\\b(Instant|Year|YearMonth|\\w*Date|\\w*Time)(::now|\\.now\\((\\)|Zone))");

    /// These decide nothing by it.
    private static final Set<String> ALLOWED = Set.of(
            // Other servers compare these times with their own clocks.
            "S3Storage",
            "WebPush",
            // These put a date into a name, a sample or an exported file.
            "CollectionFiles",
            "ExportTarget",
            "FileExport",
            "OutsideServer",
            "Samples",
            // These read dates that people write.
            "Since",
            "TableDates");

    @Test
    void codeThatHandlesMailGoesByTheTrustedClock() throws IOException {
        Set<String> readers = new TreeSet<>();
        for (String folder : GUARDED) {
            try (Stream<Path> tree = Files.walk(ROOT.resolve(folder))) {
                for (Path source : tree.filter(path -> path.toString().matches(".*/src/main/java/.*\\.java"))
                        .toList()) {
                    if (WALL_CLOCK.matcher(Files.readString(source)).find()) {
                        readers.add(source.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        assertThat(readers)
                .as("classes that read the wall clock; use TrustedClock.system() instead")
                .containsExactlyInAnyOrderElementsOf(ALLOWED);
    }
}
