package org.posthouse.mailstore.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.posthouse.budget.Actor;
import org.posthouse.budget.Rush;
import org.posthouse.budget.ShortWaits;
import org.posthouse.clock.TrustedClock;
import org.posthouse.jobs.Background;
import org.posthouse.mail.NamePrefixes;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MailboxStatus;
import org.posthouse.mailstore.OpenedBy;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreException.Kind;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.apply.ActionRules;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.apply.Entry;
import org.posthouse.mailstore.apply.MailboxNameRules;
import org.posthouse.mailstore.apply.QueueAttributes;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.index.Meta;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.segments.FreeSpace;
import org.posthouse.replication.ReplicatedLog;
import org.posthouse.replication.ReplicationException;

/// The mail store of one virtual server on a node that has a replica of it: reads come from the storage group,
/// mutations go through the log, and the gate decides whether this node may do either.
public final class StoreService extends Reads implements MailStore {
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration STAGE_TIMEOUT = Duration.ofSeconds(20);
    private static final int SESSION_STRIPES = 1024;
    private static final int DROP_ROWS_MAX = 1000;
    /// Entries proposed and not applied yet.
    private static final int IN_FLIGHT_KB_MAX = 32 << 10;
    /// Staged pieces under way at once: with 256 kB each, a small entry never waits behind 1 MB.
    private static final int STAGES_IN_FLIGHT_MAX = 3;
    /// Inline bodies of one append beyond this are staged, to stay below the largest entry.
    private static final int APPEND_INLINE_BYTES_MAX = 1 << 20;

    private final ReplicatedLog log;
    private final Gate gate;
    private final Background background;
    private final LongSupplier wallMillis;
    private final LongSupplier earliestMillis;
    private final IntSupplier commonLevel;

    private final StoreSource source;
    private final Confirmations confirmations;
    private final FreeSpace space;
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT_KB_MAX);
    private final Semaphore stages = new Semaphore(STAGES_IN_FLIGHT_MAX, true);
    private final List<ReentrantLock> sessions =
            Stream.generate(ReentrantLock::new).limit(SESSION_STRIPES).toList();

    /// @param wallMillis the clock that entries carry, Unix time
    /// @param commonLevel the highest level that every node can apply by (HACKING.md, "What is stored")
    public StoreService(StorageGroup group, ReplicatedLog log, LongSupplier wallMillis, IntSupplier commonLevel) {
        this(group, log, wallMillis, wallMillis, commonLevel);
    }

    /// A store whose entries carry the clock's latest time, and whose public folders expire by its earliest.
    public StoreService(StorageGroup group, ReplicatedLog log, TrustedClock clock, IntSupplier commonLevel) {
        this(group, log, clock.stamps()::millis, () -> clock.earliest().toEpochMilli(), commonLevel);
    }

    private StoreService(
            StorageGroup group,
            ReplicatedLog log,
            LongSupplier wallMillis,
            LongSupplier earliestMillis,
            IntSupplier commonLevel) {
        super(group);
        this.earliestMillis = earliestMillis;
        this.commonLevel = commonLevel;

        this.log = log;
        this.gate = group.gate();
        this.background = group.settings().background();
        this.wallMillis = wallMillis;

        this.source = StoreSource.of(group);
        this.confirmations = new Confirmations(log);
        this.space = new FreeSpace(group.folder(), group.settings().reserveBytes(), background);
    }

    /// A store whose log has no other member and is at term 1, already owned by this process: for tests, and
    /// for measuring without replication.
    public static StoreService openAlone(StorageGroup group, ReplicatedLog log) {
        StoreService store =
                new StoreService(group, log, group.settings().runtime().clock(), () -> 1);
        group.gate().leaderReady(1);
        long version = group.openedBy().map(OpenedBy::imageVersion).orElse(0L) + 1;
        store.proposeOpen(version).join();
        store.raise().join();
        return store;
    }

    // ---- for the agent

    /// Proposes to own the virtual server, under the permission of an image version. To be called on the leader,
    /// after [Gate#leaderReady]. Completes when applied; the latch is open then if this node still leads.
    /// Completes exceptionally with a [StoreException] `NOT_OPEN` if that permission was withdrawn, else with a
    /// [ReplicationException].
    ///
    /// @param generation that the epoch is to have at least
    public CompletableFuture<Void> proposeOpen(long imageVersion, long generation) {
        return log.propose(Entry.encode(new Entry.Open(wallMillis.getAsLong(), gate.self(), imageVersion, generation)))
                .thenAccept(ApplyResult::decode);
    }

    /// The same in the generation that the epochs are in.
    public CompletableFuture<Void> proposeOpen(long imageVersion) {
        return proposeOpen(imageVersion, 1);
    }

    /// Proposes to take the virtual server offline, as an image version orders. On the leader, open or not.
    public CompletableFuture<Void> proposeClose(long imageVersion) {
        return log.propose(Entry.encode(new Entry.Close(wallMillis.getAsLong(), imageVersion)))
                .thenAccept(ApplyResult::decode);
    }

    /// Lets actions be applied by the rules of this release from here on. To be called on the owner, once no node has
    /// an earlier one; does nothing if it was done before.
    public CompletableFuture<Void> raise() {
        return raise(Meta.LEVEL);
    }

    /// The same up to a level that every node can apply by (HACKING.md, "What is stored").
    public CompletableFuture<Void> raise(int level) {
        Optional<Epoch> epoch = gate.epoch();
        if (epoch.isEmpty() || group.level() >= level) {
            return CompletableFuture.completedFuture(null);
        }
        return log.propose(raising(epoch.get(), level)).thenAccept(ApplyResult::decode);
    }

    /// No action goes by older rules than it must: a new store starts at level 1, and may get mail at once.
    private void raiseFirst(Epoch epoch, long endNanos) {
        int level = commonLevel.getAsInt();
        if (group.level() < level) {
            Object _ = propose(raising(epoch, level), endNanos);
        }
    }

    private byte[] raising(Epoch epoch, int level) {
        RandomGenerator random = group.settings().random();
        return Entry.encode(new Entry.Raise(wallMillis.getAsLong(), epoch, level, random));
    }

    /// The latch.
    public Gate gate() {
        return gate;
    }

    /// The replica behind it.
    public StorageGroup group() {
        return group;
    }

    /// What is wrong, for an operator; empty while nothing is.
    public Optional<String> health() {
        return space.health();
    }

    // ---- the gate

    @Override
    public Epoch enter() {
        return gate.require();
    }

    @Override
    public void confirm(Epoch epoch) {
        gate.require(epoch);
        try {
            Void _ = ShortWaits.get(confirmations.confirm(), CONFIRM_TIMEOUT.toNanos());
        } catch (ExecutionException | TimeoutException e) {
            throw new StoreException(Kind.NOT_OPEN, "this node cannot confirm that it owns the virtual server", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Kind.NOT_OPEN, "interrupted", e);
        }
        gate.require(epoch);
    }

    // ---- reads

    @Override
    public StoreSource source() {
        return source;
    }

    @Override
    public List<Mailbox> mailboxes(String user, NamePrefixes names) {
        welcome(user);
        return super.mailboxes(user, names);
    }

    @Override
    public Optional<Mailbox> mailbox(String user, String name) {
        Optional<Mailbox> found = super.mailbox(user, name);
        if (found.isPresent() || !MailboxNameRules.canonical(name).equals(MailboxNameRules.INBOX)) {
            return found;
        }
        welcome(user);
        return super.mailbox(user, name);
    }

    /// A user's INBOX comes into being by the first entry that names the user; a read that names one is no
    /// exception, so that every mailbox shown has an id and a UIDVALIDITY that stay.
    private void welcome(String user) {
        if (!knows(user) && !Mailbox.communal(user)) {
            SortedMap<String, String> uses = Math.max(group.level(), commonLevel.getAsInt()) < Meta.LEVEL_OF_KEYWORDS
                    ? Collections.emptySortedMap()
                    : group.settings().uses();
            execute(CommandId.NONE, new Action.Welcome(user, uses), CONFIRM_TIMEOUT);
        }
    }

    public long wallSeconds() {
        return wallMillis.getAsLong() / 1000;
    }

    public long earliestSeconds() {
        return earliestMillis.getAsLong() / 1000;
    }

    /// Whether more than the reserve is free on the disk.
    public boolean hasRoom() {
        return space.health().isEmpty();
    }

    // ---- mutations

    @Override
    public Upload upload() {
        Epoch epoch = enter();
        return new StagingUpload(
                group.settings().random(),
                piece -> stage(
                        epoch, piece.stagedId(), piece.offset(), piece.bytes().bytes()));
    }

    @Override
    public <R> R execute(CommandId command, Action<R> action, Duration deadline) {
        return execute(command, Actor.current(), action, deadline);
    }

    /// Carries out an action for an actor whose user is given by the stored name.
    public <R> R execute(CommandId command, Optional<Actor> actor, Action<R> action, Duration deadline) {
        Epoch epoch = gate.require();
        long endNanos = background.nanos() + deadline.toNanos();
        if (ActionRules.takesRoom(action) && !hasRoom() && !isRepeat(action)) {
            space.require();
        }
        String name = action instanceof Action.Create create
                ? create.name()
                : action instanceof Action.Rename rename ? rename.to() : "";
        if (("/" + name + "/").contains("/" + Mailbox.EVENT_FILES + "/")) {
            throw new StoreException(Kind.REFUSED, "the name " + Mailbox.EVENT_FILES + " is reserved");
        }
        raiseFirst(epoch, endNanos);
        if (group.level() < ActionRules.level(action)) {
            throw new StoreException(
                    Kind.OVERLOADED,
                    "not available until all nodes are upgraded and 'posthouse upgrade --finish' has run");
        }
        if (!group.settings().uses().isEmpty()) {
            ActionRules.newcomers(action).forEach(this::welcome);
        }
        if (action instanceof Action.ClaimRecent claim) {
            MailboxStatus status = status(claim.mailboxId());
            if (status.firstRecent() == status.uidNext() && recorded(command).isEmpty()) {
                // Nothing to claim, and no repeat: a read, so that SELECT costs no log entry as a rule.
                confirm(epoch);
                return result(action, new Action.RecentClaimed(status.firstRecent()));
            }
        }
        Action<?> sent = withExcessStaged(action);
        if (group.level() < Meta.LEVEL_OF_ATTRIBUTES) {
            sent = QueueAttributes.dropped(sent);
        }
        Optional<Actor> logged = group.level() < Meta.LEVEL_OF_ACTIVITY ? Optional.empty() : actor;
        byte[] entry = Entry.encodeAct(wallMillis.getAsLong(), epoch, command, logged, sent);
        if (command.session().equals(CommandId.NONE.session())) {
            return result(action, propose(entry, endNanos));
        }
        ReentrantLock session = sessions.get(Math.floorMod(command.session().hashCode(), SESSION_STRIPES));
        lock(session, endNanos);
        try {
            return result(action, propose(entry, endNanos));
        } finally {
            session.unlock();
        }
    }

    @SuppressWarnings("unchecked")
    // Justification: apply answers each action with its own result type; Answer.decode cannot say so.
    private static <R> R result(Action<R> action, Object result) {
        assert action != null;
        return (R) result;
    }

    private void lock(ReentrantLock session, long endNanos) {
        try {
            if (!session.tryLock(endNanos - background.nanos(), TimeUnit.NANOSECONDS)) {
                throw new StoreException(Kind.OVERLOADED, "the session's last command is still in progress");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Kind.OVERLOADED, "interrupted", e);
        }
    }

    private Action<?> withExcessStaged(Action<?> action) {
        return switch (action) {
            case Action.Append append -> stageExcess(append);
            case Action.AsReader<?> as -> new Action.AsReader<>(as.reader(), withExcessStaged(as.action()));
            case Action.OfDelivery<?> _, Action.Replace _, Action.StoreFlags _, Action.Copy _, Action.Move _ -> action;
            case Action.Expunge _, Action.Remove _, Action.ClaimRecent _, Action.OfMailboxes<?> _ -> action;
            case Action.Welcome _, Action.DropUser _, Action.HandOver _, Action.Import _, Action.Undelete _ -> action;
            case Action.MoveMail _, Action.Erase _ -> action;
            case Action.Purge _, Action.SetHold _, Action.Restore _, Action.Remember _, Action.Forget _ -> action;
        };
    }

    private Action.Append stageExcess(Action.Append append) {
        long bytes = 0;
        List<Action.NewMessage> messages = new ArrayList<>(append.messages().size());
        for (Action.NewMessage message : append.messages()) {
            NewBody body = message.body();
            if (body instanceof NewBody.Inline inline) {
                bytes += inline.length();
                if (bytes > APPEND_INLINE_BYTES_MAX) {
                    body = stage(inline.bytes());
                }
            }
            messages.add(new Action.NewMessage(body, message.flags(), message.stamp()));
        }
        return new Action.Append(append.user(), append.mailbox(), messages);
    }

    /// A delivery whose answer was lost with the last owner takes no more room, and must not be called refused.
    private boolean isRepeat(Action<?> action) {
        if (action instanceof Action.Enqueue queued) {
            return deliveries().reached(0, queued.local().deliveryId());
        }
        return action instanceof Action.Deliver delivery
                && DeliveryRecords.reachedAll(this, delivery.targets(), delivery.deliveryId());
    }

    private NewBody stage(byte[] bytes) {
        long id = group.settings().random().nextLong();
        stage(gate.require(), id, 0, bytes);
        return new NewBody.Staged(id, bytes.length, Hashes.crc32c(bytes));
    }

    /// Sends a piece of a staged body ahead, and waits until it is applied.
    void stage(Epoch epoch, long stagedId, long offset, byte[] piece) {
        space.require();
        long endNanos = background.nanos() + STAGE_TIMEOUT.toNanos();
        acquire(stages, 1, endNanos);
        try {
            Object _ = propose(
                    Entry.encode(new Entry.Stage(wallMillis.getAsLong(), epoch, stagedId, offset, piece)), endNanos);
        } finally {
            stages.release();
        }
    }

    /// Proposes to drop what is old enough.
    ///
    /// @return whether more is due
    public boolean expire(
            Epoch epoch,
            long elapsedMillis,
            Duration records,
            Duration expunged,
            Duration history,
            int rowsMax,
            Duration deadline) {
        Duration term = group.level() < Meta.LEVEL_OF_EXPUNGED_TERM ? records : expunged;
        Entry.Expire entry = new Entry.Expire(
                wallMillis.getAsLong(),
                epoch,
                elapsedMillis,
                records.toMillis(),
                history.toMillis(),
                rowsMax,
                term.toMillis());
        return (long) propose(Entry.encode(entry), background.nanos() + deadline.toNanos()) != 0;
    }

    @Override
    public void dropExpunged(Duration deadline) {
        Epoch epoch = enter();
        raiseFirst(epoch, background.nanos() + deadline.toNanos());
        Duration never = Duration.ofDays(365_000);
        boolean more = true;
        while (more) {
            more = expire(epoch, 0, never, Duration.ZERO, never, DROP_ROWS_MAX, deadline);
        }
    }

    private Object propose(byte[] entry, long endNanos) {
        if (entry.length > ReplicatedLog.ENTRY_BYTES_MAX) {
            throw new StoreException(Kind.LIMIT, "the command is too large: " + entry.length + " bytes");
        }
        group.memory().meter().proposing(entry);
        int kilobytes = 1 + (entry.length >> 10);
        acquire(inFlight, kilobytes, endNanos);
        CompletableFuture<byte[]> proposed;
        try {
            proposed = log.propose(entry);
        } catch (RuntimeException e) {
            inFlight.release(kilobytes);
            throw e;
        }
        // Given back when the outcome is there, not when the wait for it ends: what is under way stays bounded.
        var _ = proposed.whenComplete((_, _) -> inFlight.release(kilobytes));
        Rush.Asker asker = Rush.asker();
        asker.asked();
        try {
            byte[] answer = ShortWaits.get(proposed, endNanos - background.nanos());
            gate.requireWritten();
            return ApplyResult.decode(answer);
        } catch (TimeoutException e) {
            throw new StoreException(Kind.UNKNOWN, "timed out waiting for a majority", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Kind.UNKNOWN, "interrupted", e);
        } catch (ExecutionException e) {
            throw failed(e.getCause());
        } finally {
            asker.answered();
        }
    }

    private static StoreException failed(Throwable cause) {
        if (cause instanceof ReplicationException replication) {
            return switch (replication.kind()) {
                case NOT_LEADER -> new StoreException(Kind.NOT_OPEN, "this node is no longer the leader", cause);
                case UNAVAILABLE ->
                    new StoreException(Kind.NOT_OPEN, "the virtual server's log is not available here", cause);
                case UNKNOWN -> new StoreException(Kind.UNKNOWN, "leadership was lost", cause);
                case OVERLOADED -> new StoreException(Kind.OVERLOADED, "too many pending writes", cause);
                case REFUSED -> new StoreException(Kind.LIMIT, "the log refused the command", cause);
            };
        }
        return new StoreException(Kind.UNKNOWN, "the log failed", cause);
    }

    private void acquire(Semaphore semaphore, int permits, long endNanos) {
        try {
            if (!semaphore.tryAcquire(permits, Math.max(0, endNanos - background.nanos()), TimeUnit.NANOSECONDS)) {
                throw new StoreException(Kind.OVERLOADED, "too many pending writes");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Kind.OVERLOADED, "interrupted", e);
        }
    }
}
