package org.posthouse.delivery;

import java.util.List;
import java.util.stream.Stream;
import org.posthouse.directory.FolderAddress;
import org.posthouse.folders.PublicFolders;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.MailStore;

/// Recipients whose mail has left a virtual server since RCPT, or is leaving it. They get the message through the
/// queue, which looks them up at each attempt. Their delivery records move too, so a retry still stores one copy.
final class MovedRecipients {
    private MovedRecipients() {}

    static boolean hasLeft(MailStore store, String user) {
        return FolderAddress.of(user)
                .map(address -> store.users().publicFoldersMoved()
                        && new PublicFolders(store).byAddress(address).isEmpty())
                .orElseGet(() -> store.numbers().hasLeft(user));
    }

    /// The same head if nobody has left.
    static DeliveryHead queued(MailStore store, DeliveryHead head) {
        List<String> left =
                head.users().stream().filter(user -> hasLeft(store, user)).toList();
        if (left.isEmpty()) {
            return head;
        }
        Stream<Action.Onward> onward = left.stream()
                .map(user -> new Action.Onward(FolderAddress.of(user).orElse(user), user));
        return new DeliveryHead(
                head.deliveryId(),
                head.virtualServer(),
                head.sender(),
                head.users().stream().filter(user -> !left.contains(user)).toList(),
                head.stamp(),
                head.length(),
                Stream.concat(onward, head.onward().stream()).toList(),
                head.attributes());
    }
}
