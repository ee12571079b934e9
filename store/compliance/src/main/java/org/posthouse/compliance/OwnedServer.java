package org.posthouse.compliance;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.feature.LocalNode;
import org.posthouse.fulltext.FullText;
import org.posthouse.mailstore.service.MailStore;

/// A virtual server that this node owns.
///
/// @param group the name of its storage group
/// @param index supplies its text index, if this node has one
record OwnedServer(LocalNode node, String group, MailStore store, Supplier<Optional<FullText>> index) {
    private static final Duration CLUSTER_WITHIN = Duration.ofSeconds(10);

    ClusterImage image() {
        return node.image();
    }

    ClusterImage newestImage() throws IOException {
        return node.newestImage(CLUSTER_WITHIN);
    }

    /// @return whether the update was accepted
    boolean submit(UpdateRegistry update) throws IOException {
        store.confirm(store.enter()); // A deposed owner must not act on its stale replica.
        return node.submit(update, CLUSTER_WITHIN).accepted();
    }

    InstantSource clock() {
        return node.clock().stamps();
    }

    /// Returns the Unix time for stamps.
    long seconds() {
        return node.clock().latest().getEpochSecond();
    }

    /// Returns the Unix time that has certainly come, for deleting.
    long earliestSeconds() {
        return node.clock().earliest().getEpochSecond();
    }

    /// Returns those of some present or removed users whose mail is here.
    Stream<User> users(UserSet among) {
        return among.users(image(), true).filter(user -> user.virtualServer().equals(group));
    }

    UserCollections collections(String storedAs) {
        return UserCollections.openStored(store, storedAs, clock());
    }
}
