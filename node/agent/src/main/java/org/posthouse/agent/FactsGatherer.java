package org.posthouse.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.posthouse.agent.codec.Json;
import org.posthouse.agent.validation.MachineReading;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.Replica;
import org.posthouse.cluster.Scanning;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.coordinator.SiteSurvival;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.support.ClusterFacts;
import org.posthouse.support.ClusterFacts.PathFacts;
import org.posthouse.support.MailCheck;
import org.posthouse.support.MailServer;
import org.posthouse.support.NodeFacts;
import org.posthouse.support.Rule;

/// Gathers what is to be known of a running cluster: has every node make its tests, and puts what they tell together
/// with the image.
public final class FactsGatherer {
    private final Asker asker;
    private final Consumer<String> progress;
    private final SortedMap<String, SortedMap<NodeTest, byte[]>> told = new ConcurrentSkipListMap<>();

    /// Has a node make a test.
    @FunctionalInterface
    public interface Asker {
        /// @throws IOException if the node does not answer in time
        byte[] ask(String node, NodeTest test) throws IOException;
    }

    /// @param progress told what is done now, and what could not be
    public FactsGatherer(Asker asker, Consumer<String> progress) {
        this.asker = asker;
        this.progress = progress;
    }

    /// Gathers. What nodes do not tell is left out.
    ///
    /// @param image by the names that operators know
    /// @param tests those that are to be made
    /// @param frontEnds that are known to the caller, with their machines
    public ClusterFacts gather(ClusterImage image, List<NodeTest> tests, List<ClusterFacts.FrontEndFacts> frontEnds)
            throws IOException {
        int step = 0;
        for (NodeTest test : tests) {
            step++;
            progress.accept("test " + step + " of " + tests.size() + ": " + test.text());
            make(image, test);
        }
        SortedMap<String, NodeTests.Machine> machines = new TreeMap<>();
        for (String node : told.keySet()) {
            read(node, NodeTest.MACHINE, NodeTests.Machine.class).ifPresent(one -> machines.put(node, one));
        }
        SortedMap<String, String> names = machineNames(image, machines);
        List<NodeFacts> nodes = new ArrayList<>();
        List<PathFacts> paths = new ArrayList<>();
        for (Node node : image.nodes().values()) {
            nodes.add(node(image, node, Optional.ofNullable(machines.get(node.name())), names));
            read(node.name(), NodeTest.PATHS, PathFacts[].class).ifPresent(all -> paths.addAll(List.of(all)));
        }
        List<ClusterFacts.FrontEndFacts> allFrontEnds = frontEnds(frontEnds, machines, names);
        List<String> up = allFrontEnds.stream()
                .filter(ClusterFacts.FrontEndFacts::up)
                .map(ClusterFacts.FrontEndFacts::name)
                .toList();
        return new ClusterFacts(
                image.name(),
                false,
                MailServer.POSTHOUSE,
                service(image, machines),
                Optional.empty(),
                nodes,
                Optional.of(allFrontEnds),
                List.of(),
                image.virtualServers().values().stream()
                        .map(server -> server(server, machines))
                        .toList(),
                paths,
                mail(image),
                SiteSurvival.of(image, up));
    }

    /// What several nodes have found alike is there once.
    private Optional<List<MailCheck>> mail(ClusterImage image) throws IOException {
        List<MailCheck> found = new ArrayList<>();
        List<NodeTest> tests = new ArrayList<>(List.of(NodeTest.MAIL, NodeTest.DOMAINS, NodeTest.CERTIFICATES));
        if (Scanning.isUsed(image)) {
            tests.add(NodeTest.SCANNING);
        }
        for (NodeTest test : tests) {
            for (String node : told.keySet()) {
                read(node, test, MailCheck[].class).ifPresent(checks -> found.addAll(List.of(checks)));
            }
            if (told.values().stream().noneMatch(made -> made.containsKey(test))) {
                String why = "no node has run the test '" + test.text() + "'";
                Stream.of(MailCheck.Topic.values())
                        .filter(topic -> testOf(topic).equals(Optional.of(test)))
                        .forEach(topic -> found.add(new MailCheck(topic, "cluster", Rule.Outcome.UNKNOWN, why)));
            }
        }
        found.addAll(backups(BackupStatus.of(image)));
        return Optional.of(found.stream().distinct().toList());
    }

    private static List<MailCheck> backups(BackupStatus backups) {
        if (backups.target().isEmpty()) {
            return List.of(new MailCheck(MailCheck.Topic.BACKUP, "cluster", Rule.Outcome.BROKEN, "it has no backup"));
        }
        List<String> wrong = new ArrayList<>();
        backups.problems(System.currentTimeMillis()).forEach(problem -> wrong.add(problem.what()));
        if (backups.lastDrill() == 0) {
            wrong.add("No drill has restored it yet");
        }
        return List.of(
                new MailCheck(MailCheck.Topic.BACKUP, "cluster", Rule.Outcome.KEPT, ""),
                new MailCheck(
                        MailCheck.Topic.BACKUP_TRIED,
                        backups.target(),
                        wrong.isEmpty() ? Rule.Outcome.KEPT : Rule.Outcome.BROKEN,
                        String.join(". ", wrong)));
    }

    /// Empty for what the image tells.
    private static Optional<NodeTest> testOf(MailCheck.Topic topic) {
        return switch (topic) {
            case RELAY, WAY_OUT, HELO, REVERSE_DNS, SPF, CLOCK -> Optional.of(NodeTest.MAIL);
            case MX, DKIM, DMARC -> Optional.of(NodeTest.DOMAINS);
            case CERTIFICATE -> Optional.of(NodeTest.CERTIFICATES);
            case SCAN_ENGINE, SCAN_SIGNATURES, SCAN_LIMITS, SCAN_FAIL_OPEN, SCAN_COVERAGE ->
                Optional.of(NodeTest.SCANNING);
            case BACKUP, BACKUP_TRIED -> Optional.empty();
        };
    }

    private void make(ClusterImage image, NodeTest test) {
        List<Thread> asking = new ArrayList<>();
        for (String node : image.nodes().keySet()) {
            if (test != NodeTest.MACHINE && !told.containsKey(node)) {
                continue; // It did not answer the first question.
            }
            Thread one = Thread.ofVirtual().name("validate-" + node).start(() -> makeOn(node, test));
            if (test.alone()) {
                join(one);
            } else {
                asking.add(one);
            }
        }
        asking.forEach(FactsGatherer::join);
    }

    private static void join(Thread one) {
        try {
            one.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void makeOn(String node, NodeTest test) {
        try {
            byte[] answer = asker.ask(node, test);
            told.computeIfAbsent(node, _ -> new ConcurrentSkipListMap<>()).put(test, answer);
        } catch (IOException e) {
            progress.accept(node + " did not report '" + test.text() + "': " + e.getMessage());
        }
    }

    private <T> Optional<T> read(String node, NodeTest test, Class<T> type) throws IOException {
        byte[] answer = told.getOrDefault(node, new TreeMap<>()).get(test);
        return answer == null ? Optional.empty() : Optional.of(Json.read(answer, type));
    }

    /// What each node stands on: the same for nodes of one kernel, and for nodes that were said to be on the same
    /// hardware when they joined.
    private static SortedMap<String, String> machineNames(
            ClusterImage image, SortedMap<String, NodeTests.Machine> machines) {
        Map<String, String> byKernel = new TreeMap<>();
        SortedMap<String, String> names = new TreeMap<>();
        for (Node node : image.nodes().values()) {
            NodeTests.Machine told = machines.get(node.name());
            Optional<String> boot = told == null ? Optional.empty() : told.boot();
            if (boot.isPresent()) {
                String name = node.hardware().isEmpty() ? told.hostName() : node.hardware();
                names.put(
                        node.name(),
                        byKernel.computeIfAbsent(
                                boot.get(), id -> node.hardware().isEmpty() ? named(name, id) : name));
            } else if (!node.hardware().isEmpty()) {
                names.put(node.name(), node.hardware());
            }
        }
        return names;
    }

    /// How a machine is shown.
    public static String named(String hostName, String boot) {
        return hostName + ", boot " + boot.substring(0, Math.min(8, boot.length()));
    }

    /// The machine on which this process runs, by the name that it has in facts.
    public static Optional<String> ownMachine() {
        MachineReading here = new MachineReading(java.nio.file.Path.of("/"));
        return here.boot().map(boot -> named(here.hostName(), boot));
    }

    private NodeFacts node(
            ClusterImage image, Node node, Optional<NodeTests.Machine> machine, SortedMap<String, String> names)
            throws IOException {
        boolean votes = image.clusterGroup().of(node).map(Replica::votes).orElse(false);
        Optional<String> name = Optional.ofNullable(names.get(node.name()));
        if (machine.isEmpty()) {
            return NodeFacts.silent(node.name(), node.witness(), votes, name);
        }
        NodeTests.Machine is = machine.get();
        return new NodeFacts(
                node.name(),
                node.witness(),
                votes,
                true,
                new NodeFacts.Place(name, is.disk(), is.loopback()),
                is.platform(),
                read(node.name(), NodeTest.FOLDER, NodeFacts.Folder.class).orElse(NodeFacts.Folder.UNKNOWN),
                read(node.name(), NodeTest.ACCESS, Boolean.class),
                read(node.name(), NodeTest.ENCRYPTION, String.class).filter(how -> !how.isEmpty()),
                is.limits(),
                Optional.of(is.interfaces()),
                read(node.name(), NodeTest.NAMES, NodeFacts.Name[].class).map(List::of),
                Optional.of(is.certificates()),
                is.duties());
    }

    private static ClusterFacts.ClusterService service(
            ClusterImage image, SortedMap<String, NodeTests.Machine> machines) {
        boolean outside =
                machines.values().stream().anyMatch(one -> !one.outside().isEmpty());
        String vendor = image.settings().vendor();
        return new ClusterFacts.ClusterService(
                outside ? "a third-party cluster service" : "posthouse",
                outside,
                outside && !vendor.isEmpty() ? Optional.of(vendor) : Optional.empty(),
                Optional.empty(),
                ClusterFacts.Votes.NODES);
    }

    /// Those that the caller knows, on a machine or on that of a node, and those that only the nodes know, by name.
    private static List<ClusterFacts.FrontEndFacts> frontEnds(
            List<ClusterFacts.FrontEndFacts> known,
            SortedMap<String, NodeTests.Machine> machines,
            SortedMap<String, String> nodes) {
        List<ClusterFacts.FrontEndFacts> all = new ArrayList<>();
        for (ClusterFacts.FrontEndFacts one : known) {
            all.add(new ClusterFacts.FrontEndFacts(
                    one.name(),
                    one.machine().map(machine -> nodes.getOrDefault(machine, machine)),
                    one.operatingSystem(),
                    one.up()));
        }
        TreeSet<String> names = new TreeSet<>();
        machines.values().forEach(one -> names.addAll(one.frontEnds()));
        known.forEach(one -> names.remove(one.name()));
        SortedMap<String, String> ofSetup = new TreeMap<>();
        nodes.forEach((node, machine) -> ofSetup.put(ClusterFacts.FrontEndFacts.beside(node), machine));
        names.forEach(name -> all.add(
                new ClusterFacts.FrontEndFacts(name, Optional.ofNullable(ofSetup.get(name)), Optional.empty(), true)));
        return all;
    }

    private static ClusterFacts.ServerFacts server(
            VirtualServer server, SortedMap<String, NodeTests.Machine> machines) {
        Optional<ClusterFacts.SharedFacts> shared = server.shared()
                .map(one -> new ClusterFacts.SharedFacts(
                        one.folder(),
                        machines.values().stream()
                                .flatMap(machine ->
                                        Optional.ofNullable(
                                                machine.sharedFolders().get(one.folder()))
                                                .stream())
                                .findFirst(),
                        Optional.of(one.fencing().text())));
        String owner = server.permission().owner();
        return new ClusterFacts.ServerFacts(
                server.name(),
                owner.isEmpty() ? Optional.empty() : Optional.of(owner),
                server.policy().possibleOwners(),
                server.policy().preferredOwners(),
                server.policy().room().limit(),
                shared.isPresent()
                        ? List.of()
                        : server.replicas().voters().stream().map(Replica::node).toList(),
                shared,
                Optional.empty(),
                Optional.empty());
    }
}
