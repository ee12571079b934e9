package org.posthouse.certificates;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.posthouse.cluster.Acme;
import org.posthouse.dns.MailDns;
import org.posthouse.mail.Hashing;

/// Which key a certificate gets: a new one, unless that could lock out senders who check DANE (RFC 7671 section 8.1).

public final class KeyChoice {
    private static final List<Integer> PORTS = List.of(25, 465, 587, 143, 993, 110, 995, 119, 563, 4190);

    private KeyChoice() {}

    /// The TLSA record that names a key.
    public static String tlsa(Acme.Key key) {
        return "3 1 1 " + data(key, 1);
    }

    /// @throws IOException if it has to be the next key, and TLSA records name only others
    static Acme.Key choose(Acme acme, List<String> names, MailDns dns, long now) throws IOException {
        Acme.Key next = acme.nextKey().orElseThrow();
        boolean keep = acme.request().orElseThrow().keepKey();
        List<String> lackingNext = new ArrayList<>();
        for (String name : names) {
            if (name.startsWith("*")) {
                keep = true; // nobody knows which hosts it stands for
                continue;
            }
            for (int port : PORTS) {
                String owner = "_" + port + "._tcp." + name;
                MailDns.Answer<MailDns.Tlsa> answer = dns.tlsa(owner);
                if (answer instanceof MailDns.Answer.Failed) {
                    keep = true;
                    break;
                }
                List<MailDns.Tlsa> pins = answer.records().stream()
                        .filter(each -> each.usage() == 1 || each.usage() == 3)
                        .toList();
                keep |= !pins.isEmpty();
                if (!pins.isEmpty()
                        && pins.stream()
                                .noneMatch(pin ->
                                        pin.selector() == 1 && pin.data().equals(data(next, pin.matchingType())))) {
                    lackingNext.add(owner);
                }
            }
        }
        boolean mustChange = acme.issued().isEmpty() || acme.demand() == Acme.Demand.NEW_KEY;
        if (mustChange ? lackingNext.isEmpty() : !keep) {
            return next;
        }
        return acme.issued()
                .filter(issued -> !mustChange || now >= issued.renewAt())
                .map(Acme.Issued::key)
                .orElseThrow(() -> new IOException("DANE would refuse the new key: first add TLSA " + tlsa(next)
                        + " at " + String.join(", ", lackingNext)));
    }

    private static String data(Acme.Key key, int matchingType) {
        byte[] data = Base64.getDecoder().decode(key.publicKey());
        if (matchingType != 0) {
            data = Hashing.digest(matchingType == 1 ? "SHA-256" : "SHA-512").digest(data);
        }
        return HexFormat.of().formatHex(data);
    }
}
