package org.posthouse.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.fulltext.AddressFinder;
import org.posthouse.fulltext.Needle;
import org.posthouse.fulltext.SoughtText;
import org.posthouse.mail.WholeAddress;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.OpenMessage;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.service.AccountScan.Folder;
import org.posthouse.mailstore.service.AccountScan.Item;

/// One page of the messages that name any of a person's addresses: in folders, deleted, held or queued.
public final class AddressScan extends PagedScan {
    private static final int HIT_COST = 50;
    private static final int OPEN_COST = 10;
    private static final int QUEUED_AT_ONCE = 200;

    private final OwnedServer server;
    private final List<Sought> addresses;
    private final String own;
    private final List<Mention> found = new ArrayList<>();
    private int unreadable;
    private boolean inHeld;

    private record Sought(String text, WholeAddress whole, SoughtText indexed) {}

    public enum State {
        IN_FOLDER,
        DELETED,
        HELD,
        QUEUED
    }

    /// @param holders the stored name of its account; in the queue, the addresses that send or get it
    /// @param place its folder, or its id in the queue
    public record Mention(
            State state,
            List<String> holders,
            String place,
            long seconds,
            long bodyId,
            long size,
            String from,
            String subject) {}

    /// @param unreadable messages that were skipped because they are damaged on this node
    public record Page(List<Mention> found, int unreadable, ScanPosition next) {}

    /// @param own the stored name of the person's account, all of whose mail counts; `""` for none
    AddressScan(OwnedServer server, List<String> addresses, String own) {
        this.server = server;
        this.own = own;
        this.addresses = addresses.stream()
                .map(text -> new Sought(
                        text,
                        WholeAddress.of(text).orElseThrow(),
                        new SoughtText(new Needle(text), server.index().get(), () -> {})))
                .toList();
    }

    /// Also covers the public and shared folders.
    Page folders(UserSet users, ScanPosition from) {
        Stream<User> communal =
                Stream.of(Mailbox.PUBLIC, Mailbox.SHARED).map(name -> new User(name, "", server.group(), false, 0));
        ScanPosition next = scan(server, Stream.concat(users.users(server.image(), true), communal), true, from);
        return new Page(found, unreadable, next);
    }

    Page queue(ScanPosition from) {
        List<Queued> batch = server.store().deliveries().queued(from.uid(), QUEUED_AT_ONCE);
        for (Queued each : batch) {
            List<String> holders = Stream.concat(
                            each.onward().stream().flatMap(whom -> Stream.of(whom.address(), whom.user())),
                            Stream.of(Attributes.ACCOUNT, Attributes.FORWARDED_BY)
                                    .flatMap(name -> each.attributes().get(name).stream()))
                    .map(name -> name.substring(name.indexOf(':') + 1)) // as in `forward:ADDRESS`
                    .distinct()
                    .toList();
            boolean inEnvelope = Stream.concat(holders.stream(), Stream.of(each.sender()))
                    .anyMatch(address -> addresses.stream().anyMatch(one -> one.text.equalsIgnoreCase(address)));
            Item item = new Item(0, each.enteredMillis() / 1000, 0, each.length(), each.bodyId());
            consider(State.QUEUED, holders, each.deliveryId(), item, inEnvelope);
        }
        return new Page(
                found,
                unreadable,
                batch.isEmpty()
                        ? ScanPosition.END
                        : new ScanPosition("", 0, batch.getLast().number(), 0));
    }

    @Override
    boolean wantsDeleted() {
        return true;
    }

    @Override
    Predicate<Folder> enter(User user, boolean held, List<Folder> folders) {
        inHeld = held;
        return _ -> true;
    }

    @Override
    boolean visit(User user, Folder folder, Item item) {
        State state = inHeld ? State.HELD : deletion() != 0 ? State.DELETED : State.IN_FOLDER;
        consider(state, List.of(user.storedAs()), folder.name(), item, own.equals(user.storedAs()));
        return true;
    }

    private void consider(State state, List<String> holders, String place, Item item, boolean certain) {
        try (OpenMessage message = new OpenMessage(server.store().bodies()::open, item.bodyId())) {
            if (certain || names(message, item)) {
                spend(HIT_COST);
                found.add(new Mention(
                        state,
                        holders,
                        place,
                        item.dateSeconds(),
                        item.bodyId(),
                        item.size(),
                        MailSearch.field(message.headers(), "From"),
                        MailSearch.field(message.headers(), "Subject")));
            }
        } catch (IOException _) {
            unreadable++;
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.CORRUPT) {
                unreadable++;
            } else {
                e.rethrowUnless(StoreException.Kind.GONE);
            }
        }
    }

    private boolean names(OpenMessage message, Item item) throws IOException {
        for (Sought address : addresses) {
            if (address.indexed.mayBeIn(item.bodyId())) {
                spend(OPEN_COST + (item.size() >> 11));
                if (message.compute(() -> AddressFinder.isIn(message, address.whole))) {
                    return true;
                }
            }
        }
        return false;
    }
}
