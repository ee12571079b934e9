package org.posthouse.operations.flow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.posthouse.dns.MailDns;
import org.posthouse.mail.Refusals;
import org.posthouse.services.checks.DnsFinding;
import org.posthouse.services.checks.DnsFinding.State;
import org.posthouse.services.checks.MailSite;
import org.posthouse.services.checks.SendingChecks;

/// What `domain dns --check` says.
///
/// @param largeReceivers how the domain stands to the rules of Gmail, Yahoo and Outlook.com
public record DnsReport(String domain, List<DnsFinding> records, List<Requirement> largeReceivers) {

    /// One of those rules.
    ///
    /// @param refusals what they say, in words and with the remedy, if it is not met
    record Requirement(String rule, State state, List<String> refusals) {}

    /// @param keys DKIM records that signatures point to, by selector
    public static DnsReport of(
            MailDns dns,
            String domain,
            MailSite site,
            Map<String, String> keys,
            ReceivingChecks.PolicyFile policyFile) {
        SendingChecks sending = new SendingChecks(dns, site.sources());
        List<DnsFinding> found = new ArrayList<>(new ReceivingChecks(dns, domain, site, policyFile).all());
        found.add(sending.spf(domain));
        found.addAll(sending.dkim(domain, keys));
        if (keys.isEmpty() && site.smartHosts().isEmpty()) {
            found.add(new DnsFinding(
                    SendingChecks.DKIM,
                    domain,
                    State.MISSING,
                    "there is no key: posthouse domain key " + domain,
                    "Mail is not signed."));
        }
        found.add(sending.dmarc(domain));
        found.addAll(sending.helo());
        found.addAll(sending.heloSpf());
        found.addAll(sending.reverse());
        found.sort(Comparator.comparing(DnsFinding::state).reversed());
        return new DnsReport(domain, found, requirements(found));
    }

    private static List<Requirement> requirements(List<DnsFinding> found) {
        State spf = worst(found, SendingChecks.SPF);
        State dkim = worst(found, SendingChecks.DKIM);
        State all = Collections.max(List.of(spf, dkim, worst(found, SendingChecks.DMARC)));
        return List.of(
                requirement("SPF or DKIM", Collections.min(List.of(spf, dkim)), "5.7.26"),
                requirement("reverse DNS that agrees", worst(found, SendingChecks.PTR), "5.7.25"),
                requirement("from 5,000 messages a day: SPF, DKIM and an aligned DMARC", all, "5.7.515"),
                requirement("TLS: the cluster uses it wherever it is offered", State.OK),
                requirement(
                        "one-click unsubscribing in bulk mail: your newsletter program has to add it", State.UNKNOWN),
                requirement("a good reputation, which DNS does not show", State.UNKNOWN, "[TSS04]", "S3150"));
    }

    private static State worst(List<DnsFinding> found, String record) {
        return found.stream()
                .filter(one -> one.record().equals(record))
                .map(DnsFinding::state)
                .max(Comparator.naturalOrder())
                .orElse(State.UNKNOWN);
    }

    private static Requirement requirement(String rule, State state, String... answers) {
        return new Requirement(
                rule,
                state,
                Stream.of(answers)
                        .filter(_ -> state != State.OK)
                        .map(answer -> Refusals.of(answer).orElseThrow())
                        .map(one -> one.receiver() + " may say '" + one.example() + "': " + one.meaning() + " "
                                + one.remedy().replace(Refusals.CHECK, ""))
                        .toList());
    }

    /// The worst that was found of a record.
    public State state() {
        return records.getFirst().state();
    }

    /// For people.
    public String text() {
        StringBuilder text = new StringBuilder();
        for (DnsFinding one : records) {
            line(text, one.state().text(), one.record() + " " + one.name() + ": " + one.found());
            if (!one.effect().isEmpty()) {
                line(text, "", one.effect());
            }
        }
        text.append("\nWhat Gmail, Yahoo and Outlook.com want:\n");
        for (Requirement one : largeReceivers) {
            line(text, one.state().text(), one.rule());
            one.refusals().forEach(refusal -> line(text, "", refusal));
        }
        return text + (state().faulty() ? "\n'posthouse domain dns " + domain + "' prints what to publish.\n" : "");
    }

    private static void line(StringBuilder text, String state, String words) {
        text.append("%-9s %s%n".formatted(state, words));
    }
}
