package org.posthouse.cluster;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An amount of storage as people write it: `1GB`, `1.5 gb`, `500M`, `none`. A kB has 1,024 bytes and a GB 2^30,
/// with or without an `i`, as mail clients count quotas.
///
/// @param bytes 0 for none
public record ByteSize(long bytes) {
    public static final String FORM = "500M, 1GB or none";
    private static final String UNITS = "BKMGT";
    private static final Pattern SHAPE = Pattern.compile("(\\d{1,18}(?:[.,]\\d{1,6})?)\\s*(?:([KMGT])I?B?|B|BYTES)?");

    /// @throws IllegalArgumentException if it is none; the message says what one looks like
    public static ByteSize parse(String text) {
        String upper = text.strip().toUpperCase(Locale.ROOT);
        if (upper.equals("NONE")) {
            return new ByteSize(0);
        }
        Matcher parts = SHAPE.matcher(upper);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' is no size like " + FORM);
        }
        int unit = parts.group(2) == null ? 0 : UNITS.indexOf(parts.group(2));
        BigDecimal bytes =
                new BigDecimal(parts.group(1).replace(',', '.')).multiply(BigDecimal.valueOf(1L << (10 * unit)));
        if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is too large");
        }
        return new ByteSize(bytes.longValue());
    }

    /// In the largest unit that shows it exactly.
    @Override
    public String toString() {
        if (bytes == 0) {
            return "none";
        }
        int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, UNITS.length() - 1);
        String name = unit == 0 ? "bytes" : unit == 1 ? "kB" : UNITS.charAt(unit) + "B";
        return (bytes >> (10 * unit)) + " " + name;
    }
}
