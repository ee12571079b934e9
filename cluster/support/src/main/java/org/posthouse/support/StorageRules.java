package org.posthouse.support;

import java.util.List;
import org.posthouse.cluster.SharedStorage;

/// Where mail lies, and whether what is said to be on it is.
final class StorageRules {
    private static final String SECTION = "ARCHITECTURE.md, promise P1";
    private static final String SHARED = "docs/shared-storage.md";
    private static final List<String> VOLATILE = List.of("tmpfs", "ramfs");
    private static final List<String> REMOTE = List.of("nfs", "nfs4", "cifs", "smb3", "fuse.sshfs", "9p", "overlay");
    private static final List<String> UNSAFE = List.of("nobarrier", "barrier=0", "data=writeback", "ro");
    private static final long FSYNC_TRUE_MICROS = 15;
    private static final long FSYNC_TRUE_ROTATING_MICROS = 1500;
    private static final long FSYNC_MEDIAN_MICROS_MAX = 50_000;
    private static final long FSYNC_P99_MICROS_MAX = 500_000;
    private static final int FREE_PERCENT_MIN = 10;
    private static final long FREE_BYTES_MIN = 2L << 30;

    static final List<Rule> ALL = List.of(
            new Rule(
                    "fencing",
                    "Storage that nodes share is fenced",
                    Severity.ERROR,
                    SupportLevel.LIMITED,
                    "Software alone cannot stop a write that a paused machine had begun. With fencing the promises"
                            + " hold; without it they hold as far as the file system keeps its own.",
                    "Have the storage or the power of a lost node cut, and declare it: 'posthouse resource prop"
                            + " VS/storage fencing=storage'.",
                    SHARED,
                    StorageRules::fencing),
            new Rule(
                    "shared-file-system",
                    "A folder that nodes share without fencing is on a file system that is made for that",
                    Severity.ERROR,
                    SupportLevel.UNSUPPORTED,
                    "Two machines that mount one local file system destroy it.",
                    "Use NFS, CephFS, GFS2 or OCFS2, or fencing.",
                    SHARED,
                    StorageRules::sharedFileSystem),
            new Rule(
                    "shared-storage-tested",
                    "The shared storage was tested",
                    Severity.NOTE,
                    SupportLevel.LIMITED,
                    "Faulty locking or fsync only shows when a machine fails.",
                    "Run 'posthouse validate --certify' once everything else is as it should be.",
                    "KB 309395",
                    StorageRules::sharedTested),
            new Rule(
                    "folder-keeps",
                    "The data folder is on a file system that survives a power failure",
                    Severity.ERROR,
                    SupportLevel.UNSUPPORTED,
                    "Acknowledged mail must be on stable storage, not in memory.",
                    "Put the folder on a disk.",
                    SECTION,
                    (of, answer) -> fileSystem(of, answer, VOLATILE, "its contents are lost on power failure")),
            new Rule(
                    "folder-local",
                    "The data folder of a replicated node is on a local disk",
                    Severity.WARNING,
                    SupportLevel.LIMITED,
                    "Replicas are what keeps mail when storage is lost; replicas on storage that all share, or in the"
                            + " layers of a container, are lost together.",
                    "Give every node a disk of its own.",
                    SECTION,
                    (of, answer) -> fileSystem(of, answer, REMOTE, "it is not a local disk")),
            new Rule(
                    "mount-options",
                    "The data folder's file system writes in order and when told to",
                    Severity.ERROR,
                    SupportLevel.UNSUPPORTED,
                    "Without barriers a disk may write what came later first; a loss of power then leaves holes in what"
                            + " was confirmed.",
                    "Mount it without " + String.join(", ", UNSAFE) + ".",
                    SECTION,
                    StorageRules::mountOptions),
            new Rule(
                    "write-cache",
                    "No volatile cache acknowledges writes",
                    Severity.ERROR,
                    SupportLevel.UNSUPPORTED,
                    "A cache without a battery that confirms writes loses confirmed mail with the power.",
                    "Switch it off, or give it a battery.",
                    SECTION,
                    StorageRules::writeCache),
            new Rule(
                    "fsync-true",
                    "The time that fsync takes is plausible",
                    Severity.WARNING,
                    SupportLevel.LIMITED,
                    "An fsync faster than any disk can write was confirmed by something that is not the disk.",
                    "Look for a cache that lies: a hypervisor's (cache=unsafe), a controller's without a battery.",
                    SECTION,
                    StorageRules::fsyncTrue),
            new Rule(
                    "fsync-fast",
                    "The disk completes fsync fast enough",
                    Severity.WARNING,
                    SupportLevel.SUPPORTED,
                    "Every delivery waits for it on two machines; a node whose log is not flushed for 2 s steps down.",
                    "Use faster disks, or let nothing else use them.",
                    "ARCHITECTURE.md, promise P4",
                    StorageRules::fsyncFast),
            new Rule(
                    "free-space",
                    "The data folder has room",
                    Severity.WARNING,
                    SupportLevel.SUPPORTED,
                    "A full disk accepts no mail, and rebuilding a replica needs free space.",
                    "Make room, or give the node a larger disk: " + FREE_PERCENT_MIN + " % and "
                            + Words.bytes(FREE_BYTES_MIN) + " at least.",
                    "ARCHITECTURE.md, promise P7",
                    StorageRules::freeSpace),
            new Rule(
                    "folder-closed",
                    "Only a node's own account can access its data folder",
                    Severity.ERROR,
                    SupportLevel.SUPPORTED,
                    "It holds all mail and all password hashes; anyone with access can copy them.",
                    "Give the folder that --dir names to the account that runs the node, and take it from all others:"
                            + " 'chmod 700'.",
                    "docs/install.md",
                    StorageRules::folderClosed),
            new Rule(
                    "folder-encrypted",
                    "The data folder is encrypted, by fscrypt or on a dm-crypt volume",
                    Severity.NOTE,
                    SupportLevel.SUPPORTED,
                    "Whoever gets a plain disk, or a snapshot of it, can read all mail.",
                    "Run 'posthouse setup --encrypt' on its machine, unless the disk itself or its host encrypts.",
                    "docs/encryption.md",
                    StorageRules::folderEncrypted));

    private StorageRules() {}

    private static void fencing(Rule.Case of, Rule.Answer answer) {
        for (ClusterFacts.ServerFacts server : of.facts().virtualServers()) {
            server.shared()
                    .ifPresent(shared -> answer.known(shared.fencing(), server.name() + ": fencing of its storage")
                            .ifPresent(fencing -> answer.keptIf(
                                    !fencing.equals("none"),
                                    server.name(),
                                    "nothing ends a lost node's access to " + shared.folder())));
        }
    }

    private static void sharedFileSystem(Rule.Case of, Rule.Answer answer) {
        for (ClusterFacts.ServerFacts server : of.facts().virtualServers()) {
            if (server.shared().isEmpty() || of.facts().mailServer().exchange()) {
                continue;
            }
            ClusterFacts.SharedFacts shared = server.shared().get();
            answer.known(shared.fileSystem(), server.name() + ": file system of " + shared.folder())
                    .ifPresent(type -> {
                        var declared = new SharedStorage(
                                shared.folder(),
                                SharedStorage.Fencing.of(shared.fencing().orElse("")));
                        answer.keptIf(
                                declared.support(type) != SharedStorage.Support.REFUSED,
                                server.name(),
                                declared.explain(type));
                    });
        }
    }

    private static void sharedTested(Rule.Case of, Rule.Answer answer) {
        for (ClusterFacts.ServerFacts server : of.facts().virtualServers()) {
            if (server.shared().isEmpty() || of.facts().mailServer().exchange()) {
                continue;
            }
            answer.known(server.shared().get().fileSystem(), server.name() + ": file system of its storage")
                    .ifPresent(type -> answer.keptIf(
                            of.catalog().has(Catalog.Kind.STORAGE, type),
                            server.name(),
                            "storage on " + type + " is not in catalog "
                                    + of.catalog().version() + " (tested: "
                                    + of.catalog().known(Catalog.Kind.STORAGE) + ")"));
        }
    }

    private static void fileSystem(Rule.Case of, Rule.Answer answer, List<String> bad, String why) {
        if (of.facts().mailServer().exchange()) {
            return;
        }
        for (NodeFacts node : of.facts().nodes()) {
            answer.known(node.folder().fileSystem(), node.name() + ": file system of its data folder")
                    .ifPresent(type -> answer.keptIf(
                            !bad.contains(type), node.name(), "its data folder is on " + type + ": " + why));
        }
    }

    private static void mountOptions(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.facts().nodes()) {
            if (of.facts().mailServer().exchange()) {
                return;
            }
            answer.known(node.folder().mountOptions(), node.name() + ": mount options of its data folder")
                    .ifPresent(options -> {
                        List<String> unsafe =
                                options.stream().filter(UNSAFE::contains).toList();
                        answer.keptIf(
                                unsafe.isEmpty(), node.name(), "its data folder is mounted with " + Words.and(unsafe));
                    });
        }
    }

    private static void writeCache(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.facts().nodes()) {
            node.folder()
                    .writeCache()
                    .ifPresent(cache -> answer.keptIf(
                            !cache.equals("volatile"), node.name(), "its disk's write cache is volatile"));
        }
    }

    private static void fsyncTrue(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.nodesToKnow(each -> each.folder().fsync())) {
            answer.known(node.folder().fsync(), node.name() + ": how long fsync takes")
                    .ifPresent(fsync -> {
                        boolean rotating = node.folder().rotating().orElse(false);
                        long least = rotating ? FSYNC_TRUE_ROTATING_MICROS : FSYNC_TRUE_MICROS;
                        answer.keptIf(
                                fsync.medianMicros() >= least,
                                node.name(),
                                "4 kB were on stable storage after " + fsync.medianMicros() + " µs (median of "
                                        + fsync.count()
                                        + "), which is too fast to be true"
                                        + (rotating ? " of a rotating disk" : "")
                                        + node.folder()
                                                .writeCache()
                                                .map(cache -> "; the kernel takes its cache for '" + cache + "'")
                                                .orElse(""));
                    });
        }
    }

    private static void fsyncFast(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.nodesToKnow(each -> each.folder().fsync())) {
            answer.known(node.folder().fsync(), node.name() + ": how long fsync takes")
                    .ifPresent(fsync -> answer.keptIf(
                            fsync.medianMicros() <= FSYNC_MEDIAN_MICROS_MAX
                                    && fsync.p99Micros() <= FSYNC_P99_MICROS_MAX,
                            node.name(),
                            "4 kB take " + Words.millis(fsync.medianMicros()) + " (median), "
                                    + Words.millis(fsync.p99Micros()) + " (99 of 100); "
                                    + Words.millis(FSYNC_MEDIAN_MICROS_MAX) + " and "
                                    + Words.millis(FSYNC_P99_MICROS_MAX) + " at most"));
        }
    }

    private static void freeSpace(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.nodesToKnow(each -> each.folder().freeBytes())) {
            answer.known(node.folder().freeBytes(), node.name() + ": free space")
                    .ifPresent(free -> {
                        long total = node.folder().totalBytes().orElse(free);
                        boolean enough = free >= FREE_BYTES_MIN && free * 100 >= total * FREE_PERCENT_MIN;
                        answer.keptIf(
                                enough, node.name(), Words.bytes(free) + " of " + Words.bytes(total) + " are free");
                    });
        }
    }

    private static void folderEncrypted(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.nodesToKnow(NodeFacts::encryption)) {
            answer.known(node.encryption(), node.name() + ": encryption of its data folder")
                    .ifPresent(
                            how -> answer.keptIf(!how.equals("none"), node.name(), "its data folder is not encrypted"));
        }
    }

    private static void folderClosed(Rule.Case of, Rule.Answer answer) {
        for (NodeFacts node : of.nodesToKnow(NodeFacts::folderClosed)) {
            answer.known(node.folderClosed(), node.name() + ": permissions of its data folder")
                    .ifPresent(closed -> answer.keptIf(
                            closed, node.name(), "other accounts on its machine can access its data folder"));
        }
    }
}
