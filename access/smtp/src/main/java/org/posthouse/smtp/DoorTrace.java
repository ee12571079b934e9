package org.posthouse.smtp;

import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.Envelope;
import org.posthouse.delivery.Trace;
import org.posthouse.delivery.TraceHeading;
import org.posthouse.delivery.trace.TraceLine;
import org.posthouse.mailstore.Attributes;

/// Tells the [Trace] what a session answers. Each method returns the answer that it was given.
final class DoorTrace {
    private DoorTrace() {}

    static Answer mail(SmtpSession session, String arguments, Answer answer) {
        if (!answer.positive()) {
            refused(session, address(arguments), List.of(), answer);
        }
        return answer;
    }

    static Answer recipient(SmtpSession session, String arguments, Answer answer) {
        if (!answer.positive()) {
            refused(session, session.transaction().sender(), List.of(address(arguments)), answer);
        }
        return answer;
    }

    /// At the time when its content began to come, and so before all that owners tell of it.
    static Answer message(SmtpSession session, Envelope envelope, TraceHeading heading, Answer answer) {
        Trace.note(
                envelope.received().toInstant().toEpochMilli(),
                envelope.deliveryId(),
                answer.positive() ? Trace.Event.ACCEPTED : Trace.Event.REFUSED,
                envelope.sender(),
                envelope.recipients().stream()
                        .map(Envelope.Recipient::address)
                        .distinct()
                        .toList(),
                heading.prefix()
                        + (answer.positive()
                                ? client(session, principal(session))
                                : client(session, "") + ": " + answer));
        return answer;
    }

    private static String principal(SmtpSession session) {
        return session.transaction()
                .attributes()
                .get(Attributes.SENT_FOR)
                .map(", as a delegate of "::concat)
                .orElse("");
    }

    /// There is no message yet, so it gets an id of its own.
    private static void refused(SmtpSession session, String sender, List<String> recipients, Answer answer) {
        Trace.note(
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
                Trace.Event.REFUSED,
                sender,
                recipients,
                client(session, "") + ": " + answer);
    }

    private static String address(String arguments) {
        String path = arguments.substring(arguments.indexOf(':') + 1);
        return SmtpPath.sender(path).map(SmtpPath::address).orElse(path);
    }

    /// A search of the trace finds the login only at the end.
    private static String client(SmtpSession session, String remark) {
        return "from " + session.conversation().remote().getAddress().getHostAddress()
                + (session.conversation().secure() ? " in TLS" : " in clear") + remark
                + (session.device().isEmpty() ? "" : TraceLine.APP_PASSWORD + session.device())
                + (session.user() == null ? "" : ", logged in as " + session.user());
    }
}
