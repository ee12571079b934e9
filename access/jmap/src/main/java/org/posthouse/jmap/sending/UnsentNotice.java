package org.posthouse.jmap.sending;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.delivery.DeliveryIds;
import org.posthouse.delivery.DeliveryPlan;
import org.posthouse.delivery.Trace;
import org.posthouse.mail.EncodedWords;
import org.posthouse.mail.NewPart;
import org.posthouse.mail.SystemMail;
import org.posthouse.mailstore.MailStore;
import org.posthouse.smtp.Submitter;

/// Tells a user that a scheduled message failed. It goes straight into INBOX, whatever the quota and rules, and once.
record UnsentNotice(MailStore store, String user, ScheduledSend send, Instant now) {
    private static final int RECIPIENTS_MAX = 20;

    /// @param held the message, which is attached and closed
    void deliver(Optional<MailStore.Body> held) throws IOException {
        String id = DeliveryIds.of("unsent " + send.deliveryId());
        String outcome = send.claim() == null ? "was not sent" : "may not have been sent";
        try (MailStore.Body body = held.orElse(null);
                MailStore.Upload upload = store.upload()) {
            List<NewPart> parts = new ArrayList<>(List.of(NewPart.text("text/plain", List.of(), text(outcome))));
            String subject = "";
            if (body != null) {
                subject = EncodedWords.decode(
                        Objects.toString(ScheduledRun.header(body).first("Subject"), ""));
                parts.add(NewPart.bytes("message/rfc822", List.of(), out -> {
                    try (InputStream in = body.stream(0, body.length())) {
                        in.transferTo(out);
                    }
                }));
            }
            String domain = Addresses.asciiDomain(user);
            new SystemMail(
                            SystemMail.Kind.GENERATED,
                            "Postmaster <postmaster@" + domain + ">",
                            Addresses.withAsciiDomain(user),
                            "Your message " + outcome + (subject.isBlank() ? "" : ": " + subject.strip()),
                            now.atOffset(ZoneOffset.UTC),
                            id + "@" + domain)
                    .withReturnPath()
                    .write(NewPart.multipart("multipart/mixed", List.of(), id, parts), upload);
            DeliveryPlan plan = DeliveryPlan.into(id, user, List.of("INBOX"), now.getEpochSecond());
            Trace.delivered(plan, DeliveryPlan.commitOnce(store, plan.entry(upload.finish())));
        }
    }

    private String text(String outcome) {
        List<Submitter.Path> to = send.envelope().to();
        String recipients = to.stream()
                .limit(RECIPIENTS_MAX)
                .map(Submitter.Path::address)
                .collect(Collectors.joining(", ", "", to.size() > RECIPIENTS_MAX ? " and others" : ""));
        return "Your message to %s %s.\n\n%s\n\nThe server will not try again.\n"
                .formatted(recipients, outcome, send.failure());
    }
}
