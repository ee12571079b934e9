package org.posthouse.services.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.compliance.ComplianceHost;
import org.posthouse.compliance.ComplianceJobs;
import org.posthouse.compliance.ComplianceRequest;
import org.posthouse.fulltext.FullText;
import org.posthouse.imap.ImapType;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.services.Repeating;
import org.posthouse.wire.JsonMappers;
import org.posthouse.wire.TrustedClock;

/// Runs the [ComplianceJobs] of the virtual servers that this node owns, and answers each [ComplianceRequest]:
/// a call with JSON both ways, for nodes and full operators.
public final class ComplianceService implements LinkService {
    private static final String KIND = "compliance";
    private static final ObjectMapper JSON = JsonMappers.DATA;
    private static final Duration CLUSTER_WITHIN = Duration.ofSeconds(10);
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(2);
    private static final int REQUEST_BYTES_MAX = 64 << 10;

    private final NodeAgent agent;
    private final ImapType mail;
    private final Map<String, Owned> owned = new ConcurrentHashMap<>();

    private record Owned(MailStore store, Epoch epoch, ComplianceJobs jobs) {}

    public ComplianceService(NodeAgent agent, ImapType mail) {
        this.agent = agent;
        this.mail = mail;
    }

    public void start(LinkServices services) {
        services.register(KIND, LinkServices::nodesAndFullOperators, this);
        Repeating.start(KIND, Duration.ofSeconds(1), () -> {
            if (!agent.closed() && agent.image().featureLevel() >= ClusterImage.RULES_LEVEL) {
                agent.image().virtualServers().keySet().forEach(group -> owned(group)
                        .ifPresent(one -> one.jobs.tick()));
            }
        });
    }

    private Optional<Owned> owned(String group) {
        try {
            return Optional.ofNullable(owned.compute(group, (_, known) -> agent.ownedStore(group)
                    .map(store -> known != null && known.store.equals(store) && known.epoch.equals(store.enter())
                            ? known
                            : open(group, store))
                    .orElse(null)));
        } catch (StoreException _) {
            return Optional.empty(); // It has just been lost.
        }
    }

    private Owned open(String group, MailStore store) {
        var host = new NodeHost(agent, mail, group, store);
        return new Owned(store, store.enter(), new ComplianceJobs(host, new JobRunner(KIND + "-" + group)));
    }

    /// @param server as operators name it
    /// @throws IllegalArgumentException if it is refused
    /// @throws IOException if it may be retried, perhaps at another owner
    public static <R> R ask(Link owner, ClusterImage image, String server, ComplianceRequest<R> request, Class<R> type)
            throws IOException {
        byte[] bytes = JSON.writeValueAsBytes(request);
        if (bytes.length > REQUEST_BYTES_MAX) {
            throw new IllegalArgumentException("the users and conditions exceed " + (REQUEST_BYTES_MAX >> 10) + " kB");
        }
        var fields = new TreeMap<>(TransferService.head(image, server).fields());
        fields.put("request", request.getClass().getSimpleName());
        JsonNode reply = JSON.readTree(owner.call(new Opening(KIND, fields), bytes, ANSWER_WITHIN));
        if (reply.has("refused")) {
            throw new IllegalArgumentException(reply.get("refused").asText());
        }
        if (reply.has("failed")) {
            throw new IOException(reply.get("failed").asText());
        }
        return JSON.treeToValue(reply.get("answer"), type);
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        if (agent.image().version() < Long.parseLong(head.field("version"))) {
            var _ = agent.linearizableImage(CLUSTER_WITHIN);
        }
        for (Class<?> type : ComplianceRequest.class.getPermittedSubclasses()) {
            if (type.getSimpleName().equals(head.field("request"))) {
                String group = agent.image().storageGroup(head.field("virtual-server"));
                return JSON.writeValueAsBytes(answer(group, (ComplianceRequest<?>) JSON.readValue(request, type)));
            }
        }
        return JSON.writeValueAsBytes(Map.of("refused", "its owner has an earlier release"));
    }

    private Map<String, Object> answer(String group, ComplianceRequest<?> request) throws IOException {
        try {
            Owned server = owned(group)
                    .orElseThrow(() -> new StoreException(StoreException.Kind.NOT_OPEN, "it is offline, or moving"));
            Object answer = request.run(server.jobs);
            server.store.confirm(server.epoch);
            return Map.of("answer", answer);
        } catch (StoreException e) {
            return Map.of(e.kind() == StoreException.Kind.LIMIT ? "refused" : "failed", e.getMessage());
        }
    }

    private record NodeHost(NodeAgent agent, ImapType mail, String group, MailStore store) implements ComplianceHost {
        @Override
        public Optional<FullText> texts() {
            return mail.texts(group);
        }

        @Override
        public ClusterImage image() {
            return agent.image();
        }

        @Override
        public ClusterImage newestImage() throws IOException {
            return agent.linearizableImage(CLUSTER_WITHIN);
        }

        @Override
        public boolean submit(UpdateRegistry update) throws IOException {
            store.confirm(store.enter()); // A deposed owner must not act on its stale replica.
            return agent.submit(update, CLUSTER_WITHIN).accepted();
        }

        @Override
        public InstantSource clock() {
            return TrustedClock.system().stamps();
        }
    }
}
