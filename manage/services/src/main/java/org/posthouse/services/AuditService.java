package org.posthouse.services;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.posthouse.admin.Audit;
import org.posthouse.admin.AuditEntry;
import org.posthouse.admin.AuditQuery;
import org.posthouse.admin.CommandRules;
import org.posthouse.agent.NodeAgent;
import org.posthouse.agent.OperatorSubmissions;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Reply;
import org.posthouse.feature.LocalNode;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.call.CallContext;

/// The audit log for the command line. A node records each change of the image itself, whatever the operator's program
/// says; who it is and from where comes from the link.
///
/// - Call `audit` (fields of `CommandAudit`, `outcome`, `reason`): the start or end of a command.
/// - Stream `audit`: an [AuditQuery] and its answer, in JSON.
public record AuditService(Audit audit) implements LinkService, OperatorSubmissions {
    public static final String KIND = "audit";
    public static final String ID = "audit-id";
    public static final String WHAT = "audit-what";
    public static final String ACCOUNT = "audit-account";

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final Duration DEADLINE = Duration.ofMinutes(1);
    private static final int QUERY_BYTES_MAX = 64 << 10;

    /// Returns the log of a node, in `audit/` of its folder.
    public static Audit log(LocalNode node) {
        return new Audit(
                node.folder().resolve("audit"),
                Audit.SHELF_BYTES_MAX,
                node::peers,
                node.clock().stamps());
    }

    /// Begins to record operators' commands.
    public static void start(Audit audit, NodeAgent agent, LinkServices services) {
        var service = new AuditService(audit);
        agent.surround(service);
        audit.register(services);
        services.registerVital(KIND, LinkServices::nodesAndOperators, service);
    }

    public static AuditQuery.Found find(Link node, AuditQuery query) throws IOException {
        try (LinkStream stream = node.open(new Opening(KIND, new TreeMap<>()), JSON.writeValueAsBytes(query))) {
            stream.readTimeout(DEADLINE);
            return JSON.readValue(stream.input().readAllBytes(), AuditQuery.Found.class);
        }
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        try (stream) {
            stream.readTimeout(DEADLINE);
            AuditQuery query = JSON.readValue(stream.input().readNBytes(QUERY_BYTES_MAX), AuditQuery.class);
            stream.output().write(JSON.writeValueAsBytes(audit.find(query)));
            stream.finish();
        }
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) {
        audit.record(action(from, head, "").ended(head.field("outcome"), head.field("reason")));
        return new byte[0];
    }

    @Override
    public Reply submit(CallContext caller, ClusterImage image, Command command, OperatorSubmissions.Next next)
            throws IOException {
        Command given = command instanceof Command.Request request ? request.command() : command;
        Link from = caller.remote();
        AuditEntry action = action(
                from,
                new Opening(KIND, new TreeMap<>(caller.fields())),
                given.getClass().getSimpleName());
        if (!LinkServices.operators(from.peer()) && CommandRules.touchesAdministrator(image, command)) {
            String refusal = "a restricted operator may not change the account of a cluster administrator";
            audit.record(action.ended(AuditEntry.DENIED, refusal));
            return new Reply(false, refusal, new TreeMap<>());
        }
        return audit.submit(action, image, command, next::submit);
    }

    /// @param otherwise what it is, if the program does not say
    private static AuditEntry action(Link from, Opening head, String otherwise) {
        Map<String, String> said = head.fields();
        return new AuditEntry(
                said.getOrDefault(ID, UUID.randomUUID().toString()),
                "",
                from.peer() + (said.containsKey(ACCOUNT) ? " (" + said.get(ACCOUNT) + ")" : ""),
                from.peerAddress().map(InetAddress::getHostAddress).orElse(""),
                AuditEntry.COMMAND_LINE,
                said.getOrDefault(WHAT, otherwise),
                AuditEntry.STARTED,
                "",
                said.containsKey("item")
                        ? List.of(
                                new AuditEntry.Difference(said.get("item"), head.field("before"), head.field("after")))
                        : List.of());
    }
}
