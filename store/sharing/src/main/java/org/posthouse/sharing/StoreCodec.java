package org.posthouse.sharing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.posthouse.mailstore.Acl;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.KeptBody;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MailboxStatus;
import org.posthouse.mailstore.apply.ActionCodec;
import org.posthouse.mailstore.index.ByteReader;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.views.Changes;

/// The store's values as they travel between nodes. Ids travel as the owning store has them; a reader adds its `tag`.
final class StoreCodec {
    private StoreCodec() {}

    static <T> void list(ByteWriter out, Collection<T> items, BiConsumer<ByteWriter, T> writer) {
        out.number(items.size());
        items.forEach(item -> writer.accept(out, item));
    }

    static <T> List<T> list(ByteReader in, Function<ByteReader, T> reader) {
        int count = in.count();
        List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(reader.apply(in));
        }
        return items;
    }

    static <T> void optional(ByteWriter out, Optional<T> item, BiConsumer<ByteWriter, T> writer) {
        list(out, item.stream().toList(), writer);
    }

    static <T> Optional<T> optional(ByteReader in, Function<ByteReader, T> reader) {
        return list(in, reader).stream().findFirst();
    }

    static long[] ids(ByteReader in) {
        return list(in, ByteReader::number).stream().mapToLong(Long::longValue).toArray();
    }

    static void texts(ByteWriter out, Map<String, String> texts) {
        list(out, texts.entrySet(), (to, entry) -> to.text(entry.getKey()).text(entry.getValue()));
    }

    static void command(ByteWriter out, CommandId command) {
        out.fixed64(command.session().getMostSignificantBits())
                .fixed64(command.session().getLeastSignificantBits())
                .number(command.number())
                .number(command.forwarded());
    }

    static CommandId command(ByteReader in) {
        return new CommandId(new UUID(in.fixed64(), in.fixed64()), in.number(), in.number());
    }

    static void mailbox(ByteWriter out, Mailbox mailbox) {
        out.number(mailbox.id()).text(mailbox.user()).text(mailbox.name()).number(mailbox.uidValidity());
        out.text(mailbox.specialUse()).flag(mailbox.hasChildren()).flag(mailbox.subscribed());
        mailbox.acl().encode(out);
        out.number(mailbox.number());
    }

    static Mailbox mailbox(ByteReader in, long tag) {
        return new Mailbox(
                tag | in.number(),
                in.text(),
                in.text(),
                in.number(),
                in.text(),
                in.flag(),
                in.flag(),
                Acl.decode(in),
                in.number());
    }

    static Mailbox changed(Mailbox mailbox, long id, String name, Acl acl) {
        return new Mailbox(
                id,
                mailbox.user(),
                name,
                mailbox.uidValidity(),
                mailbox.specialUse(),
                mailbox.hasChildren(),
                mailbox.subscribed(),
                acl,
                mailbox.number());
    }

    static void status(ByteWriter out, MailboxStatus status) {
        out.number(status.messages())
                .number(status.unseen())
                .number(status.deleted())
                .number(status.bytes());
        out.number(status.uidNext()).number(status.firstRecent()).number(status.uidValidity());
        list(out.number(status.highestModSeq()), status.keywords(), ByteWriter::text);
    }

    static MailboxStatus status(ByteReader in) {
        return new MailboxStatus(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                list(in, ByteReader::text));
    }

    static void row(ByteWriter out, MessageRow row) {
        out.number(row.mailboxId()).number(row.uid());
        out.number(row.modSeq()).number(row.savedModSeq()).number(row.expungedModSeq());
        ActionCodec.flags(out, row.flags());
        out.signed(row.internalDateSeconds()).signed(row.zoneMinutes()).signed(row.savedSeconds());
        out.number(row.size()).number(row.bodyId());
    }

    static MessageRow row(ByteReader in, long tag) {
        return new MessageRow(
                tag | in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                ActionCodec.flags(in),
                in.signed(),
                (int) in.signed(),
                in.signed(),
                in.number(),
                tag | in.number());
    }

    static void changes(ByteWriter out, Changes changes) {
        list(out.number(changes.highestModSeq()).number(changes.uidNext()), changes.changed(), StoreCodec::row);
        list(out, changes.expunged(), (to, gone) -> to.number(gone.modSeq())
                .number(gone.uid())
                .number(gone.savedModSeq()));
    }

    static Changes changes(ByteReader in, long tag) {
        return new Changes(
                in.number(),
                in.number(),
                list(in, from -> row(from, tag)),
                list(in, from -> new Changes.Gone(from.number(), from.number(), from.number())));
    }

    static void kept(ByteWriter out, KeptBody body) {
        out.number(body.bodyId()).number(body.length()).fixed32(body.crc32c());
    }

    static KeptBody kept(ByteReader in, long tag) {
        return new KeptBody(tag | in.number(), in.number(), in.fixed32());
    }
}
