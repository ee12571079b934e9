package org.posthouse.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.posthouse.agent.FormatHold;
import org.posthouse.feature.secrets.Keyring;
import org.posthouse.files.damage.DamageLog;
import org.posthouse.files.damage.GuardedFile;
import org.posthouse.frontend.KnownNodes;
import org.posthouse.frontend.KnownTlsProfile;
import org.posthouse.jobs.Background;
import org.posthouse.jobs.Tick;
import org.posthouse.link.Authority;
import org.posthouse.link.PeerIdentity;
import org.posthouse.login.AccessFile;
import org.posthouse.services.machine.FrontEndSetup;
import org.posthouse.services.machine.Machine;
import org.posthouse.services.machine.MachineService;
import org.posthouse.services.machine.NodeSetup;
import org.posthouse.services.machine.OutsideServer;
import org.posthouse.services.machine.SampleCluster;
import org.posthouse.transport.node.OutgoingWay;
import org.posthouse.transport.signing.DkimKeys;
import org.posthouse.wire.tls.Pem;
import org.posthouse.wire.tls.TlsIdentity;
import org.slf4j.LoggerFactory;

/// Checks the [GuardedFile]s of a node or front end, and reports their damage. A node also checks its machine's.
final class SmallFiles {
    /// Campaigns shorten it.
    private static final Duration CHECK_EVERY =
            Duration.ofSeconds(Math.min(15, Long.getLong("posthouse.scrub.seconds", 15)));

    private final Path folder;
    private final Path machine;
    private final Listing files;
    private final DamageLog log;
    private final Set<Path> suspects = new HashSet<>();

    private interface Listing {
        List<GuardedFile> get() throws IOException;
    }

    private SmallFiles(Path folder, Path machine, Listing files) throws IOException {
        this.folder = folder;
        this.machine = machine;
        this.files = files;
        this.log = DamageLog.open(folder);
        files.get().forEach(this::check);
    }

    /// Opens a node's damage log and repairs its files.
    static SmallFiles open(NodeSetup node) throws IOException {
        Machine machine = new Machine(node.authority().getParent());
        return new SmallFiles(node.folder(), machine.dir(), () -> ofNode(node, machine));
    }

    /// Opens a front end's damage log and repairs its files.
    static SmallFiles open(FrontEndSetup frontEnd) throws IOException {
        Machine machine = new Machine(frontEnd.authority().getParent());
        List<GuardedFile> all = new ArrayList<>(tls(frontEnd.tls()));
        all.add(AccessFile.guarded(frontEnd.folder()));
        all.add(KnownNodes.guarded(frontEnd.folder().resolve(FrontEndSetup.KNOWN_NODES)));
        all.add(KnownTlsProfile.guarded(frontEnd.folder()));
        all.add(machine.settings(MachineService.FRONT_END));
        return new SmallFiles(frontEnd.folder(), machine.dir(), () -> all);
    }

    private static List<GuardedFile> ofNode(NodeSetup node, Machine machine) throws IOException {
        Path folder = node.folder();
        List<GuardedFile> all = new ArrayList<>(List.of(
                Keyring.guarded(folder.resolve(Keyring.FILE)),
                AccessFile.guarded(folder),
                FormatHold.guarded(folder),
                NodeSetup.forming(folder),
                OutgoingWay.guarded(folder.resolve(OutgoingWay.LOGIN)),
                machine.settings(MachineService.NODE),
                machine.settings(MachineService.FRONT_END),
                machine.knownFile(),
                SampleCluster.guarded(machine.dir()),
                new OutsideServer(machine.dir()).guarded()));
        Stream.of("agent/node.json", "agent/runs.json", "agent/far-copy.json", "agent/switch-asked.json", "tasks.json")
                .forEach(name -> all.add(GuardedFile.state(folder.resolve(name))));
        Stream.of(Authority.KEY_FILE, Authority.CERTIFICATE_FILE, Authority.REPLACED_FILE)
                .forEach(name -> all.add(Pem.guarded(node.authority().resolve(name))));
        Stream.of(
                        node.tls(),
                        machine.dir().resolve("operator/tls"),
                        machine.dir().resolve("tls"))
                .filter(Files::isDirectory)
                .forEach(each -> all.addAll(tls(each)));
        node.trial().map(OutgoingWay::guarded).ifPresent(all::add);
        all.addAll(DkimKeys.files(folder.resolve("dkim")));
        return all;
    }

    private static List<GuardedFile> tls(Path folder) {
        return List.of(
                Pem.guarded(folder.resolve(PeerIdentity.KEY_FILE)),
                Pem.guarded(folder.resolve(PeerIdentity.CHAIN_FILE)),
                Pem.guarded(folder.resolve(PeerIdentity.TRUST_FILE)),
                Pem.guarded(folder.resolve(TlsIdentity.SERVER_KEY_FILE)),
                Pem.guarded(folder.resolve(TlsIdentity.SERVER_CHAIN_FILE)),
                Pem.guarded(folder.resolve(TlsIdentity.ACME_FILE)).optional());
    }

    DamageLog log() {
        return log;
    }

    /// Goes on checking until the process ends.
    void watch() {
        new Tick("small-files", CHECK_EVERY, this::checkAgain).start(Background.system(), () -> false);
    }

    /// Repairs a file only at the second look: one that an operator is just replacing is empty or missing too.
    void checkAgain() throws IOException {
        log.refresh();
        for (GuardedFile file : files.get()) {
            if (!file.damaged() || !suspects.add(file.path())) {
                suspects.remove(file.path());
                check(file);
            }
        }
    }

    private void check(GuardedFile file) {
        Path path = file.path();
        Path item = path.startsWith(folder) ? path : folder.resolve("machine").resolve(machine.relativize(path));
        try {
            switch (file.check()) {
                case NO_DAMAGE -> DamageLog.gone(item);
                case FILE_RESTORED -> DamageLog.repaired(item, "It was restored from " + file.spare() + ".");
                case SPARE_RESTORED ->
                    DamageLog.repaired(item, "Only its spare copy was affected, and was written again.");
                case BOTH_DAMAGED ->
                    DamageLog.damaged(item, "So is its spare copy. Restore " + path + " from a copy of your own.");
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(SmallFiles.class).debug("Cannot check {}, will retry: {}", path, e.toString());
            if (file.damaged()) {
                DamageLog.damaged(
                        item,
                        "Its spare copy is used, but " + path
                                + " cannot be written. See docs/design/files.md#spare-copies.");
            }
        }
    }
}
