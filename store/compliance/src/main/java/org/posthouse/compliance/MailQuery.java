package org.posthouse.compliance;

import java.util.List;
import java.util.Set;

/// Conditions that a message must all meet. Texts are substrings in any case, but for a
/// [org.posthouse.mail.WholeAddress].
///
/// @param folder a name or special use, with the folders below it; `""` for all
/// @param texts each anywhere in the header or body
/// @param sinceSeconds with `beforeSeconds`, the range of the internal date
/// @param ids as in [MailSearch.Hit#id]; empty for all
public record MailQuery(
        String folder,
        List<Field> fields,
        List<String> texts,
        long sinceSeconds,
        long beforeSeconds,
        long bytesMin,
        Set<String> ids) {
    public static final MailQuery ALL = ofIds(Set.of());
    static final MailQuery NONE = ofIds(Set.of("-"));

    /// A text in any of some header fields.
    public record Field(List<String> names, String text) {}

    public static MailQuery ofIds(Set<String> ids) {
        return new MailQuery("", List.of(), List.of(), Long.MIN_VALUE, Long.MAX_VALUE, 0, ids);
    }
}
