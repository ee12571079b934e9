package org.posthouse.mailstore.service;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.posthouse.budget.Budget;
import org.posthouse.budget.crash.GuardedWork;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreLog;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.index.Keys;
import org.posthouse.mailstore.index.MailboxRow;
import org.posthouse.mailstore.index.Rows;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.replica.StoredBody;

/// The bytes of a store's messages, by body id.
public class Bodies {
    private final StoreSource source;

    public Bodies(StoreSource source) {
        this.source = source;
    }

    /// Some bytes of a body, checked against its checksum at least once per opening.
    ///
    /// @throws StoreException `CORRUPT` if it is damaged here, and was not repaired in time
    public OpenBody open(long bodyId) {
        return StoredBody.open(source.group(), bodyId);
    }

    /// The same for an upload that no action has named yet.
    public OpenBody open(NewBody.Staged staged) {
        byte[] row = source.read(index -> index.get(Keys.staged(staged.stagedId())));
        if (row == null) {
            throw new StoreException(StoreException.Kind.GONE, "the staged message has expired; send it again");
        }
        return open(Rows.StagedRow.decode(row).bodyId());
    }

    /// The same for several that are to be opened one after the other: what the index knows of them is looked up at
    /// once.
    ///
    /// @param bodyIds of messages that follow each other, some hundred
    /// @return opens any of them
    public LongFunction<OpenBody> opener(long[] bodyIds) {
        return StoredBody.opener(source.group(), bodyIds);
    }

    /// Bodies that messages have, in the order of their ids, above one of these.
    ///
    /// @param max how many at most
    public List<KeptBody> kept(long afterBodyId, int max) {
        return kept(afterBodyId, Long.MAX_VALUE, max);
    }

    /// The same up to and including an id.
    public List<KeptBody> kept(long afterBodyId, long lastBodyId, int max) {
        return source.read(index -> {
            List<KeptBody> found = new ArrayList<>();
            index.scan(new byte[] {Keys.BODY}, Keys.body(afterBodyId + 1), (key, value) -> {
                long id = Keys.bodyOf(key);
                return id <= lastBodyId && found.add(Rows.BodyRow.decode(value).kept(id)) && found.size() < max;
            });
            return found;
        });
    }

    /// Empty if no message has that body.
    public Optional<KeptBody> find(long bodyId) {
        return StoredBody.find(source, bodyId);
    }

    /// How many messages have that body, with deleted and queued ones.
    public long references(long bodyId) {
        byte[] row = source.read(index -> index.get(Keys.body(bodyId)));
        return row == null ? 0 : Rows.BodyRow.decode(row).references();
    }

    /// While this stays the same, an id always means the same bytes. It changes with the generation of epochs, and when
    /// the replica is refilled. Contains no blank.
    public String lineage() {
        return BodyFeed.lineage(source.group());
    }

    /// Follows the current replica. The callbacks run on the thread that applies the log and must return at once.
    ///
    /// @param applied called after each entry, after the state was replaced by a copy, and when the replica closes
    /// @param removed called with each body that an entry removed
    public BodyFeed feed(Runnable applied, LongConsumer removed) {
        return new BodyFeed(source, applied, removed);
    }

    /// For the one reader that supplies the summaries of the current replica.
    public EarlySummaries earlySummaries() {
        return new EarlySummaries(source.group());
    }

    /// Runs background work on a body, such as indexing it.
    ///
    /// @throws SetAsideException if nodes have died during the same
    public <T> T guarded(String action, KeptBody body, Budget.Task<T, IOException> task) throws IOException {
        String name = "body " + body.bodyId();
        return source.runtime()
                .crashes()
                .run(GuardedWork.of(action, name, name, Integer.toString(body.crc32c())), task);
    }

    /// Has the trace say that background work on a body has given up.
    public void skipped(long bodyId, String why) {
        try (OpenBody body = StoredBody.open(source.group(), bodyId)) {
            body.skipped(why);
        } catch (StoreException e) {
            StoreLog.LOG.debug("cannot trace body {}: {}", bodyId, e.getMessage());
        }
    }

    /// Where a message with this body is, for an operator to read. Looks through all messages until it is found.
    public String whereabouts(long bodyId) {
        return source.readView(view -> {
            String[] found = {"body " + bodyId + ", which no message has"};
            byte[] messages = {Keys.MESSAGE};
            view.scan(messages, messages, (key, value) -> {
                if (Rows.Message.decode(value).bodyId() != bodyId) {
                    return true;
                }
                Optional<MailboxRow> mailbox = Reads.row(view, Keys.mailboxOfMessage(key));
                mailbox.ifPresent(row -> found[0] = row.name + " of " + row.user + ", UID " + Keys.uidOfMessage(key));
                return mailbox.isEmpty(); // it was deleted: another may have the message too
            });
            return found[0];
        });
    }
}
