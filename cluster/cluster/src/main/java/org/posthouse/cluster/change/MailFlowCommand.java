package org.posthouse.cluster.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.flow.Connector;
import org.posthouse.cluster.flow.DomainKeys;
import org.posthouse.cluster.flow.MailFlow;

/// What is wanted of connectors and keys ([MailFlow]). Secrets come encrypted: commands are kept in logs.
public sealed interface MailFlowCommand extends Command.Family {

    /// Adds a connector.
    ///
    /// @param replace whether it may take the place of one of its name
    record AddConnector(Connector connector, boolean replace) implements MailFlowCommand {}

    /// Removes one.
    record RemoveConnector(String name) implements MailFlowCommand {}

    /// Gives a domain other DKIM keys, unless somebody else has done so meanwhile.
    record SetDomainKeys(String domain, DomainKeys before, DomainKeys keys) implements MailFlowCommand {}

    /// A node offers a secret for SRS; of several the first counts.
    ///
    /// @param lostSecret the one to be replaced, which no node can read; `""` for none
    record OfferSrsSecret(
            String secret,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String lostSecret) implements MailFlowCommand {
        public OfferSrsSecret {
            lostSecret = lostSecret == null ? "" : lostSecret;
        }
    }

    @Override
    default Origin givenBy() {
        return switch (this) {
            case AddConnector _, RemoveConnector _, SetDomainKeys _ -> Origin.OPERATOR;
            case OfferSrsSecret _ -> Origin.NODE;
        };
    }

    @Override
    default Decision decide(ClusterImage image, long now) {
        MailFlow flow = image.mailFlow();
        return switch (this) {
            case AddConnector c -> add(flow, c.connector(), c.replace());
            case RemoveConnector c ->
                flow.connectors().containsKey(c.name())
                        ? decided(new MailFlowEvent.ConnectorRemoved(c.name()))
                        : Decision.refused("no connector " + c.name() + "; there are "
                                + flow.connectors().keySet());
            case SetDomainKeys c ->
                flow.keys(c.domain()).equals(c.before())
                        ? decided(new MailFlowEvent.DomainKeysSet(c.domain(), c.keys()))
                        : Decision.refused(
                                "the keys of " + c.domain() + " were changed meanwhile; 'domain dns' shows them");
            case OfferSrsSecret c ->
                flow.srsSecret().equals(c.lostSecret())
                        ? decided(new MailFlowEvent.SrsSecretSet(c.secret()))
                        : Decision.refused("another node was first");
        };
    }

    private static Decision add(MailFlow flow, Connector connector, boolean replace) {
        String objection = connector.objection();
        if (!objection.isEmpty()) {
            return Decision.refused(objection);
        }
        if (!replace && flow.connectors().containsKey(connector.name())) {
            return Decision.refused("connector " + connector.name() + " exists already; --replace changes it");
        }
        boolean bySender = !connector.senders().isEmpty();
        for (String pattern : bySender ? connector.senders() : connector.domains()) {
            String holder = (bySender ? flow.namingSender(pattern) : flow.naming(pattern))
                    .orElse(connector)
                    .name();
            if (!holder.equals(connector.name())) {
                return Decision.refused("connector " + holder + " is for '" + pattern
                        + "' already; one connector can name several hosts");
            }
        }
        return decided(new MailFlowEvent.ConnectorPut(connector));
    }

    private static Decision decided(MailFlowEvent event) {
        return Decision.decided(event, event.told().orElse(""));
    }
}
