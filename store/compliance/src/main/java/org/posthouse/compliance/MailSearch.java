package org.posthouse.compliance;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.fulltext.AddressFinder;
import org.posthouse.fulltext.Needle;
import org.posthouse.fulltext.SoughtText;
import org.posthouse.fulltext.Where;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.mail.FieldText;
import org.posthouse.mail.Headers;
import org.posthouse.mail.UnicodeCasemap;
import org.posthouse.mail.WholeAddress;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.OpenMessage;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.service.AccountScan;
import org.posthouse.mailstore.service.AccountScan.Folder;
import org.posthouse.mailstore.service.AccountScan.Item;
import org.posthouse.mailstore.service.ObjectNumbers;

/// One page of an administrator's search. It opens only messages that it lists, or on which the indexes cannot decide.
public final class MailSearch extends PagedScan {
    private static final int FIELD_CHARS_MAX = 200;
    private static final int HIT_COST = 50;
    private static final int OPEN_COST = 10;

    /// Matches that a page picks for its list when it ends. A longer list takes short pages with every match.
    private static final int CHOSEN_MAX = 1000;

    private static final List<String> NOTED_FIELDS = List.of("From", "To", "Subject", "Message-ID");
    private static final Pattern ID = Pattern.compile("(\\d{1,18})-\\d+");

    private final OwnedServer server;
    private final MailQuery query;
    private final List<FieldTest> fields = new ArrayList<>();
    private final List<SoughtText> texts;
    private final List<WholeAddress> addresses; // those among the texts
    private final List<Hit> hits = new ArrayList<>();
    private final List<Hit> matched = new ArrayList<>(); // neither listed nor counted yet
    private int unreadable;
    private boolean listsAll;
    private boolean withDeleted;
    private boolean inHeld;
    private boolean inMoved;
    private String userName = "";

    private record FieldTest(List<String> names, Needle needle, SoughtText indexed, Optional<WholeAddress> address) {
        boolean isIn(Headers headers, String name) {
            return address.map(whole -> whole.inField(headers, name))
                    .orElseGet(() -> needle.inField(headers, name) > 0);
        }
    }

    /// `from` and `subject` are decoded, and a stranger's text.
    ///
    /// @param folderNumber which a move does not change
    /// @param held whether it was deleted, and a legal hold has preserved it
    /// @param deletion that keeps it for `undelete`; 0 if it is in its folder
    public record Hit(
            String user,
            String folder,
            long folderId,
            long folderNumber,
            Item item,
            boolean held,
            String from,
            String subject,
            String storedAs,
            long deletion) {

        public static final Comparator<Hit> OLDEST_FIRST = Comparator.<Hit>comparingLong(hit -> hit.item.dateSeconds())
                .thenComparing(Hit::user)
                .thenComparing(Hit::id);

        public String id() {
            return (folderNumber == 0 ? folderId : folderNumber) + "-" + item.uid();
        }

        private Hit with(String author, String topic) {
            return new Hit(user, folder, folderId, folderNumber, item, held, author, topic, storedAs, deletion);
        }
    }

    /// @param unreadable messages that were skipped because they are damaged on this node
    /// @param unlisted the matches that are only counted, by user
    public record Page(
            List<Hit> hits,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Amount> unlisted,
            int unreadable,
            ScanPosition next) {}

    public record Amount(long messages, long bytes) {

        public static Amount of(Hit hit) {
            return new Amount(1, hit.item.size());
        }

        public Amount plus(Amount more) {
            return new Amount(messages + more.messages, bytes + more.bytes);
        }
    }

    MailSearch(OwnedServer server, MailQuery query) {
        this.server = server;
        this.query = query;
        for (MailQuery.Field field : query.fields()) {
            Needle needle = new Needle(field.text());
            fields.add(new FieldTest(
                    field.names(),
                    needle,
                    new SoughtText(needle, server.index().get(), () -> {}),
                    WholeAddress.of(field.text())));
        }
        texts = query.texts().stream()
                .map(text -> new SoughtText(new Needle(text), server.index().get(), () -> {}))
                .toList();
        addresses = query.texts().stream()
                .flatMap(text -> WholeAddress.of(text).stream())
                .toList();
    }

    /// @param deleted whether to include what users can undelete
    /// @param listedMax how many of the newest matches to list; 0 for all
    Page page(UserSet users, boolean held, boolean deleted, int listedMax, ScanPosition from) {
        withDeleted = deleted && server.image().has(Capability.ERASE_DELETED);
        listsAll = listedMax == 0 || listedMax > CHOSEN_MAX;
        ScanPosition next = scan(server, users.users(server.image(), true), held, from);
        matched.sort(Hit.OLDEST_FIRST.reversed());
        Map<String, Amount> unlisted = new TreeMap<>();
        for (Hit hit : matched) {
            if (hits.size() < listedMax) {
                read(hit.item, message -> list(hit, message));
            } else {
                unlisted.merge(hit.user, Amount.of(hit), Amount::plus);
            }
        }
        return new Page(hits, unlisted, unreadable, next);
    }

    /// Refuses the ids of earlier releases for a user who has moved, since they do not say which store they are from.
    void checkIds(UserSet users) throws CallRefusedException {
        for (String id : query.ids()) {
            Matcher parts = ID.matcher(id);
            if (parts.matches()
                    && !ObjectNumbers.hasOrigin(Long.parseLong(parts.group(1)))
                    && users.users(server.image(), true).anyMatch(this::wasMoved)) {
                throw new CallRefusedException(
                        CallRefusedException.Reason.INVALID,
                        "the id " + id + " may be from before the user's move; run 'posthouse mail search' again");
            }
        }
    }

    private boolean wasMoved(User user) {
        return new AccountScan(server.store().source())
                .folders(user.storedAs()).stream().anyMatch(Folder::arrived);
    }

    /// How the ids of a folder's messages begin. Earlier releases listed the folder's id in this store.
    private Stream<String> idPrefixes(Folder folder) {
        return inMoved ? Stream.of(folder.number() + "-") : Stream.of(folder.number() + "-", folder.id() + "-");
    }

    /// The address, or the stored name of a removed user whose address was reused.
    private String nameOf(User user) {
        DirectoryImage directory = server.image().directory();
        User latest = Optional.ofNullable(directory.users().get(user.address()))
                .or(() -> directory.removed(user.address()).map(DirectoryImage.Removed::user))
                .orElse(user);
        return latest.storedAs().equals(user.storedAs()) ? user.address() : user.storedAs();
    }

    @Override
    boolean wantsDeleted() {
        return withDeleted;
    }

    @Override
    Predicate<Folder> enter(User user, boolean held, List<Folder> folders) {
        inHeld = held;
        inMoved = !query.ids().isEmpty() && wasMoved(user);
        userName = nameOf(user);
        List<String> tops = Stream.concat(
                        Stream.of(query.folder()),
                        folders.stream()
                                .filter(folder -> folder.specialUse().equalsIgnoreCase("\\" + query.folder()))
                                .map(Folder::name))
                .flatMap(name -> held ? Stream.of(name, HeldMail.FOLDER + "/" + name) : Stream.of(name))
                .map(name -> UnicodeCasemap.key(name + "/"))
                .toList();
        return folder -> (query.folder().isEmpty()
                        || tops.stream().anyMatch(UnicodeCasemap.key(folder.name() + "/")::startsWith))
                && (query.ids().isEmpty()
                        || query.ids().stream()
                                .anyMatch(id -> idPrefixes(folder).anyMatch(id::startsWith)));
    }

    @Override
    boolean visit(User user, Folder folder, Item item) {
        if (isCandidate(folder, item)) {
            read(item, message -> {
                if (!matches(message, item)) {
                    return;
                }
                var hit = new Hit(
                        userName,
                        folder.name(),
                        folder.id(),
                        folder.number(),
                        item,
                        inHeld,
                        "",
                        "",
                        user.storedAs(),
                        deletion());
                if (listsAll) {
                    list(hit, message);
                } else {
                    matched.add(hit);
                }
            });
        }
        return true;
    }

    private void list(Hit hit, OpenMessage message) throws IOException {
        spend(HIT_COST);
        hits.add(hit.with(field(message.headers(), "From"), field(message.headers(), "Subject")));
    }

    private interface MessageUse {
        void accept(OpenMessage message) throws IOException;
    }

    /// Opens the body only if the use needs it.
    private void read(Item item, MessageUse use) {
        LongFunction<OpenBody> opener = bodyId -> {
            spend(OPEN_COST);
            return server.store().bodies().open(bodyId);
        };
        try (OpenMessage message = new OpenMessage(opener, item.bodyId())) {
            use.accept(message);
        } catch (IOException _) {
            unreadable++;
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.CORRUPT && e.kind() != StoreException.Kind.GONE) {
                throw e;
            }
            unreadable++;
        }
    }

    private boolean isCandidate(Folder folder, Item item) {
        return item.dateSeconds() >= query.sinceSeconds()
                && item.dateSeconds() < query.beforeSeconds()
                && item.size() >= query.bytesMin()
                && (query.ids().isEmpty()
                        || idPrefixes(folder).anyMatch(prefix -> query.ids().contains(prefix + item.uid())))
                && fields.stream().allMatch(field -> field.indexed.mayBeIn(item.bodyId()))
                && texts.stream().allMatch(text -> text.mayBeIn(item.bodyId()));
    }

    private boolean matches(OpenMessage message, Item item) throws IOException {
        for (FieldTest field : fields) {
            Headers headers = message.headers();
            if (field.names.stream().noneMatch(name -> field.isIn(headers, name))) {
                return false;
            }
        }
        for (SoughtText text : texts) {
            if (text.knownInBody(item.bodyId()).orElse(false)) {
                continue;
            }
            spend(item.size() >> 11);
            if (message.compute(() -> text.relevance(Where.TEXT, item.bodyId(), () -> message)) == 0) {
                return false;
            }
        }
        for (WholeAddress address : addresses) {
            spend(item.size() >> 11);
            if (!message.compute(() -> AddressFinder.isIn(message, address))) {
                return false;
            }
        }
        return true;
    }

    /// Whether a message that is in no folder meets the conditions on its size and content.
    boolean matches(long bodyId) {
        boolean[] found = {fields.isEmpty() && texts.isEmpty() && query.bytesMin() == 0};
        if (!found[0]) {
            read(new Item(0, 0, 0, 0, bodyId), message -> {
                long size = message.body().length();
                found[0] = size >= query.bytesMin() && matches(message, new Item(0, 0, 0, size, bodyId));
            });
        }
        return found[0];
    }

    /// Whether some header fields alone meet them.
    boolean matches(byte[] header) {
        Headers headers = Headers.of(header);
        return query.bytesMin() == 0
                && fields.stream().allMatch(field -> field.names.stream().anyMatch(name -> field.isIn(headers, name)))
                && query.texts().stream()
                        .map(text -> new FieldTest(NOTED_FIELDS, new Needle(text), null, WholeAddress.of(text)))
                        .allMatch(test -> test.names.stream().anyMatch(name -> test.isIn(headers, name)));
    }

    static String field(Headers headers, String name) {
        int[] text = FieldText.readable(headers.first(name))
                .codePoints()
                .limit(FIELD_CHARS_MAX)
                .toArray();
        return new String(text, 0, text.length);
    }
}
