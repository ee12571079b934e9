package org.posthouse.backup;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The object name of a pack. A run numbers the packs of each series from 1.
///
/// @param series the part before the number, such as `packs/ID/mail-`
record PackName(String series, int number) {
    /// The kinds of packs with mail, in format 1 and 2.
    static final String GZIP_MAIL = "mail";

    static final String ZSTD_MAIL = "messages";

    private static final Pattern SHAPE =
            Pattern.compile("(packs/.+-)([1-9]\\d{0,7})\\.tar\\.(?:gz|zst)\\.age(?:\\.copy)?");

    /// Also accepts the name of a pack's second copy.
    static Optional<PackName> parse(String name) {
        Matcher parts = SHAPE.matcher(name);
        return parts.matches()
                ? Optional.of(new PackName(parts.group(1), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    static PackName of(String name) {
        return parse(name).orElseThrow(() -> new IllegalArgumentException("invalid pack name: " + name));
    }

    /// When the run began that wrote a pack.
    static Instant written(String name) {
        return Point.time(name.split("/", 3)[1]);
    }

    static boolean isZstd(String name) {
        return name.contains("/" + ZSTD_MAIL + "-");
    }

    static boolean isMail(String name) {
        return isZstd(name) || name.contains("/" + GZIP_MAIL + "-");
    }

    @Override
    public String toString() {
        return series + number + (isZstd(series) ? ".tar.zst.age" : ".tar.gz.age");
    }
}
