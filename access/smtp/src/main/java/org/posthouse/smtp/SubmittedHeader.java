package org.posthouse.smtp;

import java.util.Optional;
import java.util.Set;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.Envelope;
import org.posthouse.mailstore.Attributes;

/// Completes the header of one message from a user or relay network, and checks a user's right to its From.
final class SubmittedHeader {
    private final SmtpSession session;
    private final Envelope envelope;
    private boolean senderAdded;

    SubmittedHeader(SmtpSession session, Envelope envelope) {
        this.session = session;
        this.envelope = envelope;
    }

    private boolean fromUser() {
        return session.role() == SmtpRole.SUBMISSION && session.user() != null;
    }

    /// As [HeaderFilter] asks at the end of the header. Few mail programs can write Sender, so a delegate who needs one
    /// gets it here (RFC 6409 section 8.1).
    String missing(Set<String> names, byte[] authors) {
        if (!session.submits()) {
            return "";
        }
        senderAdded = fromUser()
                && !names.contains("sender")
                && Authors.check(authors, envelope.sender(), session).lacksSender();
        return TraceHeaders.missing(names, envelope, session.options().hostName())
                + (senderAdded ? "Sender: <" + Addresses.withAsciiDomain(session.user()) + ">\r\n" : "");
    }

    /// At the end of the message, since a right may have been revoked while it came.
    ///
    /// @return why it is refused
    Optional<Answer> checkAuthors(byte[] authors, MessageSink sink) {
        if (!fromUser()) {
            return Optional.empty();
        }
        Authors.Verdict verdict = Authors.check(authors, envelope.sender(), session);
        Optional<Answer> refusal = verdict.refusalFor(envelope.recipients());
        if (refusal.isPresent()) {
            return refusal;
        }
        if (verdict.lacksSender() && !senderAdded) {
            return Optional.of(new Answer(451, "4.7.1", "your right to this address has just changed, try again"));
        }
        if (verdict.resent()) {
            sink.attribute(Attributes.NONE.with(Attributes.RESENT));
        }
        verdict.principal().ifPresent(principal -> {
            Attributes delegated = Attributes.NONE.with(Attributes.SENT_FOR, principal);
            sink.attribute(delegated);
            session.transaction().attribute(delegated);
        });
        return Optional.empty();
    }
}
