package org.posthouse.faults.neighbours;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.posthouse.testkit.growth.Growth.times;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.posthouse.faults.neighbours.CostlyCase.Attempt;
import org.posthouse.testkit.CostlyMail;

/// The worst cases of MIME, HTML, TNEF, RTF, Sieve and JSON.
final class MailCases {

    static final String STRANGER = "stranger@far.example";
    static final String HEADER = "From: " + STRANGER + "\r\nSubject: Hello\r\n";

    static final List<CostlyCase> ALL = Stream.concat(
                    Stream.of(
                            new CostlyCase("mime-get", user -> get(user, CostlyMail.PARTS.message())),
                            new CostlyCase("mime-header", user -> get(user, CostlyMail.ADDRESSES.message())),
                            new CostlyCase("mime-refusal", _ -> deliver(CostlyMail.PARTS.message())),
                            new CostlyCase("mime-delivery", _ -> deliver(CostlyMail.PARTS_WITHIN_LIMITS.message())),
                            new CostlyCase("imap-envelope", MailCases::envelope),
                            new CostlyCase("imap-thread", MailCases::thread),
                            new CostlyCase("sieve", MailCases::sieve),
                            new CostlyCase("json", _ -> echo())),
                    Stream.of(
                                    CostlyMail.BOUNDARIES,
                                    CostlyMail.PARAMETERS,
                                    CostlyMail.HTML_LINKS,
                                    CostlyMail.HTML_STYLES,
                                    CostlyMail.HTML_ATTRIBUTES,
                                    CostlyMail.TNEF_FILE,
                                    CostlyMail.TNEF_PACKED,
                                    CostlyMail.RTF_GROUPS)
                            .map(mail -> new CostlyCase(
                                    mail.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                                    user -> quote(user, mail.message()))))
            .toList();

    private MailCases() {}

    static String typed(String type, String body) {
        return HEADER + "MIME-Version: 1.0\r\nContent-Type: " + type + "\r\n\r\n" + body;
    }

    private static Attempt deliver(String message) {
        return each -> each.receive(message);
    }

    private static Attempt get(Neighbour user, String message) throws IOException {
        String arguments = "'ids':['" + user.store(message) + "'],'fetchAllBodyValues':true";
        return each -> each.jmap("Email/get", arguments);
    }

    private static Attempt quote(Neighbour user, String message) throws IOException {
        String path = "/jmap/quote/" + user.account() + "/" + user.store(message);
        return each -> each.http("GET", path, "");
    }

    private static Attempt envelope(Neighbour user) throws IOException {
        var _ = user.store(CostlyMail.PARTS.message());
        var _ = user.store(CostlyMail.ADDRESSES.message());
        return each -> each.imap("FETCH 1:* (ENVELOPE BODYSTRUCTURE)");
    }

    private static Attempt thread(Neighbour user) throws IOException {
        user.imap()
                .appendAll(
                        "INBOX",
                        IntStream.range(0, 300)
                                .mapToObj(n -> HEADER + "References:"
                                        + times(1_000, id -> " <" + n + "@" + id + ">\r\n") + "\r\nHello\r\n")
                                .map(message -> message.getBytes(UTF_8))
                                .toList());
        return each -> each.imap("THREAD REFERENCES UTF-8 ALL");
    }

    private static Attempt sieve(Neighbour user) throws IOException {
        user.activate("require [\"body\", \"regex\"];\r\n"
                + "if body :regex \"(a|aa){1,100}b\" { discard; }\r\n".repeat(100));
        return each -> each.receive(typed("text/plain", ("a".repeat(900) + "\r\n").repeat(100)));
    }

    private static Attempt echo() {
        String arguments = "'values':[" + "{'a':'twenty characters...'},".repeat(49_000) + "1]";
        return each -> each.jmap("Core/echo", arguments);
    }
}
