package org.posthouse.quarantine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.posthouse.delivery.Incident;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells administrator, senders and recipients of incidents. Each gets one mail for all that happened since the last
/// round, so an outbreak causes no flood. Only users who logged in count as senders: any other may be forged.
record Notices(Quarantine quarantine, Site site, Mailer mailer) {
    private static final Logger LOG = LoggerFactory.getLogger(Notices.class);
    private static final int LISTED_MAX = 50;

    /// @param role the section of the texts
    private record Reader(String role, String address) {}

    void send() {
        List<Incident> untold = quarantine.incidentLog().untold();
        Map<Reader, List<Incident>> readers = new LinkedHashMap<>();
        for (Incident incident : untold) {
            readers(incident).forEach(reader -> readers.computeIfAbsent(reader, _ -> new ArrayList<>())
                    .add(incident));
        }
        quarantine.inParallel(readers.entrySet().stream(), each -> write(each.getKey(), each.getValue()));
        quarantine.incidentLog().told(untold);
    }

    void warnIfFull() {
        if (!quarantine.full()) {
            return;
        }
        LOG.warn("The quarantine of {} is full: messages to be quarantined are deferred.", site.virtualServer());
        String to = quarantine.settings().administrator();
        if (!to.isEmpty()) {
            mailer.write(
                    "full " + quarantine.now(),
                    site.postmaster(to),
                    to,
                    site.texts(to).fill("full", Map.of("server", site.virtualServer())));
        }
    }

    private List<Reader> readers(Incident incident) {
        QuarantineSettings settings = quarantine.settings();
        List<Reader> readers = new ArrayList<>();
        Incident.Outcome outcome = incident.outcome();
        boolean ours = !incident.account().isEmpty();
        boolean withheld = outcome == Incident.Outcome.QUARANTINED || outcome == Incident.Outcome.DELETED;
        if (!settings.administrator().isEmpty() && (ours || !incident.find().spam())) {
            readers.add(new Reader("administrator", settings.administrator()));
        }
        if (settings.tellSenders() && ours && (withheld || outcome == Incident.Outcome.STRIPPED)) {
            readers.add(new Reader("sender", incident.account()));
        }
        if (settings.tellRecipients()
                && withheld
                && !incident.find().spam()
                && !incident.find().kind().equals(Incident.Find.RECALLED)) {
            incident.recipients().stream()
                    .filter(user -> site.home(user).isPresent())
                    .forEach(user -> readers.add(new Reader("recipient", user)));
        }
        return readers;
    }

    private void write(Reader reader, List<Incident> incidents) {
        NoticeTexts texts = site.texts(reader.address());
        String item = reader.role().equals("administrator") ? "administrator-message" : "message";
        String messages = incidents.stream()
                .limit(LISTED_MAX)
                .map(each -> texts.fill(item, texts.fields(each)))
                .collect(Collectors.joining("\n\n"));
        mailer.write(
                reader.role() + incidents.stream().map(Incidents::key).toList(),
                site.postmaster(reader.address()),
                reader.address(),
                texts.fill(
                        reader.role(),
                        Map.of(
                                "messages",
                                messages,
                                "count",
                                Integer.toString(incidents.size()),
                                "server",
                                site.virtualServer())));
    }
}
