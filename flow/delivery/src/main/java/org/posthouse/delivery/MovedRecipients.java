package org.posthouse.delivery;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.posthouse.directory.FolderAddress;
import org.posthouse.folders.PublicFolders;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.MailStore;

/// Recipients whose mail has left a virtual server since RCPT, or is leaving it. They get the message through the
/// queue, which looks them up at each attempt. Their delivery records move too, so a retry still stores one copy.
///
/// They are rerouted only at the commit. Every step before it thus sees the same recipients in each attempt, and finds
/// its recorded decision and its ids again.
public record MovedRecipients(Set<String> users) {
    public static final MovedRecipients NONE = new MovedRecipients(Set.of());

    public static MovedRecipients of(MailStore store, DeliveryHead head) {
        return new MovedRecipients(
                head.users().stream().filter(user -> hasLeft(store, user)).collect(Collectors.toSet()));
    }

    static boolean hasLeft(MailStore store, String user) {
        return FolderAddress.of(user)
                .map(address ->
                        (store.users().publicFoldersMoved() || store.numbers().isListedElsewhere(address))
                                && new PublicFolders(store).byAddress(address).isEmpty())
                .orElseGet(() -> store.numbers().hasLeft(user));
    }

    public boolean anyIn(DeliveryHead head) {
        return head.users().stream().anyMatch(users::contains);
    }

    /// The head with those who have left as its first onward recipients.
    public DeliveryHead queued(DeliveryHead head) {
        if (!anyIn(head)) {
            return head;
        }
        Stream<Action.Onward> onward = head.users().stream()
                .filter(users::contains)
                .map(user -> new Action.Onward(FolderAddress.of(user).orElse(user), user));
        return new DeliveryHead(
                head.deliveryId(),
                head.virtualServer(),
                head.sender(),
                head.users().stream().filter(user -> !users.contains(user)).toList(),
                head.stamp(),
                head.length(),
                Stream.concat(onward, head.onward().stream()).toList(),
                head.attributes());
    }

    /// The likeness with its keys in the order of [#queued(DeliveryHead)].
    public Action.Likeness queued(DeliveryHead head, Action.Likeness likeness) {
        if (!anyIn(head)) {
            return likeness;
        }
        List<String> here = head.users();
        return new Action.Likeness(
                IntStream.range(0, likeness.keys().size())
                        .boxed()
                        .sorted(Comparator.comparing(i -> i >= here.size() || users.contains(here.get(i))))
                        .map(likeness.keys()::get)
                        .toList(),
                likeness.apart(),
                likeness.keptMillis());
    }
}
