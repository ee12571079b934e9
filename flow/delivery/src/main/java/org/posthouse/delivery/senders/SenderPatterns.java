package org.posthouse.delivery.senders;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.mail.SenderTags;

/// The entries of sender lists: `eve@example.com`, or `example.com` for a domain and its subdomains.
public final class SenderPatterns {
    private static final int TYPED_CHARS_MAX = 1000;
    private static final Pattern DOMAIN = Pattern.compile("([a-z0-9_-]+\\.)*[a-z][a-z0-9_-]*");

    private SenderPatterns() {}

    /// The stored form. Also reads `Eve <eve@example.com>`, `@example.com`, `*@example.com` and `*.example.com`.
    ///
    /// @throws IllegalArgumentException if it is neither an address nor a domain
    public static String parse(String typed) {
        if (typed.length() > TYPED_CHARS_MAX) {
            throw new IllegalArgumentException("the sender is too long");
        }
        String given = typed.replace("\uFEFF", "").strip().replaceFirst("^[^<]*<(.*)>$", "$1");
        String bare = given.replaceFirst("^(mailto:|\\*?@(\\*\\.)?|\\*?\\.)", "");
        boolean address = bare.contains("@");
        return canonical(address ? bare : "x@" + bare)
                // A single word is more likely a mistake than a top-level domain, which is written with its dot.
                .filter(each -> !each.contains("*") && (address || given.contains(".")))
                .filter(each -> DOMAIN.matcher(Addresses.domain(each)).matches())
                .map(each -> address ? each : ofDomain(Addresses.domain(each)))
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + typed + "' is neither an address like eve@example.com nor a domain like example.com"));
    }

    private static String ofDomain(String domain) {
        return domain.contains(".") ? domain : "." + domain;
    }

    private static Optional<String> canonical(String address) {
        return Addresses.canonical(SenderTags.strip(address).replaceAll("\"|\\.$", ""))
                .map(Addresses::withAsciiDomain);
    }

    /// The entries that would match an address, the most specific first.
    static List<String> matching(String address) {
        List<String> patterns = new ArrayList<>();
        canonical(address).ifPresent(each -> patterns.addAll(List.of(each, Addresses.withoutDetail(each))));
        // An unusual local part must not hide the domain.
        canonical("x@" + Addresses.domain(address)).ifPresent(each -> {
            for (int at = each.indexOf('@'); at >= 0; at = each.indexOf('.', at + 1)) {
                patterns.add(ofDomain(each.substring(at + 1)));
            }
        });
        return patterns;
    }
}
