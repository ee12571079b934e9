package org.posthouse.transport;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.MailingList;

/// The fields of a list's messages (RFC 2369, RFC 2919). Subject and body stay as they are, and signatures with them.
final class ListFields {
    private static final Pattern SIGNED = Pattern.compile("(?i)[=:]\\s*+(list-|precedence)");

    private ListFields() {}

    static String of(MailingList list) {
        String address = Addresses.withAsciiDomain(list.address());
        String owner = mailto(list.ownerAddress());
        return "List-Id: <" + address.replace('@', '.') + ">\r\n"
                + "List-Post: " + (list.posting() == MailingList.Posting.OWNER ? "NO" : "<" + mailto(address) + ">")
                + "\r\n"
                + "List-Owner: <" + owner + ">\r\n"
                + "List-Help: <" + owner + "?subject=help>\r\n"
                + "List-Unsubscribe: <" + owner + "?subject=unsubscribe>\r\n"
                + "Precedence: list\r\n";
    }

    private static String mailto(String address) {
        String local = address.substring(0, address.lastIndexOf('@'));
        return "mailto:" + URLEncoder.encode(local, StandardCharsets.UTF_8).replace("%2B", "+") + "@"
                + Addresses.asciiDomain(address);
    }

    /// Whether a field, named in lower case, is another list's and gives way to ours.
    static boolean isOne(String name) {
        return name.startsWith("list-") || name.equals("precedence");
    }

    /// Whether a DKIM signature covers such fields, or their absence, as Exim's do: ours break it.
    static boolean areSigned(StoredHeader header) {
        return header.values("DKIM-Signature").stream().anyMatch(SIGNED.asPredicate());
    }

    /// RFC 3834 section 5.
    static boolean isAutomaticReply(StoredHeader header) {
        return header.values("Auto-Submitted").stream()
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).startsWith("auto-replied"));
    }
}
