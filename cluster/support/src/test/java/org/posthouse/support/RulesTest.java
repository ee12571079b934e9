package org.posthouse.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.support.Sample.DAY;
import static org.posthouse.support.Sample.NOW;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.posthouse.cluster.coordinator.SiteSurvival;
import org.posthouse.support.ClusterFacts.FrontEndFacts;
import org.posthouse.support.NodeFacts.Duty;
import org.posthouse.support.Rule.Outcome;

/// The decision table: for each rule what breaks it and what does not, one case a line.
class RulesTest {
    /// A line: the rule, what is done to a cluster that keeps all rules, and what the rule then says.
    ///
    /// @param says part of what is found, or of what is not known; `""` if nothing is
    record Line(String rule, Outcome outcome, String says, Consumer<Sample> spoil) {
        @Override
        public String toString() {
            return rule + " " + outcome + " " + says;
        }
    }

    private static final List<Line> TABLE = new ArrayList<>();

    private static void broken(String rule, String says, Consumer<Sample> spoil) {
        TABLE.add(new Line(rule, Outcome.BROKEN, says, spoil));
    }

    private static void kept(String rule, Consumer<Sample> spoil) {
        TABLE.add(new Line(rule, Outcome.KEPT, "", spoil));
    }

    private static void unknown(String rule, String says, Consumer<Sample> spoil) {
        TABLE.add(new Line(rule, Outcome.UNKNOWN, says, spoil));
    }

    private static void silent(String rule, Consumer<Sample> spoil) {
        TABLE.add(new Line(rule, Outcome.NOT_CONCERNED, "", spoil));
    }

    static {
        policy();
        placement();
        storage();
        network();
        machines();
        mail("no-open-relay", MailCheck.Topic.RELAY);
        mail("port-25-open", MailCheck.Topic.WAY_OUT);
        mail("helo-name", MailCheck.Topic.HELO);
        mail("reverse-dns", MailCheck.Topic.REVERSE_DNS);
        mail("spf", MailCheck.Topic.SPF);
        mail("mx", MailCheck.Topic.MX);
        mail("dkim", MailCheck.Topic.DKIM);
        mail("dmarc", MailCheck.Topic.DMARC);
        mail("clock-set", MailCheck.Topic.CLOCK);
        mail("port-certificates", MailCheck.Topic.CERTIFICATE);
        mail("scan-engines", MailCheck.Topic.SCAN_ENGINE);
        mail("scan-signatures", MailCheck.Topic.SCAN_SIGNATURES);
        mail("scan-limits", MailCheck.Topic.SCAN_LIMITS);
        mail("scan-fail-closed", MailCheck.Topic.SCAN_FAIL_OPEN);
        mail("scan-coverage", MailCheck.Topic.SCAN_COVERAGE);
        mail("backup", MailCheck.Topic.BACKUP);
        mail("backup-tried", MailCheck.Topic.BACKUP_TRIED);
    }

    private static void mail(String rule, MailCheck.Topic topic) {
        for (Outcome outcome : Outcome.values()) {
            List<MailCheck> checks = Stream.of(MailCheck.Topic.values())
                    .map(each -> new MailCheck(each, "f1", each == topic ? outcome : Outcome.BROKEN, "found"))
                    .toList();
            TABLE.add(new Line(rule, outcome, "", s -> s.mail = Optional.of(checks)));
        }
        unknown(rule, "no node has run the test", s -> s.mail = Optional.empty());
    }

    private static void asItIs(Sample sample) {
        assertThat(sample.nodes).isNotEmpty();
    }

    private static void policy() {
        kept("third-party-service", RulesTest::asItIs);
        broken(
                "third-party-service",
                "Pacemaker decides",
                s -> s.service = Sample.thirdParty(Optional.of("ClusterLabs"), Optional.of(true)));
        silent("third-party-vendor", RulesTest::asItIs);
        kept("third-party-vendor", s -> s.service = Sample.thirdParty(Optional.of("ClusterLabs"), Optional.of(true)));
        broken(
                "third-party-vendor",
                "is not arranged",
                s -> s.service = Sample.thirdParty(Optional.of("ClusterLabs"), Optional.of(false)));
        broken(
                "third-party-vendor",
                "no vendor is set",
                s -> s.service = Sample.thirdParty(Optional.empty(), Optional.empty()));
        unknown(
                "third-party-vendor",
                "whether ClusterLabs",
                s -> s.service = Sample.thirdParty(Optional.of("ClusterLabs"), Optional.empty()));
        kept("platform-table", RulesTest::asItIs);
        broken(
                "platform-table",
                "n2: Posthouse is not supported on a cluster of Windows Server 2008",
                s -> s.node("n2").operatingSystem = Optional.of(OperatingSystem.WINDOWS_2008));
        unknown("platform-table", "n2: operating system", s -> s.node("n2").operatingSystem = Optional.empty());
        kept("front-end-platform", RulesTest::asItIs);
        broken(
                "front-end-platform",
                "f1: a front end for Posthouse is not supported on Windows NT",
                s -> s.frontEnds = Optional.of(List.of(
                        new FrontEndFacts("f1", Optional.empty(), Optional.of(OperatingSystem.WINDOWS_NT_4), true))));
        kept("front-end-on-node", RulesTest::asItIs);
        broken(
                "front-end-on-node",
                "f1: it is on the machine of n2",
                s -> s.frontEnds = Optional.of(List.of(
                        new FrontEndFacts("f1", Optional.of("machine-n2"), Optional.of(OperatingSystem.LINUX), true))));
        broken(
                "front-end-on-node",
                "n3: relays mail",
                s -> s.node("n3").duties = List.of(new NodeFacts.OtherDuty(Duty.FRONT_END, "relays mail")));
        Consumer<Sample> bySetup = s -> s.frontEnds =
                Optional.of(List.of(new FrontEndFacts("n2-front", Optional.of("machine-n2"), Optional.empty(), true)));
        kept("front-end-on-node", bySetup);
        kept("sessions-survive-machine", RulesTest::asItIs);
        broken("sessions-survive-machine", "n2-front: it shares", bySetup);
        kept("two-front-ends", RulesTest::asItIs);
        broken("two-front-ends", "only f1", s -> s.frontEnds = Optional.of(List.of(Sample.frontEnd("f1"))));
        broken("two-front-ends", "no front end", s -> s.frontEnds = Optional.of(List.of()));
        broken(
                "two-front-ends",
                "f1 and f2: they are on one machine",
                s -> s.frontEnds = Optional.of(List.of(
                        new FrontEndFacts("f1", Optional.of("m"), Optional.empty(), true),
                        new FrontEndFacts("f2", Optional.of("m"), Optional.empty(), true))));
        broken(
                "two-front-ends",
                "only f1",
                s -> s.frontEnds = Optional.of(List.of(
                        Sample.frontEnd("f1"), new FrontEndFacts("f2", Optional.of("m"), Optional.empty(), false))));
        unknown("two-front-ends", "which front ends", s -> s.frontEnds = Optional.empty());
        kept("directory-on-node", RulesTest::asItIs);
        broken(
                "directory-on-node",
                "n1: port 389",
                s -> s.node("n1").duties = List.of(new NodeFacts.OtherDuty(Duty.DIRECTORY, "port 389")));
        broken(
                "directory-on-node",
                "ldap1: it is on the machine of n4",
                s -> s.directories = List.of(new ClusterFacts.DirectoryServer("ldap1", Optional.of("machine-n4"))));
        silent("hardware-catalogued", RulesTest::asItIs);
        kept("hardware-catalogued", s -> s.catalogued = Optional.of(true));
        broken("hardware-catalogued", "not on a list", s -> s.catalogued = Optional.of(false));
        unknown("hardware-catalogued", "vendor's list", s -> s.mailServer = MailServer.EXCHANGE_2003_ENTERPRISE);
        kept("kernel-tested", RulesTest::asItIs);
        broken("kernel-tested", "kernel 5.10.3 is not in catalog", s -> s.node("n1").kernel = Optional.of("5.10.3"));
        broken("kernel-tested", "kernel 6.180", s -> s.node("n1").kernel = Optional.of("6.180"));
        unknown("kernel-tested", "n1: kernel", s -> s.node("n1").kernel = Optional.empty());
        kept("java-tested", RulesTest::asItIs);
        broken("java-tested", "Java release 26", s -> s.node("n1").java = Optional.of("26-ea"));
        kept("file-system-tested", RulesTest::asItIs);
        broken("file-system-tested", "btrfs", s -> s.node("n4").fileSystem = Optional.of("btrfs"));
    }

    private static void placement() {
        kept("nodes-on-machines-of-their-own", RulesTest::asItIs);
        broken("nodes-on-machines-of-their-own", "n1 and n2: they are on one machine (host-a)", s -> {
            s.node("n1").machine = Optional.of("host-a");
            s.node("n2").machine = Optional.of("host-a");
        });
        broken(
                "nodes-on-machines-of-their-own",
                "n1, n2, n3 and n4: all nodes are on one machine (m)",
                s -> s.nodes.forEach(node -> node.machine = Optional.of("m")));
        unknown("nodes-on-machines-of-their-own", "n3: its machine", s -> s.node("n3").machine = Optional.empty());
        kept("replicas-apart", RulesTest::asItIs);
        broken("replicas-apart", "vs1: its replicas on n1 and n4 are on one machine and one disk", s -> {
            s.node("n1").machine = Optional.of("m");
            s.node("n4").machine = Optional.of("m");
        });
        broken("replicas-apart", "vs1: its replicas on n1 and n4 are on one machine", s -> {
            s.node("n1").machine = Optional.of("m");
            s.node("n4").machine = Optional.of("m");
            s.node("n4").disk = Optional.of("8:16");
        });
        kept("replicas-apart", s -> s.node("n4").disk = Optional.empty());
        kept("three-replicas", RulesTest::asItIs);
        broken(
                "three-replicas",
                "vs1: it has replicas on n1 and n2 only",
                s -> s.servers.set(0, Sample.server("vs1", "n1", "n2")));
        silent("three-replicas", s -> {
            s.servers.clear();
            s.servers.add(Sample.shared("vs1", "n1", "nfs4", Optional.of("storage")));
        });
        silent("site-loss", RulesTest::asItIs);
        kept("site-loss", s -> s.sites = List.of(Sample.site("a", false, "n1")));
        broken(
                "site-loss",
                "site a: no heir. Add one.",
                s -> s.sites = List.of(Sample.site("a", false, "n1", new SiteSurvival.Problem("no heir", "Add one."))));
        broken(
                "passive-capacity",
                "without it vs1 would be failed",
                s -> s.sites = List.of(Sample.site("far", true, "n4")));
        kept("quorum-survives-node", RulesTest::asItIs);
        broken("quorum-survives-node", "n1: without it no majority", s -> {
            s.nodes.removeIf(node -> node.name.equals("n3") || node.name.equals("n4"));
        });
        kept("quorum-survives-node", s -> {
            s.nodes.removeIf(node -> node.name.equals("n3") || node.name.equals("n4"));
            s.service = new ClusterFacts.ClusterService(
                    "windows", false, Optional.empty(), Optional.empty(), ClusterFacts.Votes.DISK);
        });
        kept("quorum-survives-node", s -> {
            s.nodes.removeIf(node -> node.name.equals("n3") || node.name.equals("n4"));
            s.service = new ClusterFacts.ClusterService(
                    "windows", false, Optional.empty(), Optional.empty(), ClusterFacts.Votes.NODES_AND_WITNESS);
        });
        kept("quorum-survives-machine", RulesTest::asItIs);
        broken("quorum-survives-machine", "the machine of n1 and n2: without it no majority", s -> {
            s.node("n1").machine = Optional.of("m");
            s.node("n2").machine = Optional.of("m");
        });
        kept(
                "quorum-survives-machine",
                s -> { // n4 has no vote of its own
                    s.node("n1").machine = Optional.of("m");
                    s.node("n4").machine = Optional.of("m");
                });
        kept("passive-capacity", RulesTest::asItIs);
        broken(
                "passive-capacity",
                "n1: without it vs1 would be failed",
                s -> s.servers.add(Sample.server("vs4", "n4", "n1", "n2")));
        kept("passive-capacity", s -> {
            s.servers.clear();
            s.servers.add(Sample.server("vs1", 2, List.of(), "n1", "n2", "n3"));
            s.servers.add(Sample.server("vs2", 2, List.of(), "n2", "n3", "n1"));
        });
        broken(
                "passive-capacity",
                "vs1",
                s -> s.servers.set(0, Sample.server("vs1", 1, List.of("n1"), "n1", "n2", "n3")));
        kept("machine-capacity", RulesTest::asItIs);
        broken("machine-capacity", "the machine of n1 and n2: without it vs1 and vs2 would be failed", s -> {
            s.servers.clear();
            s.servers.add(Sample.server("vs1", "n1", "n2", "n3"));
            s.servers.add(Sample.server("vs2", "n2", "n1", "n3"));
            s.node("n1").machine = Optional.of("m");
            s.node("n2").machine = Optional.of("m");
        });
    }

    private static void storage() {
        silent("fencing", RulesTest::asItIs);
        kept("fencing", s -> s.servers.add(Sample.shared("vs9", "n4", "nfs4", Optional.of("node"))));
        broken(
                "fencing",
                "vs9: nothing ends a lost node's access",
                s -> s.servers.add(Sample.shared("vs9", "n4", "nfs4", Optional.of("none"))));
        unknown("fencing", "vs9: fencing", s -> s.servers.add(Sample.shared("vs9", "n4", "nfs4", Optional.empty())));
        silent("shared-file-system", RulesTest::asItIs);
        kept("shared-file-system", s -> s.servers.add(Sample.shared("vs9", "n4", "nfs4", Optional.of("none"))));
        kept("shared-file-system", s -> s.servers.add(Sample.shared("vs9", "n4", "ext4", Optional.of("node"))));
        broken(
                "shared-file-system",
                "vs9: /mail/vs9 is on ext4",
                s -> s.servers.add(Sample.shared("vs9", "n4", "ext4", Optional.of("none"))));
        silent("shared-storage-tested", RulesTest::asItIs);
        broken(
                "shared-storage-tested",
                "storage on gfs2 is not in catalog",
                s -> s.servers.add(Sample.shared("vs9", "n4", "gfs2", Optional.of("node"))));
        kept("folder-keeps", RulesTest::asItIs);
        broken("folder-keeps", "n2: its data folder is on tmpfs", s -> s.node("n2").fileSystem = Optional.of("tmpfs"));
        kept("folder-local", RulesTest::asItIs);
        broken("folder-local", "n2: its data folder is on nfs4", s -> s.node("n2").fileSystem = Optional.of("nfs4"));
        kept("mount-options", RulesTest::asItIs);
        broken(
                "mount-options",
                "mounted with nobarrier",
                s -> s.node("n1").mountOptions = Optional.of(List.of("rw", "nobarrier")));
        kept("write-cache", RulesTest::asItIs);
        broken("write-cache", "write cache is volatile", s -> s.node("n1").writeCache = Optional.of("volatile"));
        kept("fsync-true", RulesTest::asItIs);
        broken(
                "fsync-true",
                "after 2 µs (median of 200), which is too fast to be true",
                s -> s.node("n1").fsync = Optional.of(new NodeFacts.Fsync(200, 1, 2, 9, 40)));
        broken("fsync-true", "too fast to be true of a rotating disk", s -> s.node("n1").rotating = Optional.of(true));
        unknown("fsync-true", "n1: how long fsync takes", s -> s.node("n1").fsync = Optional.empty());
        kept("fsync-fast", RulesTest::asItIs);
        broken(
                "fsync-fast",
                "60 ms (median)",
                s -> s.node("n1").fsync = Optional.of(new NodeFacts.Fsync(200, 1000, 60_000, 70_000, 90_000)));
        broken(
                "fsync-fast",
                "600 ms (99 of 100)",
                s -> s.node("n1").fsync = Optional.of(new NodeFacts.Fsync(200, 1000, 6000, 600_000, 900_000)));
        kept("folder-encrypted", s -> s.node("n1").encryption = Optional.of("dm-crypt"));
        broken("folder-encrypted", "n1: its data folder is not", s -> s.node("n1").encryption = Optional.of("none"));
        kept("folder-closed", RulesTest::asItIs);
        broken("folder-closed", "n1: other accounts", s -> s.node("n1").folderClosed = Optional.of(false));
        kept("free-space", RulesTest::asItIs);
        broken("free-space", "n1: 5.0 GB of 100.0 GB are free", s -> s.node("n1").free = Optional.of(5L << 30));
        broken("free-space", "n1: 1.0 GB of 2.0 GB", s -> {
            s.node("n1").free = Optional.of(1L << 30);
            s.node("n1").total = Optional.of(2L << 30);
        });
    }

    private static void network() {
        kept("nodes-answer", RulesTest::asItIs);
        broken("nodes-answer", "n2: it does not answer", s -> s.node("n2").answered = false);
        kept("pairs-linked", RulesTest::asItIs);
        broken(
                "pairs-linked",
                "n1 has no link to n3",
                s -> s.paths.add(Sample.path("n1", "n3", false, 0, 300, 0, true)));
        kept("ports", RulesTest::asItIs);
        broken(
                "ports",
                "n1 to n3: n1 cannot connect to the replication port of n3",
                s -> s.paths.add(Sample.path("n1", "n3", true, 0, 300, 0, false)));
        kept("round-trip", RulesTest::asItIs);
        broken(
                "round-trip",
                "n1 to n3: the round trip is 45 ms",
                s -> s.paths.add(Sample.path("n1", "n3", true, 0, 45_000, 0, true)));
        kept("round-trip", s -> {
            s.sites = List.of(
                    Sample.site("a", false, "n1"), Sample.site("b", false, "n3"), Sample.site("far", true, "n4"));
            s.paths.add(Sample.path("n1", "n3", true, 0, 45_000, 0, true));
            s.paths.add(Sample.path("n1", "n4", true, 0, 300_000, 0, true));
        });
        kept("loss", RulesTest::asItIs);
        broken("loss", "n1 to n3: 2 of 20", s -> s.paths.add(Sample.path("n1", "n3", true, 2, 300, 0, true)));
        kept("two-networks", RulesTest::asItIs);
        broken(
                "two-networks",
                "n1: it has one network, 10.0.0.0/24, by eth0, which is not a bond",
                s -> s.node("n1").interfaces =
                        Optional.of(List.of(new NodeFacts.Interface("eth0", 1500, false, "10.0.0.0/24"))));
        kept(
                "two-networks",
                s -> s.node("n1").interfaces =
                        Optional.of(List.of(new NodeFacts.Interface("bond0", 1500, true, "10.0.0.0/24"))));
        broken(
                "two-networks",
                "n1: its address is reachable from its own machine only",
                s -> s.node("n1").loopback = Optional.of(true));
        kept("mtu", RulesTest::asItIs);
        broken(
                "mtu",
                "10.0.0.0/24: the MTU is 1500 on n2, n3 and n4 and 9000 on n1",
                s -> s.node("n1").interfaces =
                        Optional.of(List.of(new NodeFacts.Interface("eth0", 9000, false, "10.0.0.0/24"))));
        kept("names", RulesTest::asItIs);
        broken(
                "names",
                "'n9' does not resolve",
                s -> s.node("n1").addresses = Optional.of(List.of(new NodeFacts.Name("n9", List.of(), ""))));
        broken(
                "names",
                "has no reverse DNS name",
                s -> s.node("n1").addresses = Optional.of(List.of(new NodeFacts.Name("n9", List.of("10.0.0.9"), ""))));
        kept("clocks-agree", RulesTest::asItIs);
        broken(
                "clocks-agree",
                "the clock of n3 is 900 ms behind that of n1",
                s -> s.paths.add(Sample.path("n1", "n3", true, 0, 300, -900, true)));
        kept("certificates", RulesTest::asItIs);
        broken(
                "certificates",
                "the certificate of node:n1 expires in 12 days",
                s -> s.node("n1").certificates =
                        Optional.of(List.of(new NodeFacts.Certificate("node:n1", NOW + 12 * DAY + 5))));
        broken(
                "certificates",
                "has expired",
                s -> s.node("n1").certificates = Optional.of(List.of(new NodeFacts.Certificate("node:n1", NOW - 1))));
    }

    private static void machines() {
        kept("same-release", RulesTest::asItIs);
        broken(
                "same-release",
                "0.1.0 on n1, n2 and n3 and 0.2.0 on n4",
                s -> s.node("n4").release = Optional.of("0.2.0"));
        kept("time-zones", RulesTest::asItIs);
        broken(
                "time-zones",
                "2099a on n1, n2 and n3 and 2099b on n4",
                s -> s.node("n4").zoneData = Optional.of("2099b"));
        broken(
                "time-zones",
                "1967c, which is out of date, on n1, n2, n3 and n4",
                s -> List.of("n1", "n2", "n3", "n4").forEach(name -> s.node(name).zoneData = Optional.of("1967c")));
        kept("processors", RulesTest::asItIs);
        broken("processors", "n1: it has 1", s -> s.node("n1").processors = Optional.of(1));
        kept("processors", s -> {
            s.node("n4").witness = true;
            s.node("n4").processors = Optional.of(1);
        });
        kept("memory", RulesTest::asItIs);
        broken("memory", "n1: it has 1.0 GB", s -> s.node("n1").memory = Optional.of(1L << 30));
        kept("memory", s -> {
            s.node("n4").witness = true;
            s.node("n4").memory = Optional.of(1L << 30);
        });
        kept("clock-source", RulesTest::asItIs);
        broken("clock-source", "n1: its clock source is hpet", s -> s.node("n1").clockSource = Optional.of("hpet"));
        kept("open-files", RulesTest::asItIs);
        broken("open-files", "its process may open 1024", s -> s.node("n1").openFiles = Optional.of(1024L));
        kept("swap", RulesTest::asItIs);
        broken("swap", "2.0 GB of swap space, and vm.swappiness is 60", s -> s.node("n1").swap = Optional.of(2L << 30));
        kept("swap", s -> {
            s.node("n1").swap = Optional.of(2L << 30);
            s.node("n1").swappiness = Optional.of(1);
        });
        kept("huge-pages", RulesTest::asItIs);
        broken("huge-pages", "always enabled", s -> s.node("n1").hugePages = Optional.of("always"));
    }

    static Stream<Line> table() {
        return TABLE.stream();
    }

    @ParameterizedTest
    @MethodSource("table")
    void theTableHolds(Line line) {
        Sample sample = new Sample();
        line.spoil().accept(sample);
        Rule.Verdict verdict = Rules.find(line.rule())
                .orElseThrow(() -> new AssertionError("no rule " + line.rule()))
                .judge(new Rule.Case(sample.facts(), Catalog.builtIn(), NOW));
        List<String> said = new ArrayList<>(verdict.unknown());
        verdict.findings().forEach(finding -> said.add(finding.subject() + ": " + finding.text()));
        assertThat(verdict.outcome()).as(line + ", it says " + said).isEqualTo(line.outcome());
        if (!line.says().isEmpty()) {
            assertThat(String.join("\n", said)).contains(line.says());
        }
    }

    @Test
    void theTableHasALineThatBreaksEachRule() {
        for (Rule rule : Rules.ALL) {
            assertThat(TABLE)
                    .as("a line in which " + rule.id() + " is broken")
                    .anyMatch(line -> line.rule().equals(rule.id()) && line.outcome() == Outcome.BROKEN)
                    .as("a line in which " + rule.id() + " is not")
                    .anyMatch(line -> line.rule().equals(rule.id()) && line.outcome() != Outcome.BROKEN);
        }
        assertThat(new TreeSet<>(Rules.ALL.stream().map(Rule::id).toList()))
                .as("no id is given twice")
                .hasSameSizeAs(Rules.ALL);
    }

    @Test
    void aClusterThatKeepsAllRulesIsSupported() {
        Report report = Report.of(new Sample().facts(), Catalog.builtIn(), NOW, "a test");
        assertThat(report.with(Outcome.BROKEN)).isEmpty();
        assertThat(report.with(Outcome.UNKNOWN)).isEmpty();
        assertThat(report.level()).isEqualTo(SupportLevel.SUPPORTED);
        assertThat(report.survives()).first().isEqualTo("The loss of any one node is survived.");
    }

    @Test
    void theWorstBrokenRuleDecidesTheLevel() {
        Sample sample = new Sample();
        sample.service = Sample.thirdParty(Optional.of("ClusterLabs"), Optional.of(true));
        assertThat(Report.of(sample.facts(), Catalog.builtIn(), NOW, "").level())
                .isEqualTo(SupportLevel.LIMITED);
        sample.node("n1").duties = List.of(new NodeFacts.OtherDuty(Duty.DIRECTORY, "port 389"));
        Report report = Report.of(sample.facts(), Catalog.builtIn(), NOW, "");
        assertThat(report.level()).isEqualTo(SupportLevel.UNSUPPORTED);
        assertThat(report.summary()).startsWith("acme is unsupported, by directory-on-node:");
    }
}
