package org.posthouse.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has another virtual server do something for a caller. If none answers, a read throws a [StoreException] of the kind
/// `OVERLOADED`, which fails only that call. A write throws `UNKNOWN`, so that the request is repeated.
record Forwarder(JmapAccounts accounts) {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);

    JsonNode invoke(String host, PeerMessage.Invoke call) {
        return send(host, call, JmapMethod.writes(call.method()));
    }

    /// A whole message or upload, which is fetched as it is read.
    Optional<MailStore.Body> blob(String host, String accountId, String blobId) {
        return RemoteBlob.open(offset -> send(host, new PeerMessage.ReadBlob(accountId, blobId, offset), false));
    }

    /// By type; empty if there is no such account.
    Map<String, String> states(String host, String accountId) {
        return send(host, new PeerMessage.ReadStates(accountId), false)
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().textValue()));
    }

    /// On the caller's own virtual server.
    void subscribe(String name, boolean subscribed) {
        JsonNode _ = send(accounts.caller().user(), new PeerMessage.Subscribe(name, subscribed), true);
    }

    private JsonNode send(String host, PeerMessage.Task task, boolean writes) {
        JmapCaller caller = accounts.caller();
        String client = caller.client().getHostAddress().replaceAll("%.*", "");
        var message = new PeerMessage(host, caller.user(), client, caller.byCookie(), subscriptions(host), task);
        JsonNode answer;
        try {
            answer = PeerMessage.JSON.readTree(
                    accounts.cluster().send(host, PeerMessage.JSON.writeValueAsBytes(message)));
        } catch (IOException e) {
            LOG.debug("Cannot reach the account of {}: {}", host, e.toString());
            throw new StoreException(
                    writes ? StoreException.Kind.UNKNOWN : StoreException.Kind.OVERLOADED,
                    "this account is temporarily unavailable",
                    e);
        }
        if (answer.has("refused")) {
            throw new StoreException(
                    StoreException.Kind.valueOf(answer.get("refused").textValue()),
                    answer.path("description").asText());
        }
        return answer;
    }

    private Set<String> subscriptions(String host) {
        if (accounts.isGuest()) {
            return Set.of();
        }
        String prefix = accounts.prefix(host);
        return accounts.subscriptions().stream()
                .filter(name -> name.startsWith(prefix))
                .collect(Collectors.toSet());
    }
}
