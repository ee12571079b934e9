package org.posthouse.transport;

import java.util.Map;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.flow.ConnectorLimits;
import org.posthouse.mail.Octets;
import org.posthouse.mailstore.Attributes;

/// What another server is given.
///
/// @param id of the delivery, for the log
/// @param sender of the envelope, `""` for none
/// @param attributes of the message
/// @param recipients in their order, each with its own
record OutgoingMessage(
        String id, String sender, OutgoingText text, Attributes attributes, Map<String, Attributes> recipients) {
    /// Whether it is internationalized mail (RFC 6530). Stray 8-bit text in a header does not make it so.
    boolean smtpUtf8() {
        return (attributes.has(Attributes.SMTPUTF8)
                        || !Octets.ascii(sender)
                        || !recipients.keySet().stream().allMatch(Octets::ascii))
                && text.utf8Header();
    }

    /// The envelope sender under a connector's limits. A forwarded bounce keeps its empty one, or it could loop.
    String sender(ConnectorLimits limits) {
        if (!sender.isEmpty() || attributes.has(Attributes.FORWARDED_BY)) {
            return sender;
        }
        return switch (limits.emptySender()) {
            case ConnectorLimits.KEEP -> "";
            case ConnectorLimits.FROM -> ConnectorLimits.isPlainAddress(text.author()) ? text.author() : "";
            default -> limits.emptySender();
        };
    }

    /// The sender that chooses the route. For a forward or list it is their domain, since anybody can name a sender.
    static String routedAs(String sender, Attributes attributes) {
        String address = attributes
                .get(Attributes.FORWARDED_BY)
                .map(by -> "@" + Addresses.domain(by))
                .orElse(sender);
        return Octets.ascii(address) ? address : Addresses.withAsciiDomain(address);
    }

    boolean requireTls() {
        return attributes.has(Attributes.REQUIRE_TLS);
    }

    /// Whether it goes to none but proven servers that know REQUIRETLS. A notification is not lost for want of one
    /// (RFC 8689 section 5).
    boolean insistsOnTls() {
        return requireTls() && !sender.isEmpty();
    }
}
