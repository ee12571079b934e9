package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/// Looks for a random word in files: in any case, in base64, and inside zstd, gzip and zlib streams. LZ4 leaves such a
/// word as it is, or cuts it once, so each half counts.
final class FileSearch {
    private static final Pattern STREAM = Pattern.compile(
            "(\\x28\\xB5\\x2F\\xFD)|(\\x1F\\x8B\\x08)|(\\x78[\\x01\\x5E\\x9C\\xDA])|KLUv/[A-Za-z0-9+/]+");

    private final List<String> spellings = new ArrayList<>();

    FileSearch(String word) {
        for (String half : List.of(word.substring(0, word.length() / 2), word.substring(word.length() / 2))) {
            spellings.add(half);
            for (int skipped = 0; skipped < 3; skipped++) {
                String part = half.substring(skipped, skipped + (half.length() - skipped) / 3 * 3);
                spellings.add(Base64.getEncoder()
                        .encodeToString(part.getBytes(ISO_8859_1))
                        .toLowerCase(Locale.ROOT));
            }
        }
    }

    /// Returns the files that have it, with `*` for numbers and ids.
    Set<String> in(Path folder) throws IOException {
        Set<String> found = new TreeSet<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (attributes.isRegularFile() && holds(Files.readAllBytes(file), 2)) {
                        found.add(folder.relativize(file).toString().replaceAll("[-0-9a-f]{36}|\\d[-0-9a-f]{2,}", "*"));
                    }
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
        return found;
    }

    private boolean holds(byte[] bytes, int depth) {
        String text = new String(bytes, ISO_8859_1);
        String lower = text.toLowerCase(Locale.ROOT);
        if (spellings.stream().anyMatch(lower::contains)) {
            return true;
        }
        for (Matcher stream = STREAM.matcher(text); depth > 0 && stream.find(); ) {
            if (holds(unpacked(bytes, stream), depth - 1)) {
                return true;
            }
        }
        return false;
    }

    private static byte[] unpacked(byte[] bytes, Matcher stream) {
        if (stream.group().startsWith("KLUv/")) {
            return Base64.getDecoder()
                    .decode(stream.group().substring(0, stream.group().length() / 4 * 4));
        }
        var packed = new ByteArrayInputStream(bytes, stream.start(), bytes.length - stream.start());
        var plain = new ByteArrayOutputStream();
        try (InputStream in = stream.group(1) != null
                ? new ZstdInputStream(packed)
                : stream.group(2) != null ? new GZIPInputStream(packed) : new InflaterInputStream(packed)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                plain.write(next);
            }
        } catch (IOException _) {
            // The stream has ended, or never was one.
        }
        return plain.toByteArray();
    }
}
