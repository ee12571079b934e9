package org.posthouse.mailauth;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A field of a header as it was sent, a character for each byte (ISO 8859-1).
///
/// @param name in lower case
/// @param text all of it, with name and folding, without the last line end
record HeaderField(String name, String text) {

    static HeaderField of(String text) {
        return new HeaderField(
                text.substring(0, Math.max(0, text.indexOf(':'))).strip().toLowerCase(Locale.ROOT), text);
    }

    /// The fields of a header, from the top.
    static List<HeaderField> all(String header) {
        List<HeaderField> fields = new ArrayList<>();
        int start = 0;
        for (int at = header.indexOf('\n'); at >= 0; at = header.indexOf('\n', at + 1)) {
            if (!header.startsWith(" ", at + 1) && !header.startsWith("\t", at + 1)) {
                fields.add(of(header.substring(start, header.startsWith("\r", at - 1) ? at - 1 : at)));
                start = at + 1;
            }
        }
        fields.add(of(header.substring(start)));
        fields.removeIf(field -> field.name.isEmpty());
        return Collections.unmodifiableList(fields);
    }

    /// What a signature with these names in `h=` covers: of each name the lowest field not yet taken (RFC 6376
    /// section 5.4.2), with line ends.
    static String signed(List<HeaderField> fields, List<String> names, boolean relaxed) {
        Map<String, Deque<HeaderField>> left = new HashMap<>();
        fields.forEach(field ->
                left.computeIfAbsent(field.name, _ -> new ArrayDeque<>(1)).push(field));
        StringBuilder signed = new StringBuilder();
        for (String name : names) {
            Deque<HeaderField> same = left.get(name);
            if (same != null && !same.isEmpty()) {
                signed.append(same.pop().canonical(relaxed)).append("\r\n");
            }
        }
        return signed.toString();
    }

    String value() {
        return text.substring(text.indexOf(':') + 1);
    }

    /// RFC 6376 sections 3.4.1 and 3.4.2, without a line end.
    String canonical(boolean relaxed) {
        if (!relaxed) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length()).append(name).append(':');
        boolean blank = false;
        for (int i = text.indexOf(':') + 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ' ' || c == '\t') {
                blank = out.length() > name.length() + 1;
            } else if (c != '\r' && c != '\n') {
                out.append(blank ? " " : "").append(c);
                blank = false;
            }
        }
        return out.toString();
    }
}
