package org.posthouse.replication.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.posthouse.replication.ReplicatedState;
import org.posthouse.replication.folder.LastState;
import org.posthouse.replication.folder.RaftMeta;
import org.posthouse.replication.snapshot.Snapshots;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a running member's [LastState] and [SpareLog] up to date, off the path of its entries. An idle member writes
/// nothing. One for each start of the group's Ratis server.
public final class StateNotes {
    private static final Logger LOG = LoggerFactory.getLogger(StateNotes.class);

    /// Platform threads, because a hung disk would hold the carriers of virtual ones.
    private static final Executor WRITERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("state-notes").factory());

    private final Path current;
    private final String member;
    private final RaftServer.Division division;
    private final Snapshots snapshots;
    private final Optional<LogEntryProto> configurationAtStart;
    private final Optional<SpareLog> spare;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile long noted = Long.MIN_VALUE;
    private boolean ended; // under this
    private boolean failing; // under this

    /// @param member the text of the file `member`
    public StateNotes(
            Path current, String member, RaftServer.Division division, Snapshots snapshots, ReplicatedState replica)
            throws IOException {
        this.current = current;
        this.member = member;
        this.division = division;
        this.snapshots = snapshots;
        this.configurationAtStart = RaftMeta.configuration(current);
        this.spare = Optional.of(new SpareLog(current)).filter(_ -> replica.inMemory());
    }

    /// Returns at once.
    public void tick() {
        if (progress() != noted && busy.compareAndSet(false, true)) {
            WRITERS.execute(() -> {
                try {
                    write();
                } finally {
                    busy.set(false);
                }
            });
        }
    }

    /// A sum that rises whenever there is something new to note.
    private long progress() {
        return committed()
                + division.getInfo().getCurrentTerm()
                + division.getInfo().getLastAppliedIndex()
                + snapshots.newestIndex();
    }

    long committed() {
        RaftLog log = division.getRaftLog();
        return Math.min(log.getLastCommittedIndex(), log.getFlushIndex());
    }

    /// Writes now, on this thread.
    public synchronized void write() {
        RaftLog log = division.getRaftLog();
        if (ended || !log.isOpened()) {
            return;
        }
        try {
            long progress = progress();
            long committed = committed();
            if (spare.isPresent() && division.getRaftConf().getCurrentPeers().size() == 1) {
                spare.get().follow(log, snapshots.newestIndex(), committed);
            } else if (spare.isPresent()) {
                spare.get().delete();
            }
            RaftStorageMetadata vote = log.loadMetadata();
            // An installed snapshot moves the indexes on before the log has anything there.
            long inLog = committed >= 0 && log.getTermIndex(committed) != null ? committed : -1;
            new LastState(
                            inLog,
                            vote.getTerm(),
                            vote.getVotedFor().toString(),
                            member,
                            snapshots.configuration().or(() -> configurationAtStart))
                    .write(current);
            noted = progress;
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                LOG.info("Cannot update last-state or spare-log in {}, will retry: {}", current, e.toString());
            }
            failing = true;
        }
    }

    /// Checks the spare log, and writes the note again.
    synchronized void scrub() throws IOException {
        if (spare.isPresent() && !ended) {
            spare.get().scrub();
        }
        write();
    }

    /// Writes for the last time. Call it before the server is closed.
    public synchronized void end() {
        write();
        ended = true;
    }
}
