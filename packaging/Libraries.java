import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// `java Libraries.java CHECKOUT BUNDLE`: copies the jars of a built checkout, and the licences in them.
///
/// Native code leaves the jars. That of this platform goes where the runtime finds it, so no start unpacks it to /tmp.
final class Libraries {
    private static final Pattern LICENCE = Pattern.compile("(?i).*(license|notice)(?!.*\\.class$).*");
    private static final Pattern NATIVE = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
    private static final Pattern THIS_PLATFORM = Pattern.compile(
            switch (System.getProperty("os.arch")) {
                case "amd64" -> ".*(linux64|x86_64)\\.so|/linux/amd64/.*";
                case "aarch64" -> ".*aarch_?64\\.so|/linux/aarch64/.*";
                default -> throw new IllegalStateException("packages are built on amd64 or arm64");
            });

    static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]);
        Path bundle = Path.of(arguments[1]);
        Path lib = Files.createDirectories(bundle.resolve("lib"));
        Files.writeString(lib.resolve("classpath"), copy(checkout, "app/cli", bundle));
        Files.writeString(lib.resolve("tools-classpath"), copy(checkout, "testing/faults", bundle));
    }

    /// @return the module's class path within the bundle
    private static String copy(Path checkout, String module, Path bundle) throws IOException {
        List<String> entries = new ArrayList<>();
        for (String entry : Files.readString(checkout.resolve(module, "target/classpath")).split(":")) {
            if (entry.endsWith("/browser/*")) {
                continue; // Only `faults console` needs Playwright.
            }
            Path jar = checkout.resolve(entry);
            entries.add("lib/" + jar.getFileName());
            Path copy = bundle.resolve(entries.getLast());
            if (Files.notExists(copy)) {
                unpack(Files.copy(jar, copy), bundle);
            }
        }
        return String.join(":", entries);
    }

    private static void unpack(Path jar, Path bundle) throws IOException {
        Path licences = bundle.resolve("licenses", jar.getFileName().toString().replace(".jar", ""));
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> tree = Files.walk(zip.getPath("/"))) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                if (LICENCE.matcher(name).matches()) {
                    Path copy = licences.resolve(file.toString().replaceFirst("^/(META-INF/)?", ""));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                } else if (THIS_PLATFORM.matcher(file.toString()).matches()) {
                    Files.move(file, bundle.resolve("runtime/lib", name));
                } else if (NATIVE.matcher(name).matches()) {
                    Files.delete(file);
                } else if (name.equals("MANIFEST.MF")) {
                    unseal(file);
                }
            }
        }
    }

    /// JDK 25 does not start with an AOT cache that holds a sealed package and was made in another folder.
    private static void unseal(Path manifest) throws IOException {
        String text = Files.readString(manifest, StandardCharsets.ISO_8859_1);
        String open = text.replaceAll("(?im)^Sealed: true", "Sealed: false");
        if (!open.equals(text)) {
            Files.writeString(manifest, open, StandardCharsets.ISO_8859_1);
        }
    }
}
