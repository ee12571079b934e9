package org.posthouse.operations.support;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.posthouse.cluster.ReplicaSet;
import org.posthouse.migration.MovePlan;
import org.posthouse.migration.RemoteUrl;
import org.posthouse.support.ClusterFacts;
import org.posthouse.support.ClusterFacts.ClusterService;
import org.posthouse.support.ClusterFacts.Votes;
import org.posthouse.support.MailServer;
import org.posthouse.support.NodeFacts;
import org.posthouse.support.OperatingSystem;

/// An inventory: a cluster that is described, not asked. docs/inventory.md has the schema; everything that is not in it
/// is refused, with line and column.
public final class InventoryFile {
    private static final int NODES_MAX = 100;
    private static final int NUMBER_MAX = 999_999_999;

    private final String file;
    private MovePlan move = MovePlan.UNKNOWN;

    private InventoryFile(String file) {
        this.file = file;
    }

    /// Reads one.
    ///
    /// @throws IOException if it cannot be read, or is none; the message says where
    public static ClusterFacts read(Path path) throws IOException {
        return readWithMove(path).facts();
    }

    /// The same with what it says of a move to Posthouse.
    public static WithMove readWithMove(Path path) throws IOException {
        InventoryFile inventory = new InventoryFile(String.valueOf(path.getFileName()));
        return new WithMove(inventory.facts(YamlReader.read(path)), inventory.move);
    }

    public record WithMove(ClusterFacts facts, MovePlan move) {}

    /// Reads one from a text.
    public static ClusterFacts read(String file, String text) throws IOException {
        return new InventoryFile(file).facts(YamlReader.read(file, text));
    }

    /// What the part `cluster` says.
    private record Head(String name, MailServer server, ClusterService service, Optional<Boolean> catalogued) {}

    private ClusterFacts facts(YamlReader.Node root) throws IOException {
        YamlFields fields = YamlFields.of(file, "an inventory", root);
        Optional<Head> head = fields.part("cluster", this::head);
        if (head.isEmpty()) {
            throw fields.wrong("", "an inventory needs 'cluster'");
        }
        List<NodeFacts> nodes = nodes(fields, head.get());
        List<String> names = nodes.stream().map(NodeFacts::name).toList();
        Optional<List<ClusterFacts.FrontEndFacts>> frontEnds =
                fields.entries("front-ends", "a front end", InventoryFile::frontEnd);
        List<ClusterFacts.DirectoryServer> directories = fields.entries(
                        "directory-servers",
                        "a directory server",
                        one -> new ClusterFacts.DirectoryServer(one.needed("name"), one.text("machine")))
                .orElse(List.of());
        List<ClusterFacts.ServerFacts> servers = fields.entries(
                        "virtual-servers", "a virtual server", one -> server(one, names))
                .orElse(List.of());
        requireDistinct(
                fields,
                "virtual-servers",
                servers.stream().map(ClusterFacts.ServerFacts::name).toList());
        move = fields.part("migration", InventoryFile::move).orElse(move);
        fields.done();
        return new ClusterFacts(
                head.get().name(),
                true,
                head.get().server(),
                head.get().service(),
                head.get().catalogued(),
                nodes,
                frontEnds,
                directories,
                servers,
                List.of(),
                Optional.empty(),
                List.of());
    }

    private static MovePlan move(YamlFields fields) throws IOException {
        Optional<String> imap = fields.text("imap");
        Optional<RemoteUrl> url;
        try {
            url = imap.isPresent() ? Optional.of(RemoteUrl.parse("imap", imap.get())) : Optional.empty();
        } catch (IOException e) {
            throw fields.wrong("imap", e.getMessage());
        }
        return new MovePlan(
                fields.texts("domains").orElse(List.of()),
                url,
                fields.text("smtp"),
                fields.text("master-user"),
                fields.text("login"),
                fields.text("ca"),
                fields.text("users"));
    }

    private Head head(YamlFields fields) throws IOException {
        String name = fields.needed("name");
        MailServer server = fields.choice("mail-server", List.of(MailServer.values()), MailServer::text)
                .orElse(MailServer.POSTHOUSE);
        ClusterService own = new ClusterService(
                server.exchange() ? "Windows cluster service" : "posthouse",
                false,
                Optional.empty(),
                Optional.empty(),
                server.exchange() ? Votes.DISK : Votes.NODES);
        ClusterService service =
                fields.part("service", one -> service(one, own)).orElse(own);
        return new Head(name, server, service, fields.flag("catalogued"));
    }

    private static ClusterService service(YamlFields fields, ClusterService own) throws IOException {
        return new ClusterService(
                fields.text("product").orElse(own.product()),
                fields.flag("third-party").orElse(false),
                fields.text("vendor"),
                fields.flag("vendor-support"),
                fields.choice("votes", List.of(Votes.values()), InventoryFile::word)
                        .orElse(own.votes()));
    }

    private static String word(Enum<?> one) {
        return one.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private List<NodeFacts> nodes(YamlFields fields, Head head) throws IOException {
        List<NodeFacts> nodes = new ArrayList<>(fields.entries("nodes", "a node", one -> node(one, head.server()))
                .orElse(List.of()));
        if (nodes.isEmpty()) {
            throw fields.wrong("nodes", "an inventory needs 'nodes' with at least one entry");
        }
        if (nodes.size() > NODES_MAX) {
            throw fields.wrong("nodes", "more than " + NODES_MAX + " nodes are not supported");
        }
        requireDistinct(fields, "nodes", nodes.stream().map(NodeFacts::name).toList());
        // Of an even number of nodes one has no vote, unless somebody says otherwise: as this program does it.
        boolean ours = head.server() == MailServer.POSTHOUSE && !head.service().thirdParty();
        if (ours
                && nodes.stream().allMatch(NodeFacts::votes)
                && nodes.size() > ReplicaSet.clusterVoters(nodes.size())) {
            nodes.set(nodes.size() - 1, withoutVote(nodes.getLast()));
        }
        return nodes;
    }

    private static NodeFacts withoutVote(NodeFacts node) {
        return new NodeFacts(
                node.name(),
                node.witness(),
                false,
                node.answered(),
                node.place(),
                node.platform(),
                node.folder(),
                node.folderClosed(),
                node.encryption(),
                node.limits(),
                node.interfaces(),
                node.addresses(),
                node.certificates(),
                node.duties());
    }

    private static void requireDistinct(YamlFields fields, String key, List<String> names) throws IOException {
        for (int i = 0; i < names.size(); i++) {
            if (names.indexOf(names.get(i)) < i) {
                throw fields.wrong(key, "'" + names.get(i) + "' is the name of two of the " + key);
            }
        }
    }

    private static NodeFacts node(YamlFields fields, MailServer server) throws IOException {
        String name = fields.needed("name");
        Optional<OperatingSystem> usual =
                server == MailServer.POSTHOUSE ? Optional.of(OperatingSystem.LINUX) : Optional.empty();
        return new NodeFacts(
                name,
                fields.flag("witness").orElse(false),
                fields.flag("votes").orElse(true),
                true,
                new NodeFacts.Place(fields.text("machine"), fields.text("disk"), Optional.empty()),
                new NodeFacts.Platform(
                        operatingSystem(fields).or(() -> usual),
                        fields.text("kernel"),
                        fields.text("java"),
                        fields.text("release"),
                        fields.number("processors", 1, 10_000),
                        fields.bytes("memory"),
                        fields.text("clock-source"),
                        Optional.empty()),
                new NodeFacts.Folder(
                        fields.text("file-system"),
                        fields.texts("mount-options"),
                        fields.bytes("free"),
                        fields.bytes("size"),
                        fields.choice("write-cache", List.of("write back", "write through", "volatile"), word -> word),
                        fields.flag("rotating"),
                        Optional.empty()),
                Optional.empty(),
                Optional.empty(),
                new NodeFacts.Limits(
                        fields.number("open-files", 1, NUMBER_MAX).map(Integer::longValue),
                        fields.bytes("swap"),
                        fields.number("swappiness", 0, 200),
                        fields.choice("huge-pages", List.of("always", "madvise", "never"), word -> word)),
                fields.entries("networks", "a network of a node", InventoryFile::network),
                Optional.empty(),
                Optional.empty(),
                duties(fields));
    }

    private static Optional<OperatingSystem> operatingSystem(YamlFields fields) throws IOException {
        return fields.choice("operating-system", List.of(OperatingSystem.values()), OperatingSystem::text);
    }

    private static NodeFacts.Interface network(YamlFields fields) throws IOException {
        String network = fields.needed("network");
        return new NodeFacts.Interface(
                fields.text("interface").orElse(network),
                fields.number("mtu", 68, 65_536).orElse(1500),
                fields.flag("bond").orElse(false),
                network);
    }

    private static List<NodeFacts.OtherDuty> duties(YamlFields fields) throws IOException {
        List<NodeFacts.Duty> all = List.of(NodeFacts.Duty.values());
        List<String> words = all.stream().map(InventoryFile::word).toList();
        List<NodeFacts.OtherDuty> duties = new ArrayList<>();
        for (String word :
                fields.names("also", "what a machine does besides", words).orElse(List.of())) {
            NodeFacts.Duty duty = all.get(words.indexOf(word));
            duties.add(new NodeFacts.OtherDuty(
                    duty,
                    duty == NodeFacts.Duty.FRONT_END
                            ? "its machine is a front end too"
                            : "its machine serves a directory too"));
        }
        return duties;
    }

    private static ClusterFacts.FrontEndFacts frontEnd(YamlFields fields) throws IOException {
        return new ClusterFacts.FrontEndFacts(
                fields.needed("name"), fields.text("machine"), operatingSystem(fields), true);
    }

    private static ClusterFacts.ServerFacts server(YamlFields fields, List<String> nodes) throws IOException {
        return new ClusterFacts.ServerFacts(
                fields.needed("name"),
                fields.choice("owner", nodes, name -> name),
                fields.names("possible-owners", "a node", nodes).orElse(List.of()),
                fields.names("preferred-owners", "a node", nodes).orElse(List.of()),
                fields.number("room", 1, 1000).orElse(1),
                fields.names("replicas", "a node", nodes).orElse(List.of()),
                fields.part("shared", InventoryFile::shared),
                fields.number("mailboxes", 0, NUMBER_MAX),
                fields.bytes("size"));
    }

    private static ClusterFacts.SharedFacts shared(YamlFields fields) throws IOException {
        return new ClusterFacts.SharedFacts(
                fields.needed("folder"),
                fields.text("file-system"),
                fields.choice("fencing", List.of("none", "storage", "node"), word -> word));
    }
}
