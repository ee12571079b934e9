package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.node.ReplicaView;
import org.posthouse.cluster.recovery.MailCopy;
import org.posthouse.cluster.recovery.MailCopy.Scope;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Links;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreSource;
import org.posthouse.mailstore.move.StoredCopy;

/// Tells what a replica here has of moved mail, open or not: calls of kind `mail-copies`, with the field `group`. From
/// feature level 23 on.
public final class MailCopies implements LinkService {
    static final String KIND = "mail-copies";

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final HostedServers servers;
    private final Supplier<ClusterImage> image;

    /// @param ofLeader whether only the group's leader may answer
    record Question(List<Scope> scopes, boolean ofLeader) {}

    record Answer(List<MailCopy> copies) {}

    MailCopies(HostedServers servers, Supplier<ClusterImage> image) {
        this.servers = servers;
        this.image = image;
    }

    /// What another node's replica has applied so far.
    ///
    /// @throws IOException if it does not answer, or has no replica in service
    public static MailCopy on(Links links, String node, String group, Scope scope) throws IOException {
        return ask(links, node, group, new Question(List.of(scope), false)).getFirst();
    }

    static List<MailCopy> ask(Links links, String node, String group, Question question) throws IOException {
        Link link = links.link("node:" + node).orElseThrow(() -> new IOException("no link to " + node));
        Opening head = new Opening(KIND, new TreeMap<>(Map.of("group", group)));
        return Json.read(link.call(head, Json.bytes(question), ANSWER_WITHIN), Answer.class)
                .copies();
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        Question question = Json.read(request, Question.class);
        String group = head.field("group");
        Optional<StoreSource> store = question.ofLeader()
                ? led(group)
                : servers.known(group).flatMap(HostedServer::group).map(StoreSource::of);
        try {
            return Json.bytes(new Answer(
                    read(store.orElseThrow(() -> new IOException("no such replica of " + group)), question.scopes())));
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// The store of a group that this node leads, and so has applied whole. A replica that a recovery has given up, or
    /// has yet to renew, does not count.
    Optional<StoreSource> led(String group) {
        return servers.known(group)
                .filter(hosted -> hosted.view()
                        .filter(view -> view.leading() && !view.failed() && counts(group, view))
                        .isPresent())
                .flatMap(HostedServer::group)
                .map(StoreSource::of);
    }

    private boolean counts(String group, ReplicaView view) {
        return view.kind() == ReplicaView.Kind.SHARED
                || image.get()
                        .replicas(group)
                        .flatMap(set -> set.of(servers.node(), view.incarnation()))
                        .isPresent();
    }

    static List<MailCopy> read(StoreSource store, List<Scope> scopes) {
        return scopes.stream()
                .map(scope -> shown(StoredCopy.read(store, new MoveScope(scope.owner(), scope.folder()))))
                .toList();
    }

    private static MailCopy shown(StoredCopy copy) {
        MailCopy.State state =
                switch (copy.mark().state()) {
                    case HERE -> MailCopy.State.HERE;
                    case FROZEN -> MailCopy.State.FROZEN;
                    case INCOMING -> copy.mark().consistent() ? MailCopy.State.ARRIVED : MailCopy.State.PARTIAL;
                    case ELSEWHERE -> MailCopy.State.ELSEWHERE;
                };
        return new MailCopy(
                state, copy.mark().attempt(), copy.used(), copy.unfinished(), copy.modSeqs(), copy.addresses());
    }
}
