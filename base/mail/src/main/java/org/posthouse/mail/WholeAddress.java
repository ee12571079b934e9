package org.posthouse.mail;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// An address or `@domain` that an administrator looks for. It is found in any case, but never as a part of a longer
/// one: `ann@far.example` is neither `joann@far.example` nor `ann@far.example.net`.
public final class WholeAddress {
    private static final int CHARS_MAX = 1024;
    private static final Pattern SHAPE = Pattern.compile("[^\\s@<>()\\[\\]\",;:\\\\]*@[\\p{L}\\p{M}\\p{N}._-]+");
    private static final Pattern DOMAIN = Pattern.compile("[^.].*\\..*[^.-]");

    /// Scripts from here on put no blank between an address and the words around it.
    private static final char UNSPACED_MIN = 0x2E80;

    private final String key;
    private final boolean unspaced;

    private WholeAddress(String text) {
        key = UnicodeCasemap.key(text);
        unspaced = key.chars().anyMatch(c -> c >= UNSPACED_MIN);
    }

    /// Returns empty for any other text, such as `ann@` or `far.example`.
    public static Optional<WholeAddress> of(String text) {
        return Optional.of(text.strip())
                .filter(typed ->
                        typed.length() < CHARS_MAX && SHAPE.matcher(typed).matches())
                .filter(typed ->
                        DOMAIN.matcher(typed.substring(typed.indexOf('@') + 1)).matches())
                .map(WholeAddress::new);
    }

    /// Returns a test for texts that have what was typed, in any case: an address whole, all else in any part.
    public static Predicate<String> search(String typed) {
        String lower = typed.toLowerCase(Locale.ROOT);
        Predicate<String> contains = text -> text.toLowerCase(Locale.ROOT).contains(lower);
        return of(typed).map(address -> contains.and(address::isIn)).orElse(contains);
    }

    /// Whether a header field of this name has it. In a list of addresses, display names and comments do not count.
    public boolean inField(Headers headers, String name) {
        for (int field = 0; field < headers.size(); field++) {
            if (headers.named(field, name) && inValue(name, headers.value(field))) {
                return true;
            }
        }
        return false;
    }

    private boolean inValue(String name, String octets) {
        if (!FieldText.listsAddresses(name)) {
            return isIn(FieldText.readable(name, octets));
        }
        return Address.list(octets).stream()
                .filter(each -> !each.groupMark())
                .anyMatch(each -> is(UnicodeCasemap.key(FieldText.readable(each.mailbox() + "@" + each.host()))));
    }

    private boolean is(String folded) {
        return key.startsWith("@") ? folded.endsWith(key) : folded.equals(key);
    }

    private boolean isIn(String text) {
        Scan scan = scan();
        UnicodeCasemap.key(text).chars().forEach(c -> scan.take((char) c));
        scan.end();
        return scan.found();
    }

    public Scan scan() {
        return new Scan();
    }

    /// Looks for the address in texts that come character by character, folded by [UnicodeCasemap].
    public final class Scan {
        private final StringBuilder word = new StringBuilder();
        private boolean found;

        private Scan() {}

        public void take(char c) {
            if (!continuesAddress(c) || (c == '.' && !word.isEmpty() && word.charAt(word.length() - 1) == '.')) {
                end();
            } else if (word.length() < 2 * CHARS_MAX) {
                word.append(c);
            }
        }

        /// Ends a text. Quotes and a full stop around an address are not a part of it.
        public void end() {
            int to = word.length();
            while (to > 0 && "'.-".indexOf(word.charAt(to - 1)) >= 0) {
                to--;
            }
            if (to > 2 && word.charAt(to - 2) == '\'') { // as in "ann@far.example's"
                to -= 2;
            }
            int from = 0;
            while (to - from > key.length() && "'.".indexOf(word.charAt(from)) >= 0) {
                from++;
            }
            found |= to - from >= key.length() && is(word.substring(from, to));
            word.setLength(0);
        }

        public boolean found() {
            return found;
        }

        private boolean continuesAddress(char c) {
            if (Character.isLetterOrDigit(c) || Character.getType(c) == Character.NON_SPACING_MARK) {
                return unspaced || c < UNSPACED_MIN;
            }
            return "@._+-'".indexOf(c) >= 0 || key.indexOf(c) >= 0;
        }
    }
}
