package org.posthouse.sharing;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Usage;
import org.posthouse.mailstore.apply.ApplyResult;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.index.ReadMarks;

/// The calls that make up a remote store, each with what the owner does for it. Their names and formats are a protocol
/// between releases. [RemoteStore] and its parts are the other end.
enum StoreCall {
    PING((_, _, _) -> {}),
    MAILBOXES((store, in, out) -> StoreCodec.list(out, store.mailboxes(in.text()), StoreCodec::mailbox)),
    MAILBOX_BY_NAME(
            (store, in, out) -> StoreCodec.optional(out, store.mailbox(in.text(), in.text()), StoreCodec::mailbox)),
    MAILBOX((store, in, out) -> StoreCodec.optional(out, store.mailbox(in.number()), StoreCodec::mailbox)),
    STATUS((store, in, out) -> StoreCodec.status(out, store.status(in.number()))),
    DELETED_BYTES((store, in, out) -> out.number(store.deletedBytes(in.number()))),
    VIEW((store, in, out) -> RemoteView.encode(out, store.view(in.number()))),
    CHANGES((store, in, out) -> StoreCodec.changes(out, store.changes(in.number(), in.number()))),
    EXPUNGED((store, in, out) -> out.uids(store.expunged(in.number(), in.number()))),
    MESSAGE((store, in, out) -> StoreCodec.optional(out, store.message(in.number(), in.number()), StoreCodec::row)),
    MESSAGES((store, in, out) -> StoreCodec.list(out, store.messages(in.number(), in.uids()), StoreCodec::row)),
    RECORDED((store, in, out) -> StoreCodec.optional(
            out, store.recorded(StoreCodec.command(in)).map(ApplyResult::result), ByteWriter::blob)),
    ANNOTATIONS((store, in, out) -> StoreCodec.list(
            out, store.metadata().annotations(in.number(), in.text()), (to, each) -> to.text(each.entry())
                    .text(each.value()))),
    MARKS(StoreCall::marks),
    TAKES_KEYWORDS((store, in, out) -> out.flag(store.metadata().takesKeywords(in.number()))),
    USAGE(StoreCall::usage),
    URL_KEY((store, in, out) ->
            StoreCodec.optional(out, store.users().urlKey(in.number(), in.text()), ByteWriter::blob)),
    MEMO((store, in, out) -> StoreCodec.optional(out, store.memos().get(in.text(), in.text()), ByteWriter::text)),
    BODY_HEADS(RemoteBodies::serveHeads),
    BODY_PART(RemoteBodies::servePart),
    BODIES_KEPT((store, in, out) ->
            StoreCodec.list(out, store.bodies().kept(in.number(), in.number(), in.smallNumber()), StoreCodec::kept)),
    BODY_ID((store, in, out) -> out.number(store.numbers().bodyId(0, in.number()))),
    BODY_NUMBERS((store, in, out) ->
            LongStream.of(StoreCodec.ids(in)).map(store.numbers()::ofBody).forEach(out::number)),
    SUMMARIES(StoreCall::summaries),
    KEEP_SUMMARIES(StoreCall::keepSummaries);

    @SuppressWarnings("ImmutableEnumChecker")
    // Justification: the handlers have no state.
    private final ClusterStores.Handler handler;

    StoreCall(ClusterStores.Handler handler) {
        this.handler = handler;
    }

    ClusterStores.Handler handler() {
        return handler;
    }

    /// Left out if the caller has them already.
    private static void marks(MailStore store, ByteReader in, ByteWriter out) {
        ReadMarks marks = store.metadata().marks(in.number(), in.text());
        boolean known = marks.highestModSeq() == in.number();
        StoreCodec.optional(out, Optional.of(marks).filter(_ -> !known), (to, each) -> each.encode(to));
    }

    private static void usage(MailStore store, ByteReader in, ByteWriter out) {
        Usage usage = store.users().usage(in.text());
        out.number(usage.messages()).number(usage.bytes());
    }

    private static void summaries(MailStore store, ByteReader in, ByteWriter out) {
        for (byte[] summary : store.summaries().get(StoreCodec.ids(in))) {
            StoreCodec.optional(out, Optional.ofNullable(summary), ByteWriter::blob);
        }
    }

    private static void keepSummaries(MailStore store, ByteReader in, ByteWriter out) {
        SortedMap<Long, byte[]> made = new TreeMap<>();
        for (int left = in.count(); left > 0; left--) {
            made.put(in.number(), in.blob());
        }
        store.summaries().keep(made);
    }
}
