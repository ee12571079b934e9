package org.posthouse.mailstore;

import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.apply.ActionCodec;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.views.MailboxView;

/// The owner's side of [UserMail]. It keeps nothing between requests, so the next may go to another owner.
public final class TransferRequests {
    static final int EXECUTE = 1;
    static final int FOLDERS = 2;
    static final int SUBSCRIPTIONS = 3;
    static final int MESSAGES = 4;
    static final int BODIES = 5;
    static final int MEMOS = 6;
    static final int DELETED = 20;
    static final int HAS_DELIVERY = 21;

    /// An answer ends with the item that makes it longer.
    static final int PAGE_BYTES = 1 << 20;

    static final int PAGE_ITEMS = 5_000;
    private static final Duration COMMIT_WITHIN = Duration.ofSeconds(20);

    private TransferRequests() {}

    /// Whether a request changes the store.
    public static boolean writes(byte[] request) {
        return request.length > 0 && request[0] == EXECUTE;
    }

    /// The answer that makes the caller fail, or try again, as the kind says.
    public static byte[] refusal(StoreException why) {
        return new ByteWriter()
                .flag(false)
                .text(why.kind().name())
                .text(why.getMessage())
                .done();
    }

    /// Answers one request. The caller has checked that the peer may read and write all mail.
    public static byte[] answer(MailStore store, byte[] request) {
        ByteReader in = new ByteReader(request);
        ByteWriter out = new ByteWriter().flag(true);
        try {
            Epoch epoch = store.enter();
            switch (in.octet()) {
                case EXECUTE -> {
                    var id = new CommandId(new UUID(in.fixed64(), in.fixed64()), in.number(), in.number());
                    return execute(store, id, ActionCodec.decode(in.blob(), in));
                }
                case FOLDERS -> folders(store, in.text(), in.number(), out);
                case SUBSCRIPTIONS ->
                    page(
                            store.users().subscriptions(in.text()).stream()
                                    .skip(in.number())
                                    .toList(),
                            out,
                            out::text);
                case MESSAGES -> messages(store, in.number(), in.number(), out);
                case BODIES -> bodies(store, in, out);
                case DELETED -> DeletedMail.answer(store, in, out);
                case MEMOS -> memos(store, in, out);
                case HAS_DELIVERY ->
                    out.flag(DeliveryRecords.reachedAll(
                            store, List.of(new Action.Target(in.text(), in.text(), Flags.NONE)), in.text()));
                default -> throw new StoreException(StoreException.Kind.REFUSED, "the owner has an earlier release");
            }
            store.confirm(epoch);
            return out.done();
        } catch (StoreException e) {
            return refusal(e);
        }
    }

    static byte[] execute(MailStore store, CommandId id, Action<?> action) {
        try {
            return new ByteWriter()
                    .flag(true)
                    .blob(ApplyResult.result(store.execute(id, action, COMMIT_WITHIN)))
                    .done();
        } catch (StoreException e) {
            return refusal(e);
        }
    }

    private static <T> void page(Iterable<T> items, ByteWriter out, Consumer<T> write) {
        for (Iterator<T> each = items.iterator(); each.hasNext() && out.length() < PAGE_BYTES; ) {
            write.accept(each.next());
        }
    }

    private static void folders(MailStore store, String user, long afterId, ByteWriter out) {
        List<Mailbox> rest = store.mailboxes(user).stream()
                .filter(each -> each.id() > afterId)
                .sorted(Comparator.comparingLong(Mailbox::id))
                .toList();
        page(rest, out, each -> {
            MailboxStatus status = store.status(each.id());
            out.number(each.id()).text(each.name()).text(each.specialUse()).flag(each.subscribed());
            out.number(status.uidValidity()).number(status.uidNext()).number(status.highestModSeq());
            out.number(status.messages()).number(status.bytes());
        });
    }

    private static void messages(MailStore store, long mailbox, long afterUid, ByteWriter out) {
        MailboxView view = store.view(mailbox);
        int found = view.indexOf(afterUid);
        List<MessageRow> rows = List.of();
        for (int at = found < 0 ? -found - 1 : found + 1; rows.isEmpty() && at < view.size(); at += PAGE_ITEMS) {
            rows = store.messages(
                    mailbox, UidSet.range(view.uid(at), view.uid(Math.min(at + PAGE_ITEMS, view.size()) - 1)));
        }
        page(rows, out, row -> {
            ActionCodec.flags(out.number(row.uid()).number(row.modSeq()), row.flags());
            out.signed(row.internalDateSeconds())
                    .signed(row.zoneMinutes())
                    .number(row.size())
                    .number(row.bodyId());
        });
    }

    private static void bodies(MailStore store, ByteReader in, ByteWriter out) {
        while (!in.atEnd() && out.length() < PAGE_BYTES) {
            try (MailStore.Body body = store.bodies().open(in.number())) {
                long offset = in.number();
                byte[] bytes = new byte[Math.clamp(body.length() - offset, 0, PAGE_BYTES)];
                if (bytes.length > 0 && body.read(offset, bytes, 0, bytes.length) != bytes.length) {
                    throw new StoreException(StoreException.Kind.CORRUPT, "a message is truncated");
                }
                out.blob(bytes);
            }
        }
    }

    private static void memos(MailStore store, ByteReader in, ByteWriter out) {
        var sorted = store.memos().page(in.text(), in.text(), in.text(), PAGE_ITEMS);
        page(sorted, out, memo -> out.text(memo.getKey()).text(memo.getValue()));
    }
}
