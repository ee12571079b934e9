package org.posthouse.activesync.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.posthouse.account.Journal;
import org.posthouse.account.NumberedActions;
import org.posthouse.account.mime.MimeMessage;
import org.posthouse.account.values.JmapJson;
import org.posthouse.activesync.PhoneCall;
import org.posthouse.activesync.protocol.BodyOptions;
import org.posthouse.activesync.protocol.StatusException;
import org.posthouse.activesync.sync.SyncPoint;
import org.posthouse.activesync.wbxml.Element;
import org.posthouse.activesync.wbxml.WbxmlWriter;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Hashing;
import org.posthouse.mail.Headers;
import org.posthouse.mail.NewField;
import org.posthouse.mail.Octets;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.index.MessageRow;

/// Carries out a phone's `Add` or `Change` of a draft, and sends it if the phone says so.
///
/// @param written takes the UIDs of the new messages, with the flags that the phone is sure to show for them
record Drafts(PhoneCall call, Mailbox mailbox, Map<Long, Optional<Flags>> written) {
    private static final Map<String, String> ADDRESS_FIELDS =
            new TreeMap<>(Map.of("Email:To", "To", "Email:Cc", "Cc", "Email2:Bcc", "Bcc", "Email:ReplyTo", "Reply-To"));
    private static final String BODY = "AirSyncBase:Body";
    private static final String FILES = "AirSyncBase:Attachments";
    private static final Set<String> OTHER_CONTENT = Set.of("Email:Subject", "Email:Importance", BODY, FILES);

    /// @param shown the UID in the draft's id; 0 for a new draft
    /// @param replaced the UID of its present version; 0 if it has none
    private record Edit(long shown, long replaced) {}

    /// Whether a command is about more than flags.
    static boolean concerns(Element command) {
        return command.is("Add") || sends(command) || editsContent(command);
    }

    /// The specification has `Send` behind the data, and its schema has it among them.
    private static boolean sends(Element command) {
        return command.has("Email2:Send")
                || command.child("ApplicationData")
                        .filter(data -> data.has("Email2:Send"))
                        .isPresent();
    }

    private static boolean editsContent(Element command) {
        return command.child("ApplicationData").stream()
                .flatMap(data -> data.children().stream())
                .map(each -> each.tag().toString())
                .anyMatch(name -> ADDRESS_FIELDS.containsKey(name) || OTHER_CONTENT.contains(name));
    }

    Optional<Element> write(SyncPoint point, Element command) throws IOException {
        String folderId = MailFolders.id(call, mailbox);
        boolean adds = command.is("Add");
        String name = command.required(adds ? "ClientId" : "ServerId").text();
        if (name.length() > 64 || !(adds || name.matches(folderId + ":\\d{1,10}"))) {
            throw new StatusException(SyncPoint.BAD_ITEM, "not a draft's id");
        }
        long shown = adds
                ? OwnDrafts.of(call, folderId).added(point.key(), name).orElse(0L)
                : Long.parseLong(name.substring(folderId.length() + 1));
        if (sender(folderId, shown).wasSent()) {
            command.settle();
        } else if (adds) {
            shown = store(point, command, shown, Optional.empty(), Optional.of(name));
        } else {
            change(point, command, name, shown);
        }
        String id = folderId + ":" + shown;
        Element response = Element.of(command.tag().toString());
        if (adds) {
            response.add("ClientId", name);
        }
        response.add("ServerId", id);
        Optional<MailItem> draft = MailItem.find(call, id);
        if (sends(command)) {
            try {
                send(sender(folderId, shown), draft);
                return Optional.of(response.add("Status", 1)).filter(_ -> adds);
            } catch (StatusException e) {
                return Optional.of(response.add("Status", e.status())); // The draft stays.
            }
        }
        response.add("Status", 1);
        if (draft.isPresent()) {
            describe(response, command, id, draft.get());
        }
        return Optional.of(response); // Gmail repeats a Change for ever if it gets none.
    }

    /// A draft that has gone, or is marked as deleted, may have been saved anew or sent by another client. It is not
    /// sent, and an edit of some fields cannot bring back the others. So the phone's words become another draft.
    private void change(SyncPoint point, Element command, String id, long shown) throws IOException {
        Optional<MailItem> present = MailItem.find(call, id);
        boolean lost = sends(command)
                ? present.filter(item -> !item.row().flags().has(Flags.DELETED)).isEmpty()
                : present.isEmpty() && mime(command.required("ApplicationData")).isEmpty();
        if (lost) {
            if (editsContent(command)) {
                long copy = OwnDrafts.of(call, MailFolders.id(call, mailbox))
                        .added(point.key(), id)
                        .orElse(0L);
                var _ = store(point, command, copy, present, Optional.of(id));
            }
            throw removed();
        }
        if (!sends(command)
                && present.isPresent()
                && isEcho(point, command.required("ApplicationData"), present.get())) {
            Flags had = present.get().row().flags();
            Flags wanted = MailWriter.flags(command.required("ApplicationData"), had);
            present.get().setFlags(call, had.has(Flags.SEEN) ? wanted.plus(Flags.of(Flags.SEEN)) : wanted);
        } else if (editsContent(command) && store(point, command, shown, present, Optional.empty()) != shown) {
            throw removed(); // The draft was undeleted since an earlier attempt put the edit into another.
        }
    }

    private static StatusException removed() {
        return new StatusException(SyncPoint.NOT_FOUND, "another client has removed the draft");
    }

    /// Gmail sends each draft back as it got it, and always as unread. A new version would pull the draft away from the
    /// client that is writing it.
    private boolean isEcho(SyncPoint point, Element data, MailItem present) throws IOException {
        if (present.row().uid()
                        >= MailPosition.parse(point.position()).orElseThrow().uidNext()
                || mime(data).isPresent()
                || data.child(FILES)
                        .filter(files -> !files.children().isEmpty())
                        .isPresent()) {
            return false;
        }
        try (MailContent content = MailContent.of(present.open(call))) {
            Headers headers = content.headers();
            Optional<Element> body = body(data);
            if (body.isPresent()) {
                String stored =
                        content.text(isHtml(body.get()), Integer.MAX_VALUE).value();
                if (!lines(stored).equals(lines(body.get().required("Data").text()))) {
                    return false;
                }
            }
            return ADDRESS_FIELDS.entrySet().stream()
                            .allMatch(field -> data.child(field.getKey()).stream()
                                    .allMatch(given ->
                                            people(given).equals(MailWriter.people(headers, field.getValue()))))
                    && data.text("Email:Subject").stream().allMatch(MailWriter.subject(headers)::equals)
                    && importance(data).stream().allMatch(level -> level == MailWriter.importance(headers));
        }
    }

    private static List<String> lines(String text) {
        return text.strip().lines().toList();
    }

    private MailSender sender(String folderId, long shown) {
        return new MailSender(call, "draft " + folderId + ":" + shown);
    }

    private void send(MailSender sender, Optional<MailItem> draft) throws IOException {
        sender.send(
                () -> {
                    MessageRow row = draft.orElseThrow(() -> new StatusException(SyncPoint.NOT_FOUND, "no such draft"))
                            .row();
                    try (OpenBody body = call.store().bodies().open(row.bodyId())) {
                        return body.stream(0, body.length()).readNBytes(MailContent.hold(body.length()));
                    }
                },
                MailSender.Copy.OF_DRAFT);
        draft.ifPresent(item -> call.execute(new Action.Remove(mailbox.id(), item.uids())));
    }

    /// Stores a new version.
    ///
    /// @param base has what the phone does not name
    /// @param newName by which a repeat finds it, if it is a new draft
    /// @return the UID in its id; for a repeat, in that of the draft that the first attempt wrote
    private long store(SyncPoint point, Element command, long shown, Optional<MailItem> base, Optional<String> newName)
            throws IOException {
        String folderId = MailFolders.id(call, mailbox);
        Element data = command.required("ApplicationData");
        Optional<MailItem> present = MailItem.find(call, folderId + ":" + shown);
        PhoneMessage message = PhoneMessage.of(call, edited(data, base), _ -> true);
        Flags flags = MailWriter.flags(
                data,
                present.map(item -> item.row().flags().minus(Flags.of(Flags.DELETED)))
                        .orElse(Flags.of(Flags.DRAFT | Flags.SEEN)));
        String repeat = "draft " + point.key()
                + HexFormat.of().formatHex(Hashing.sha256().digest(WbxmlWriter.bytes(command)));
        Journal.Decision<Edit> decision = () -> {
            long more = message.size() - present.map(item -> item.row().size()).orElse(0L);
            if (!(sends(command) ? call.hasRoomToSend(more) : call.hasRoomFor(more))) {
                throw new StatusException(SyncPoint.NO_SPACE, "the mailbox is full");
            }
            return new Edit(shown, present.map(item -> item.row().uid()).orElse(0L));
        };
        ObjectNode answer = call.onceOrAnew(repeat, Edit.class, decision, (edit, steps) -> {
            long uid = replace(steps, edit.replaced, message, flags).uids().first(0);
            long inId = edit.shown == 0 ? uid : edit.shown;
            OwnDrafts drafts =
                    OwnDrafts.of(call, folderId).with(inId, uid, call.store().view(mailbox.id()));
            steps.memos()
                    .putAll(newName.map(name -> drafts.adding(point.key(), name, inId))
                            .orElse(drafts)
                            .writes(call, folderId));
            return JmapJson.object().put("shown", inId).put("uid", uid);
        });
        MailPosition position = MailPosition.parse(point.position()).orElseThrow();
        boolean heard = present.map(item -> position.knows(item.row())).orElse(shown == 0);
        long stored = answer.path("shown").asLong();
        if (command.is("Add") || (newName.isEmpty() && stored == shown)) {
            written.put(answer.path("uid").asLong(), Optional.of(flags).filter(_ -> heard));
        }
        return stored;
    }

    /// Only adds the message if there is none to replace, or another client has just removed that.
    private Action.Appended replace(NumberedActions steps, long uid, PhoneMessage message, Flags flags)
            throws IOException {
        if (uid != 0) {
            try {
                return steps.execute(
                        call.store(),
                        () -> new Action.Replace(mailbox.id(), uid, message.append(call, mailbox, flags)));
            } catch (StoreException e) {
                e.rethrowUnless(StoreException.Kind.GONE);
            }
        }
        return steps.execute(call.store(), () -> message.append(call, mailbox, flags));
    }

    /// Changes what the phone names, in the present version or in the MIME that the phone sends.
    private byte[] edited(Element data, Optional<MailItem> present) throws IOException {
        Optional<byte[]> mime = mime(data);
        if (mime.isPresent() && !data.has(FILES)) {
            return mime.get();
        }
        try (MailContent content = MailContent.of(
                mime.isEmpty() && present.isPresent()
                        ? present.get().open(call)
                        : MimeMessage.of(MimeMessage.body(mime.orElse(new byte[0]))))) {
            Composition draft = Composition.of(content);
            draft.set(NewField.date("Date", call.now().atOffset(ZoneOffset.UTC)));
            if (content.headers().first("From") == null) {
                draft.set(PhoneMessage.ownFrom(call));
            }
            setFields(draft, data);
            body(data).filter(_ -> mime.isEmpty()).ifPresent(given -> setBody(draft, given));
            data.child(FILES).ifPresent(files -> setFiles(draft, files));
            return draft.bytes(call.id());
        } catch (IllegalArgumentException e) {
            throw new StatusException(SyncPoint.BAD_ITEM, e.getMessage());
        }
    }

    private static Optional<Element> body(Element data) {
        return data.child(BODY).filter(given -> given.has("Data"));
    }

    private static Optional<byte[]> mime(Element data) {
        return body(data)
                .filter(given -> given.required("Type").number() == BodyOptions.MIME)
                .map(given -> given.required("Data").bytes());
    }

    private static boolean isHtml(Element body) {
        return body.required("Type").number() == BodyOptions.HTML;
    }

    private static Optional<Long> importance(Element data) {
        return data.child("Email:Importance").flatMap(given -> given.ifValid(Element::number));
    }

    private static List<NewField.Person> people(Element given) {
        byte[] bytes = given.text().getBytes(UTF_8);
        return MailWriter.people(withCommas(Octets.of(bytes, 0, bytes.length)));
    }

    private static void setFields(Composition draft, Element data) {
        ADDRESS_FIELDS.forEach((element, field) -> data.child(element).ifPresent(given -> {
            List<NewField.Person> people = people(given);
            if (people.isEmpty()) {
                draft.remove(field);
            } else {
                draft.set(PhoneMessage.field(field, people));
            }
        }));
        data.text("Email:Subject").ifPresent(subject -> draft.set(NewField.text("Subject", subject)));
        importance(data).ifPresent(level -> {
            draft.remove("X-Priority");
            if (level == 1) {
                draft.remove("Importance");
            } else {
                draft.set(NewField.text("Importance", level == 0 ? "low" : "high"));
            }
        });
    }

    /// Phones may separate addresses by semicolons.
    private static String withCommas(String addresses) {
        char[] chars = addresses.toCharArray();
        boolean quoted = false;
        for (int at = 0; at < chars.length; at += chars[at] == '\\' ? 2 : 1) {
            quoted ^= chars[at] == '"';
            chars[at] = chars[at] == ';' && !quoted ? ',' : chars[at];
        }
        return new String(chars);
    }

    static void setBody(Composition message, Element body) {
        message.body(body.text("Data").orElse(""), isHtml(body));
    }

    private static void setFiles(Composition draft, Element files) {
        for (Element file : files.all("Delete")) {
            String reference = file.required("FileReference").text();
            draft.detach(reference.substring(reference.lastIndexOf(':') + 1));
        }
        for (Element file : files.all("Add")) {
            byte[] content = file.required("Content").bytes();
            boolean isMessage = file.text("Method").equals(Optional.of("5"));
            String type =
                    isMessage ? "message/rfc822" : file.text("ContentType").orElse("");
            draft.attach(
                    "added " + file.required("ClientId").text(),
                    new Composition.File(
                            file.required("DisplayName").text(),
                            type.split(";", 2)[0].strip(),
                            Map.of(),
                            file.text("ContentId").orElse(""),
                            file.flag("IsInline", false),
                            out -> out.write(content)));
        }
    }

    /// Tells the phone a draft's conversation, and the references of the files that it has added.
    private void describe(Element response, Element command, String id, MailItem draft) throws IOException {
        Element data = Element.of("AirSync:ApplicationData");
        Element files = Element.of(FILES);
        try (MailContent content = MailContent.of(draft.open(call))) {
            List<MailContent.File> stored = new ArrayList<>(content.files());
            List<Element> added = command.child("ApplicationData")
                    .flatMap(given -> given.child(FILES))
                    .map(given -> given.all("Add"))
                    .orElse(List.of());
            for (Element file : added.reversed()) {
                stored.reversed().stream()
                        .filter(each ->
                                each.name().equals(file.required("DisplayName").text()))
                        .findFirst()
                        .ifPresent(found -> {
                            stored.remove(found);
                            files.open("Attachment")
                                    .add(file.required("ClientId"))
                                    .add("FileReference", id + ":" + found.reference());
                        });
            }
            data.addAll(MailWriter.conversation(call, draft, content.headers()));
        }
        if (!files.children().isEmpty()) {
            data.add(files);
        }
        response.add(data);
    }
}
