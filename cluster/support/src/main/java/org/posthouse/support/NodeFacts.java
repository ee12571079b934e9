package org.posthouse.support;

import java.util.List;
import java.util.Optional;

/// What is known of a node and the machine under it. What is not known is empty.
///
/// @param witness whether it votes and hosts nothing
/// @param votes in the cluster
/// @param answered whether it could be asked; true for one that is described
/// @param place what it stands on
/// @param platform what runs there
/// @param folder where its data are
/// @param folderClosed whether its account alone gets into that folder
/// @param encryption of that folder: `fscrypt`, `dm-crypt` or `none`
/// @param limits that its process has
/// @param interfaces to networks, but for loopback
/// @param addresses whether names and addresses of nodes lead to each other there
/// @param certificates that it shows or trusts
/// @param duties what else the machine does
public record NodeFacts(
        String name,
        boolean witness,
        boolean votes,
        boolean answered,
        Place place,
        Platform platform,
        Folder folder,
        Optional<Boolean> folderClosed,
        Optional<String> encryption,
        Limits limits,
        Optional<List<Interface>> interfaces,
        Optional<List<Name>> addresses,
        Optional<List<Certificate>> certificates,
        List<OtherDuty> duties) {

    /// What a node stands on.
    ///
    /// @param machine the same text for nodes that are lost together
    /// @param disk of its data folder; the same text for nodes on one machine that share it
    /// @param loopback whether its address leads to its own machine only
    public record Place(Optional<String> machine, Optional<String> disk, Optional<Boolean> loopback) {}

    /// What runs there.
    ///
    /// @param release of Posthouse, or of what else serves the mail
    /// @param zoneData the release of the time zone database that calendars use, such as `2026e`
    public record Platform(
            Optional<OperatingSystem> operatingSystem,
            Optional<String> kernel,
            Optional<String> java,
            Optional<String> release,
            Optional<Integer> processors,
            Optional<Long> memoryBytes,
            Optional<String> clockSource,
            Optional<String> zoneData) {
        /// Nothing is known.
        public static final Platform UNKNOWN = of(Optional.empty());

        /// Nothing is known but this.
        static Platform of(Optional<OperatingSystem> system) {
            return new Platform(
                    system,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /// The data folder.
    ///
    /// @param fileSystem as the kernel has it: `ext4`, `xfs`
    /// @param writeCache of the device: `write back`, `write through`; `volatile` if it loses what it confirmed
    public record Folder(
            Optional<String> fileSystem,
            Optional<List<String>> mountOptions,
            Optional<Long> freeBytes,
            Optional<Long> totalBytes,
            Optional<String> writeCache,
            Optional<Boolean> rotating,
            Optional<Fsync> fsync) {
        /// Nothing is known.
        public static final Folder UNKNOWN = new Folder(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// How long it took to bring 4 kB to stable storage.
    ///
    /// @param count how often it was done
    public record Fsync(int count, long minMicros, long medianMicros, long p99Micros, long maxMicros) {}

    /// Limits of its process, and of the machine.
    ///
    /// @param hugePages transparent ones: `always`, `madvise`, `never`
    public record Limits(
            Optional<Long> openFiles,
            Optional<Long> swapBytes,
            Optional<Integer> swappiness,
            Optional<String> hugePages) {
        /// Nothing is known.
        public static final Limits UNKNOWN =
                new Limits(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /// An interface to a network.
    ///
    /// @param bonded whether it is several
    /// @param network its address with the prefix's length, or a name; the same on nodes that are on it
    public record Interface(String name, int mtu, boolean bonded, String network) {}

    /// A name, and what it leads to there.
    ///
    /// @param forward addresses that it leads to; none if it is not known
    /// @param back the name that the first of them, or the address itself, leads back to; `""` for none
    public record Name(String name, List<String> forward, String back) {}

    /// A certificate.
    ///
    /// @param of whose it is, for people
    /// @param endsMillis since 1970
    public record Certificate(String of, long endsMillis) {}

    /// What else a machine does that a node should not.
    public enum Duty {
        /// It takes connections of mail clients for the cluster.
        FRONT_END,
        /// It serves a directory: a domain controller, an LDAP server.
        DIRECTORY
    }

    /// @param evidence how that is known
    public record OtherDuty(Duty duty, String evidence) {}

    /// One of which nothing is known but this.
    ///
    /// @param machine what it stands on, as far as known
    public static NodeFacts silent(String name, boolean witness, boolean votes, Optional<String> machine) {
        return bare(name, witness, votes, false, machine, Platform.UNKNOWN);
    }

    /// One that is yet to be set up, on Linux.
    static NodeFacts planned(String name, boolean votes, String machine) {
        return bare(name, false, votes, true, Optional.of(machine), Platform.of(Optional.of(OperatingSystem.LINUX)));
    }

    private static NodeFacts bare(
            String name,
            boolean witness,
            boolean votes,
            boolean answered,
            Optional<String> machine,
            Platform platform) {
        return new NodeFacts(
                name,
                witness,
                votes,
                answered,
                new Place(machine, Optional.empty(), Optional.empty()),
                platform,
                Folder.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                Limits.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}
