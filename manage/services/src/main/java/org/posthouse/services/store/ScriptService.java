package org.posthouse.services.store;

import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.delivery.rules.ScriptError;
import org.posthouse.delivery.rules.ScriptRefusal;
import org.posthouse.delivery.rules.SieveScripts;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.wire.JsonMappers;
import org.posthouse.wire.TrustedClock;

/// Reads and changes a user's Sieve scripts at the owner of their mail: call `sieve-scripts`, JSON both ways. Every
/// request can be repeated.
public record ScriptService(NodeAgent agent) implements LinkService {
    public static final String KIND = "sieve-scripts";

    private static final Duration IMAGE_WITHIN = Duration.ofSeconds(10);

    public enum Verb {
        LIST,
        GET,
        PUT,
        PUT_ACTIVE,
        ACTIVATE,
        DEACTIVATE,
        DELETE
    }

    /// @param source in base64
    public record Request(String user, Verb verb, String name, String source) {}

    /// @param scripts after the change
    /// @param source in base64, for `GET`
    /// @param lastError null for none
    /// @param refusal null for none
    public record Reply(
            List<SieveScripts.Script> scripts,
            String source,
            ScriptError lastError,
            ScriptRefusal.Reason refusal,
            String message) {}

    /// @throws IOException if the outcome is open
    /// @throws ScriptRefusal as the owner has it
    public static Reply ask(Link owner, Request request) throws IOException {
        byte[] bytes = JsonMappers.DATA.writeValueAsBytes(request);
        Reply reply = JsonMappers.DATA.readValue(
                owner.call(new Opening(KIND, new TreeMap<>()), bytes, TransferService.ANSWER_WITHIN), Reply.class);
        if (reply.refusal != null) {
            throw new ScriptRefusal(reply.refusal, reply.message);
        }
        return reply;
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        Reply reply;
        try {
            reply = answer(JsonMappers.DATA.readValue(request, Request.class));
        } catch (ScriptRefusal e) {
            reply = new Reply(List.of(), "", null, e.reason(), e.getMessage());
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.FULL) {
                throw new IOException(e.getMessage(), e);
            }
            reply = new Reply(List.of(), "", null, ScriptRefusal.Reason.OVER_QUOTA, e.getMessage());
        }
        return JsonMappers.DATA.writeValueAsBytes(reply);
    }

    private Reply answer(Request request) throws IOException {
        // The newest, since the user may have been added this moment.
        ClusterImage image = agent.linearizableImage(IMAGE_WITHIN);
        DirectoryImage.User user = image.directory().users().get(request.user);
        if (user == null) {
            throw new ScriptRefusal(ScriptRefusal.Reason.NOT_FOUND, "no user " + request.user);
        }
        MailStore store = agent.ownedStore(user.virtualServer())
                .orElseThrow(() -> new IOException(user.virtualServer() + " is not online; see 'posthouse status'"));
        Epoch epoch = store.enter();
        Reply reply = SieveScripts.change(store, request.user, image.featureLevel(), all -> apply(request, all));
        store.confirm(epoch);
        return reply;
    }

    private static Reply apply(Request request, SieveScripts all) {
        long now = TrustedClock.system().latest().toEpochMilli();
        byte[] given = Base64.getDecoder().decode(request.source);
        String source = "";
        switch (request.verb) {
            case LIST -> {}
            case GET -> source = Base64.getEncoder().encodeToString(all.source(all.require(request.name)));
            case PUT -> all.put(request.name, given, now);
            case PUT_ACTIVE -> all.activate(all.put(request.name, given, now), now);
            case ACTIVATE -> all.activate(all.require(request.name), now);
            case DEACTIVATE -> all.deactivate(now);
            case DELETE -> all.delete(all.require(request.name), now);
        }
        return new Reply(all.list(), source, all.lastError().orElse(null), null, "");
    }
}
