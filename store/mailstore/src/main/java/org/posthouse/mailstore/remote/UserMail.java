package org.posthouse.mailstore.remote;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.posthouse.calls.OwnerUnavailableException;
import org.posthouse.calls.OwnerWait;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MemoTables;
import org.posthouse.mailstore.PiecewiseInput;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.apply.ActionCodec;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.apply.MailboxNameRules;
import org.posthouse.mailstore.encoding.ByteReader;
import org.posthouse.mailstore.encoding.ByteWriter;
import org.posthouse.mailstore.service.MailStore;

/// One user's mail at its owner, in bulk, for import, export and restore. Requests are repeated through a failover, and
/// each change is made exactly once. A refusal is an [IOException] caused by the [StoreException]. Thread-safe.
public final class UserMail {
    private final Owner owner;
    private final String user;
    private final String table;
    private final OwnerWait ownerWait;
    private final StoreRuntime runtime;
    private volatile boolean compresses;

    /// The last command of each session that has none under way.
    private final Queue<CommandId> idle = new ConcurrentLinkedQueue<>();

    /// Makes one attempt to reach [StoreAnswers#answer] at the present owner.
    public interface Owner {
        byte[] call(byte[] request) throws IOException;

        /// Sends an action. An owner in this process takes it without encoding.
        default byte[] execute(CommandId id, Action<?> action) throws IOException {
            return call(ActionCodec.encode(action).behind(StoreCodec.command(StoreCall.CHANGE.request(), id)));
        }
    }

    /// An owner in this process, which refuses once the work is no longer `wanted`.
    public record Local(MailStore store, BooleanSupplier wanted) implements Owner {
        @Override
        public byte[] call(byte[] request) throws IOException {
            return wanted.getAsBoolean() ? StoreAnswers.answer(store, request) : stopped();
        }

        @Override
        public byte[] execute(CommandId id, Action<?> action) {
            return wanted.getAsBoolean() ? StoreAnswers.execute(store, id, action) : stopped();
        }

        private static byte[] stopped() {
            return StoreAnswers.refusal(StoreException.Kind.REFUSED, "it was stopped");
        }
    }

    /// A mailbox and its counts.
    public record Folder(
            long id,
            String name,
            String specialUse,
            boolean subscribed,
            long uidValidity,
            long uidNext,
            long highestModSeq,
            long messages,
            long bytes) {}

    /// A message without its bytes.
    public record Message(long uid, long modSeq, Flags flags, Action.Stamp stamp, long size, long bodyId) {}

    /// Takes messages with their bytes.
    public interface BodyReader {
        /// @param body need not be read to its end, nor closed
        void read(Message message, InputStream body) throws IOException;
    }

    /// @param user an address, or [Mailbox#SHARED]
    /// @param storedAs the name under which the store knows the user
    /// @param patience how long a request waits for an owner
    public UserMail(Owner owner, String user, String storedAs, Duration patience, StoreRuntime runtime) {
        this.owner = owner;
        this.user = user;
        this.table = MemoTables.userTable(storedAs);
        this.ownerWait = new OwnerWait(runtime.background(), patience);
        this.runtime = runtime;
    }

    /// Returns a user's mail in a store of this process that knows users by their addresses.
    public static UserMail local(MailStore store, String user) {
        return new UserMail(
                new Local(store, () -> true),
                user,
                user,
                Duration.ofSeconds(30),
                store.source().runtime());
    }

    /// Returns the name by which actions know the user.
    public String user() {
        return user;
    }

    /// INBOX first, then by name.
    public List<Folder> folders() throws IOException {
        List<Folder> all = new ArrayList<>();
        while (true) {
            ByteReader in =
                    ask(StoreCall.FOLDER_PAGE.request().text(user).number(all.isEmpty() ? 0 : all.getLast().id));
            while (!in.atEnd()) {
                all.add(new Folder(
                        in.number(),
                        in.text(),
                        in.text(),
                        in.flag(),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.number()));
            }
            if (in.position() < StoreCall.PAGE_BYTES) {
                all.sort(Comparator.comparing(each -> each.name.equals(MailboxNameRules.INBOX) ? "" : each.name));
                return all;
            }
        }
    }

    /// Returns the subscribed names, including those that no folder has.
    public List<String> subscriptions() throws IOException {
        List<String> all = new ArrayList<>();
        while (true) {
            ByteReader in = ask(StoreCall.SUBSCRIPTION_PAGE.request().text(user).number(all.size()));
            while (!in.atEnd()) {
                all.add(in.text());
            }
            if (in.position() < StoreCall.PAGE_BYTES) {
                return all;
            }
        }
    }

    /// The next few thousand messages of a folder in UID order; none at its end.
    public List<Message> messages(long folderId, long afterUid) throws IOException {
        ByteReader in = ask(StoreCall.MESSAGE_PAGE.request().number(folderId).number(afterUid));
        List<Message> page = new ArrayList<>();
        while (!in.atEnd()) {
            page.add(new Message(
                    in.number(),
                    in.number(),
                    ActionCodec.flags(in),
                    new Action.Stamp(in.signed(), (int) in.signed()),
                    in.number(),
                    in.number()));
        }
        return page;
    }

    /// In UID order.
    public List<Message> allMessages(long folderId, Predicate<Message> wanted) throws IOException {
        List<Message> all = new ArrayList<>();
        for (var page = messages(folderId, 0);
                !page.isEmpty();
                page = messages(folderId, page.getLast().uid())) {
            page.stream().filter(wanted).forEach(all::add);
        }
        return all;
    }

    /// Hands over the bytes of messages in their order, fetched a megabyte at a time.
    public void read(List<Message> messages, BodyReader reader) throws IOException {
        int next = 0;
        while (next < messages.size()) {
            ByteWriter request = StoreCall.BODY_PAGE.request();
            messages.subList(next, Math.min(messages.size(), next + 1_000))
                    .forEach(each -> request.number(each.bodyId).number(0));
            ByteReader in = ask(request);
            do {
                Message message = messages.get(next++);
                reader.read(message, body(message, in.blob()));
            } while (!in.atEnd());
        }
    }

    /// Whether a recent delivery to this folder has reached the user. From feature level 23 on.
    public boolean hasDelivery(String folder, String deliveryId) throws IOException {
        return ask(StoreCall.HAS_DELIVERY.request().text(user).text(folder).text(deliveryId))
                .flag();
    }

    /// What an account or a folder has besides mail and records.
    ///
    /// @param metadata see [Metadata#ofOwner]
    /// @param shared whether others have rights in the folder
    /// @param linked whether the user has made links to its messages (RFC 4467)
    public record Extras(SortedMap<String, String> metadata, boolean shared, boolean linked) {}

    /// @param folderId 0 for the account
    public Extras extras(long folderId) throws IOException {
        TreeMap<String, String> all = new TreeMap<>();
        while (true) {
            String from = all.isEmpty() ? "" : all.lastKey() + '\0';
            ByteReader in = ask(StoreCall.METADATA_PAGE
                    .request()
                    .text(user)
                    .number(folderId)
                    .text(from));
            boolean shared = in.flag();
            boolean linked = in.flag();
            while (!in.atEnd()) {
                all.put(in.text(), in.text());
            }
            if (in.position() < StoreCall.PAGE_BYTES) {
                return new Extras(all, shared, linked);
            }
        }
    }

    /// Returns the name under which the store knows the user.
    public String storedAs() {
        return MemoTables.userOf(table).orElseThrow();
    }

    /// What imports have remembered of this user under keys with a prefix.
    public SortedMap<String, String> memos(String prefix) throws IOException {
        TreeMap<String, String> all = new TreeMap<>();
        memos(prefix, all::put);
        return all;
    }

    public boolean hasMemos(String prefix) throws IOException {
        return !ask(StoreCall.MEMO_PAGE.request().text(table).text(prefix).text(prefix))
                .atEnd();
    }

    /// Memos one by one, for many.
    public void memos(String prefix, BiConsumer<String, String> each) throws IOException {
        memos(table, prefix, each);
    }

    /// The same for any table of the user's virtual server.
    public void memos(String table, String prefix, BiConsumer<String, String> each) throws IOException {
        String from = prefix;
        while (true) {
            ByteReader in =
                    ask(StoreCall.MEMO_PAGE.request().text(table).text(prefix).text(from));
            int count = 0;
            for (; !in.atEnd(); count++) {
                String key = in.text();
                each.accept(key, in.text());
                from = key + '\0';
            }
            if (count < StoreCall.PAGE_ITEMS && in.position() < StoreCall.PAGE_BYTES) {
                return;
            }
        }
    }

    /// The stored texts of all kinds that go with the mailbox, by key.
    public SortedMap<String, String> permanentRecords(Predicate<String> wanted) throws IOException {
        SortedMap<String, String> records = new TreeMap<>();
        memos("", (key, text) -> {
            if (RecordLifetime.of(table, key) == RecordLifetime.PERMANENT && wanted.test(key)) {
                records.put(key, text);
            }
        });
        return records;
    }

    /// Changes memos in one commit; `""` removes one.
    public void remember(Map<String, String> memos) throws IOException {
        execute(new Action.Remember(table, new TreeMap<>(memos)));
    }

    /// Has writers compress bodies before the log, so that it takes fewer bytes and no replica compresses them again.
    /// Only once all nodes can read a [NewBody.Compressed].
    public void compressBodies() {
        compresses = true;
    }

    StoreRuntime runtime() {
        return runtime;
    }

    boolean compresses() {
        return compresses;
    }

    /// Begins to write into a folder.
    public FolderWriter writer(Action.ImportFolder folder) {
        return new FolderWriter(this, folder);
    }

    /// Carries out any action, once.
    @SuppressWarnings("unchecked")
    // Justification: apply answers each action with its own result type; Answer.decode cannot say so.
    public <R> R execute(Action<R> action) throws IOException {
        CommandId last = Objects.requireNonNullElseGet(
                idle.poll(), () -> new CommandId(CommandId.newSession(runtime.random()), 0, 0));
        CommandId id = new CommandId(last.session(), last.number() + 1, last.number());
        R result =
                (R) ApplyResult.decode(repeat(() -> owner.execute(id, action)).blob());
        idle.add(id);
        return result;
    }

    ByteReader ask(ByteWriter written) throws IOException {
        byte[] request = written.done();
        return repeat(() -> owner.call(request));
    }

    private ByteReader repeat(OwnerWait.Attempt<byte[]> attempt) throws IOException {
        try {
            return ownerWait.run(true, () -> StoreAnswers.result(attempt.make(), UserMail::isTemporary));
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        } catch (OwnerUnavailableException e) {
            throw e.getCause().getCause() instanceof StoreException refusal
                    ? new IOException(e.getMessage(), refusal)
                    : e;
        }
    }

    /// Whether a request that was refused this way may succeed later.
    public static boolean isTemporary(StoreException refusal) {
        return EnumSet.of(StoreException.Kind.NOT_OPEN, StoreException.Kind.UNKNOWN, StoreException.Kind.OVERLOADED)
                .contains(refusal.kind());
    }

    /// A body whose beginning is here.
    private InputStream body(Message message, byte[] first) {
        return new PiecewiseInput() {
            private long fetched;

            @Override
            protected byte[] nextPiece() throws IOException {
                if (fetched >= message.size) {
                    return new byte[0];
                }
                byte[] piece = fetched == 0
                        ? first
                        : ask(StoreCall.BODY_PAGE
                                        .request()
                                        .number(message.bodyId)
                                        .number(fetched))
                                .blob();
                fetched += piece.length;
                return piece;
            }
        };
    }
}
