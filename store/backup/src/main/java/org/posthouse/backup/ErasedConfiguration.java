package org.posthouse.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.accounts.UserMentions;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.RegistryUpdated;
import org.posthouse.cluster.change.Transition;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.Forward;
import org.posthouse.cluster.directory.MailingList;
import org.posthouse.cluster.tables.TableKinds;
import org.posthouse.cluster.tables.UserRecords;

/// Takes an erased user out of a saved image.
final class ErasedConfiguration {
    private ErasedConfiguration() {}

    /// Returns a saved image as if it had never had a user. The user's lists go to their domain's postmaster.
    static ClusterImage without(ClusterImage saved, DirectoryImage.User user) {
        String address = user.address();
        DirectoryImage was = saved.directory();
        List<Event> events = new ArrayList<>();
        if (was.removed().containsKey(user.storedAs())) {
            events.add(new Event.RemovedGone(user.storedAs()));
        } else {
            events.add(new Event.UserRemoved(address));
            events.addAll(UserMentions.removed(saved, address));
        }
        List<Write> writes = new ArrayList<>();
        TableKinds.in(saved.registry())
                .forEach(kind -> saved.registry().table(kind.name()).forEach((key, entry) -> {
                    if (UserRecords.owner(key).equals(user.storedAs())
                            || entry.value().equals(user.storedAs())) {
                        writes.add(Write.remove(kind.name(), key));
                    }
                }));
        events.add(new RegistryUpdated(writes, ""));
        ClusterImage image = saved;
        for (Event event : events) {
            image = Transition.after(image, event, saved.version(), 0);
        }
        return was.removed().containsKey(user.storedAs())
                ? image
                : image.directory(withoutTarget(image.directory(), address));
    }

    /// A removal is refused until nothing leads to the user, but a backup may be from before that.
    private static DirectoryImage withoutTarget(DirectoryImage rows, String address) {
        UnaryOperator<List<String>> others = targets ->
                targets.stream().filter(each -> !each.equals(address)).toList();
        SortedMap<String, DirectoryImage.Alias> aliases = new TreeMap<>(rows.aliases());
        aliases.replaceAll((name, alias) -> new DirectoryImage.Alias(name, others.apply(alias.targets())));
        aliases.values().removeIf(alias -> alias.targets().isEmpty());
        SortedMap<String, Forward> forwards = new TreeMap<>(rows.forwards());
        forwards.replaceAll((name, was) -> new Forward(name, others.apply(was.targets()), was.keepCopy(), was.setBy()));
        forwards.values().removeIf(forward -> forward.targets().isEmpty());
        SortedMap<String, MailingList> lists = new TreeMap<>(rows.lists());
        lists.replaceAll((name, list) -> new MailingList(
                name,
                list.owner().equals(address)
                        ? rows.postmaster(name.substring(name.lastIndexOf('@') + 1))
                                .orElse(address)
                        : list.owner(),
                list.posting(),
                others.apply(list.senders()),
                others.apply(list.members())));
        return rows.aliases(aliases).forwards(forwards).lists(lists);
    }
}
