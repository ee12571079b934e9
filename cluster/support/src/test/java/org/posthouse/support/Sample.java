package org.posthouse.support;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.coordinator.SiteSurvival;
import org.posthouse.support.ClusterFacts.ClusterService;
import org.posthouse.support.ClusterFacts.DirectoryServer;
import org.posthouse.support.ClusterFacts.FrontEndFacts;
import org.posthouse.support.ClusterFacts.PathFacts;
import org.posthouse.support.ClusterFacts.ServerFacts;
import org.posthouse.support.ClusterFacts.SharedFacts;
import org.posthouse.support.ClusterFacts.Votes;

/// A cluster that keeps every rule, to be spoilt in one respect: four nodes, n4 passive, three virtual servers, two
/// front ends, each on a machine of its own, everything measured.
final class Sample {
    static final long NOW = 1_800_000_000_000L;
    static final long DAY = 86_400_000L;

    MailServer mailServer = MailServer.POSTHOUSE;
    ClusterService service = own();
    Optional<Boolean> catalogued = Optional.empty();
    boolean described;
    Optional<List<MailCheck>> mail = Optional.of(List.of());
    final List<SampleNode> nodes = new ArrayList<>();
    Optional<List<FrontEndFacts>> frontEnds = Optional.of(List.of(frontEnd("f1"), frontEnd("f2")));
    List<DirectoryServer> directories = List.of(new DirectoryServer("ldap1", Optional.of("machine-ldap1")));
    List<ServerFacts> servers = new ArrayList<>();
    List<PathFacts> paths = new ArrayList<>();
    List<SiteSurvival> sites = List.of();

    Sample() {
        for (int i = 1; i <= 4; i++) {
            nodes.add(new SampleNode("n" + i, i <= 3));
        }
        servers.add(server("vs1", "n1", "n4", "n2"));
        servers.add(server("vs2", "n2", "n4", "n3"));
        servers.add(server("vs3", "n3", "n4", "n1"));
        paths.add(path("n1", "n2"));
        paths.add(path("n2", "n1"));
    }

    /// What a node is made of.
    static final class SampleNode {
        String name;
        boolean votes;
        boolean witness;
        boolean answered = true;
        Optional<String> machine;
        Optional<String> disk = Optional.of("8:0");
        Optional<Boolean> loopback = Optional.of(false);
        Optional<OperatingSystem> operatingSystem = Optional.of(OperatingSystem.LINUX);
        Optional<String> kernel = Optional.of("6.18.44");
        Optional<String> java = Optional.of("25.0.1");
        Optional<String> release = Optional.of("0.1.0");
        Optional<Integer> processors = Optional.of(4);
        Optional<Long> memory = Optional.of(16L << 30);
        Optional<String> clockSource = Optional.of("tsc");
        Optional<String> zoneData = Optional.of("2099a");
        Optional<String> fileSystem = Optional.of("ext4");
        Optional<List<String>> mountOptions = Optional.of(List.of("rw", "relatime"));
        Optional<Long> free = Optional.of(80L << 30);
        Optional<Long> total = Optional.of(100L << 30);
        Optional<String> writeCache = Optional.of("write back");
        Optional<Boolean> rotating = Optional.of(false);
        Optional<NodeFacts.Fsync> fsync = Optional.of(new NodeFacts.Fsync(200, 90, 200, 900, 4000));
        Optional<Boolean> folderClosed = Optional.of(true);
        Optional<String> encryption = Optional.of("fscrypt");
        Optional<Long> openFiles = Optional.of(65_536L);
        Optional<Long> swap = Optional.of(0L);
        Optional<Integer> swappiness = Optional.of(60);
        Optional<String> hugePages = Optional.of("madvise");
        Optional<List<NodeFacts.Interface>> interfaces = Optional.of(List.of(
                new NodeFacts.Interface("eth0", 1500, false, "10.0.0.0/24"),
                new NodeFacts.Interface("eth1", 9000, false, "10.0.1.0/24")));
        Optional<List<NodeFacts.Name>> addresses =
                Optional.of(List.of(new NodeFacts.Name("n1.example.org", List.of("10.0.0.1"), "n1.example.org")));
        Optional<List<NodeFacts.Certificate>> certificates =
                Optional.of(List.of(new NodeFacts.Certificate("node:n1", NOW + 400 * DAY)));
        List<NodeFacts.OtherDuty> duties = List.of();

        SampleNode(String name, boolean votes) {
            this.name = name;
            this.votes = votes;
            this.machine = Optional.of("machine-" + name);
        }

        NodeFacts facts() {
            return new NodeFacts(
                    name,
                    witness,
                    votes,
                    answered,
                    new NodeFacts.Place(machine, disk, loopback),
                    new NodeFacts.Platform(
                            operatingSystem, kernel, java, release, processors, memory, clockSource, zoneData),
                    new NodeFacts.Folder(fileSystem, mountOptions, free, total, writeCache, rotating, fsync),
                    folderClosed,
                    encryption,
                    new NodeFacts.Limits(openFiles, swap, swappiness, hugePages),
                    interfaces,
                    addresses,
                    certificates,
                    duties);
        }
    }

    SampleNode node(String name) {
        return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
    }

    ClusterFacts facts() {
        return new ClusterFacts(
                "acme",
                described,
                mailServer,
                service,
                catalogued,
                nodes.stream().map(SampleNode::facts).toList(),
                frontEnds,
                directories,
                List.copyOf(servers),
                List.copyOf(paths),
                mail,
                sites);
    }

    static SiteSurvival site(String name, boolean farCopy, String node, SiteSurvival.Problem... problems) {
        return new SiteSurvival(name, farCopy, List.of(node), List.of(), problems.length == 0, List.of(problems));
    }

    static ClusterService own() {
        return new ClusterService("posthouse", false, Optional.empty(), Optional.empty(), Votes.NODES);
    }

    static ClusterService thirdParty(Optional<String> vendor, Optional<Boolean> support) {
        return new ClusterService("Pacemaker", true, vendor, support, Votes.NODES);
    }

    static FrontEndFacts frontEnd(String name) {
        return new FrontEndFacts(name, Optional.of("machine-" + name), Optional.of(OperatingSystem.LINUX), true);
    }

    static ServerFacts server(String name, String... replicas) {
        return server(name, 1, List.of(), replicas);
    }

    static ServerFacts server(String name, int room, List<String> possible, String... replicas) {
        return new ServerFacts(
                name,
                Optional.of(replicas[0]),
                possible,
                List.of(),
                room,
                List.of(replicas),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static ServerFacts shared(String name, String owner, String fileSystem, Optional<String> fencing) {
        return new ServerFacts(
                name,
                Optional.of(owner),
                List.of(),
                List.of(),
                1,
                List.of(),
                Optional.of(new SharedFacts("/mail/" + name, Optional.of(fileSystem), fencing)),
                Optional.empty(),
                Optional.empty());
    }

    static PathFacts path(String from, String to) {
        return path(from, to, true, 0, 300, 2, true);
    }

    static PathFacts path(
            String from, String to, boolean linked, int lost, long medianMicros, long offset, boolean port) {
        return new PathFacts(
                from,
                to,
                "",
                linked,
                20,
                lost,
                Optional.of(medianMicros),
                Optional.of(medianMicros * 3),
                Optional.of(offset),
                Optional.of(port));
    }
}
