package org.posthouse.replication;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.posthouse.wire.AtomicFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ratis' two small files beside a group's log: `raft-meta` with this member's term and vote, `raft-meta.conf` with the
/// last configuration applied.
///
/// Ratis 3.3.0 writes them anew under another name and renames that, also when the write has failed
/// (`AtomicFileOutputStream`): so a full disk leaves them empty. That must not cost a member its vote, for with another
/// node lost nobody would be elected any more. Both are made again: the vote from the log, the
/// configuration from the log or from our own copy, which is saved before a snapshot lets the log go.
public final class RaftMeta {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMeta.class);
    private static final String VOTE = "raft-meta";
    private static final String CONFIGURATION = "raft-meta.conf";
    private static final String SAVED = "configuration";

    /// There have not been so many elections since the last entry of a log: at two a second that takes six days.
    static final long TERMS_MORE = 1_000_000;

    private RaftMeta() {}

    /// Looks whether the files can be read.
    ///
    /// @param term of the last entry in log or snapshot
    /// @param committed the newest configuration in the log that is known to be committed
    /// @param wholeLog whether no entry has been purged
    /// @param mend whether to make again what cannot be read
    /// @throws LogInspector.Damaged if that is not possible
    static void check(Path current, long term, Optional<LogEntryProto> committed, boolean wholeLog, boolean mend)
            throws IOException {
        Path vote = current.resolve(VOTE);
        if (Files.notExists(vote)) {
            throw new LogInspector.Damaged(vote + ", which holds this member's vote, is missing");
        }
        if (term(current).isEmpty() && mend) {
            // In none of the terms up to this one it can have voted already.
            LOG.warn("{} is incomplete (disk full?); this member continues in a later term", vote);
            AtomicFiles.write(vote, vote(term + TERMS_MORE));
        }
        Path configuration = current.resolve(CONFIGURATION);
        Path group = current.getParent().getParent();
        Optional<LogEntryProto> intact = read(configuration);
        if (intact.isPresent() && mend) {
            save(group, intact.get());
        } else if (intact.isEmpty() && Files.exists(configuration)) {
            Optional<LogEntryProto> saved = read(group.resolve(SAVED));
            if (committed.isEmpty() && saved.isEmpty() && wholeLog) {
                if (mend) {
                    Files.delete(configuration); // Ratis finds all configurations in the log.
                }
                return;
            }
            LogEntryProto known = Stream.concat(committed.stream(), saved.stream())
                    .max(Comparator.comparingLong(LogEntryProto::getIndex))
                    .orElseThrow(() ->
                            new LogInspector.Damaged(configuration + " holds no configuration, nor does the log"));
            if (mend) {
                LOG.warn("{} is incomplete; recreating it", configuration);
                AtomicFiles.write(configuration, known.toByteArray());
            }
        }
    }

    /// Saves our own copy of a configuration in the group's folder. A failed write leaves the previous copy intact.
    public static void save(Path group, LogEntryProto configuration) throws IOException {
        Path file = group.resolve(SAVED);
        if (!read(file).equals(Optional.of(configuration))) {
            AtomicFiles.write(file, configuration.toByteArray());
        }
    }

    public static void saveIfMissing(Path group, LogEntryProto configuration) throws IOException {
        if (Files.notExists(group.resolve(SAVED))) {
            save(group, configuration);
        }
    }

    /// This member's term; empty if it cannot be read.
    static OptionalLong term(Path current) throws IOException {
        Properties properties = new Properties();
        try (var in = Files.newInputStream(current.resolve(VOTE))) {
            properties.load(in);
            long term = Long.parseLong(properties.getProperty("term", "-"));
            return term < 0 ? OptionalLong.empty() : OptionalLong.of(term);
        } catch (IllegalArgumentException e) {
            LOG.debug("{} cannot be read", current.resolve(VOTE), e);
            return OptionalLong.empty();
        }
    }

    /// The last configuration applied; empty if there is none that can be read.
    static Optional<LogEntryProto> configuration(Path current) throws IOException {
        Optional<LogEntryProto> intact = read(current.resolve(CONFIGURATION));
        return intact.isPresent() ? intact : read(current.getParent().resolveSibling(SAVED));
    }

    private static Optional<LogEntryProto> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(file)))
                    .filter(LogEntryProto::hasConfigurationEntry);
        } catch (InvalidProtocolBufferException e) {
            LOG.debug("{} cannot be read", file, e);
            return Optional.empty();
        }
    }

    /// Makes both files.
    static void write(Path current, long term, LogEntryProto configuration) throws IOException {
        AtomicFiles.write(current.resolve(CONFIGURATION), configuration.toByteArray());
        AtomicFiles.write(current.resolve(VOTE), vote(term));
    }

    /// A term in which this member has not voted.
    private static byte[] vote(long term) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("term", Long.toString(term));
        properties.setProperty("votedFor", "");
        StringWriter text = new StringWriter();
        properties.store(text, null);
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
