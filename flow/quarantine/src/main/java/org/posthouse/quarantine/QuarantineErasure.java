package org.posthouse.quarantine;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.posthouse.delivery.Heading;
import org.posthouse.delivery.Incident;
import org.posthouse.directory.Redirect;
import org.posthouse.feature.EraseStep;

/// Takes erased mail out of a quarantine, and out of its incidents, which have the subject.
record QuarantineErasure(Quarantine quarantine, EraseStep.Scope scope) {
    long messages() {
        long count = 0;
        for (Held message : quarantine.messages().toList()) {
            Incident incident = message.incident();
            Predicate<Held.Recipient> covered = whom -> scope.covers(
                    incident.account(), Objects.requireNonNullElse(whom.storedAs(), Redirect.addressIn(whom.user())));
            List<String> users = Quarantine.users(
                    message.recipients().stream().filter(covered).toList());
            if (!users.isEmpty()
                    && quarantine
                            .row(message.number())
                            .filter(row -> scope.matches(row.bodyId(), row.internalDateSeconds()))
                            .isPresent()) {
                quarantine.incidentLog().erase(incident, users::contains); // first, so that a repeat finds it
                count += Math.min(1, quarantine.delete(message.number(), covered, "erased by an administrator"));
            }
        }
        return count;
    }

    long incidents() {
        long count = 0;
        for (Incident incident : quarantine.incidents().toList()) {
            Predicate<String> covered = user -> scope.covers(incident.account(), Redirect.addressIn(user));
            Heading heading = incident.heading();
            String header = "From: %s\r\nTo: %s\r\nSubject: %s\r\nMessage-ID: %s\r\n\r\n"
                    .formatted(
                            heading.from(),
                            String.join(", ", incident.recipients()),
                            heading.subject().replaceAll("[\r\n]", " "),
                            heading.messageId());
            if (incident.recipients().stream().anyMatch(covered) && scope.matches(header, incident.seconds())) {
                quarantine.incidentLog().erase(incident, covered);
                count++;
            }
        }
        return count;
    }
}
