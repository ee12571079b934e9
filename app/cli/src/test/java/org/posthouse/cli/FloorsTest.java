package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Holds the order of the floors (ARCHITECTURE.md): imports go downward only, the pure modules touch nothing
/// outside, and each library is opened in the modules that own it. There is no list of exceptions.
public class FloorsTest {
    private static final Path ROOT = Path.of(System.getProperty("posthouse.root"));

    /// The table "Floors", by module. Modules on one floor do not import each other.
    private static final Map<String, Row> ROWS = rows();

    private static final Pattern IMPURE_TYPES = Pattern.compile("java\\.io\\.(File|RandomAccess|Print|Console).*"
            + "|java\\.nio\\.(file|channels)\\..*"
            + "|java\\.net\\..*"
            + "|java\\.lang\\.(Thread|Process|Runtime).*"
            + "|java\\.util\\.(Random|Timer|SplittableRandom|concurrent\\.(?!atomic).*)"
            + "|java\\.security\\.SecureRandom|java\\.util\\.random\\..*"
            + "|java\\.time\\.(Clock|InstantSource)"
            + "|org\\.slf4j\\..*|java\\.util\\.logging\\..*");

    private static final Pattern IMPURE_CALLS =
            Pattern.compile("java\\.lang\\.System\\.(currentTimeMillis|nanoTime|getenv|"
                    + "getProperty)|java\\.time\\.\\w+\\.now"
                    + "|java\\.util\\.UUID\\.randomUUID|java\\.lang\\.Math\\.random");

    /// `Set.of` and `Map.copyOf` iterate in another order on every run (STYLE.md); the core must not.
    private static final Pattern UNORDERED_CALLS = Pattern.compile("java\\.util\\.(Set|Map)\\.(of|copyOf|ofEntries)");

    private static final Map<String, List<String>> LIBRARIES = Map.ofEntries(
            Map.entry("org.apache.ratis", List.of("replication")),
            Map.entry("org.rocksdb", List.of("mailstore")),
            Map.entry("com.github.luben", List.of("mailstore")),
            Map.entry("org.apache.lucene", List.of("fulltext")),
            Map.entry("org.bouncycastle", List.of("wire", "link", "directory", "mailauth", "jmap")),
            Map.entry(
                    "com.fasterxml.jackson.databind",
                    List.of(
                            "directory",
                            "scan",
                            "monitoring",
                            "mailstore",
                            "backup",
                            "agent",
                            "migration",
                            "jmap",
                            "webmail",
                            "admin",
                            "console",
                            "services",
                            "operations",
                            "app",
                            "cli")),
            Map.entry("org.snakeyaml", List.of("operations")),
            Map.entry("org.apache.hc", List.of("scan", "wire", "frontend")),
            Map.entry("com.unboundid", List.of("directory")),
            Map.entry("org.jose4j", List.of("directory")),
            Map.entry("org.shredzone", List.of("certificates")),
            Map.entry("org.apache.tika", List.of("scan")),
            Map.entry("com.exceptionfactory", List.of("backup")),
            Map.entry("org.apache.commons", List.of("backup", "directory", "scan", "migration")),
            Map.entry("io.helidon", List.of("admin", "console", "webmail")),
            Map.entry("org.owasp", List.of("webmail")),
            Map.entry("org.jsoup", List.of("webmail")),
            Map.entry("net.fortuna", List.of("calendars")),
            Map.entry("com.github.mangstadt", List.of("calendars")),
            Map.entry("org.apache.poi", List.of("jmap")),
            Map.entry("gg.jte", List.of("console")),
            Map.entry("com.pff", List.of("migration")),
            Map.entry("io.airlift", List.of("migration")),
            Map.entry("org.tukaani", List.of("scan", "migration")),
            Map.entry("org.xbill", List.of("dns")),
            Map.entry("com.google.re2j", List.of("sieve")),
            Map.entry("picocli", List.of("cli")));

    /// @param floor -1 for what only tests
    private record Row(int floor, boolean pure) {}

    private static Map<String, Row> rows() {
        Map<String, Row> rows = new TreeMap<>();
        Pattern row = Pattern.compile("(?m)^\\| (\\d+|test) \\| (.+?) \\| (.+) \\|$");
        row.matcher(read("ARCHITECTURE.md")).results().forEach(cells -> {
            int floor = cells.group(1).equals("test") ? -1 : Integer.parseInt(cells.group(1));
            for (String module : cells.group(2).replace("`", "").split(", ")) {
                rows.put(module, new Row(floor, cells.group(3).endsWith("; pure")));
            }
        });
        return rows;
    }

    private static String read(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theTableNamesEveryModule() {
        assertThat(Pattern.compile("<module>(?:.+/)?(.+)</module>")
                        .matcher(read("pom.xml"))
                        .results()
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(ROWS.keySet());
        assertThat(ROWS.keySet().stream().filter(module -> ROWS.get(module).pure()))
                .contains("cluster", "mail", "support");
    }

    @Test
    void everyModuleKeepsItsFloor() {
        JavaClasses product = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("org.posthouse");
        assertThat(product.size()).as("classes found on the class path").isGreaterThan(100);
        assertThat(violations(product)).isEmpty();
    }

    @Test
    void theCheckFindsEachKindOfViolation() {
        JavaClasses samples = new ClassFileImporter().importClasses(org.posthouse.cluster.ImpureSample.class);
        assertThat(String.join("\n", violations(samples)))
                .contains("imports org.posthouse.cli.FloorsTest")
                .contains("uses java.nio.file.Path")
                .contains("calls java.lang.System.nanoTime")
                .contains("calls java.util.Set.of")
                .contains("org.bouncycastle is for [wire, link, directory, mailauth, jmap]");
    }

    private static List<String> violations(JavaClasses classes) {
        List<String> found = new ArrayList<>();
        for (JavaClass type : classes) {
            String module = module(type.getPackageName());
            if (floor(module) >= 0) {
                checkDependencies(type, module, found);
            }
            if (ROWS.containsKey(module) && ROWS.get(module).pure()) {
                checkPurity(type, found);
            }
        }
        return found.stream().distinct().sorted().toList();
    }

    private static void checkDependencies(JavaClass type, String module, List<String> found) {
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            String target = dependency.getTargetClass().getPackageName();
            String targetModule = module(target);
            boolean downward = targetModule.equals(module)
                    || targetModule.isEmpty()
                    || (floor(targetModule) >= 0 && floor(targetModule) < floor(module));
            if (!downward) {
                found.add(type.getName() + " imports "
                        + dependency.getTargetClass().getName() + ": not downward");
            }
            LIBRARIES.forEach((library, owners) -> {
                if (target.startsWith(library) && !owners.contains(module)) {
                    found.add(type.getName() + ": " + library + " is for " + owners);
                }
            });
        }
    }

    private static void checkPurity(JavaClass type, List<String> found) {
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            String target = dependency.getTargetClass().getName();
            if (IMPURE_TYPES.matcher(target).matches()) {
                found.add(type.getName() + " uses " + target + ": not pure");
            }
        }
        for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
            String method = call.getTargetOwner().getName() + "." + call.getName();
            if (IMPURE_CALLS.matcher(method).matches()
                    || UNORDERED_CALLS.matcher(method).matches()) {
                found.add(type.getName() + " calls " + method + ": not pure");
            }
        }
    }

    private static String module(String packageName) {
        return packageName.startsWith("org.posthouse.") ? packageName.split("\\.")[2] : "";
    }

    private static int floor(String module) {
        return ROWS.containsKey(module) ? ROWS.get(module).floor() : -1;
    }
}
