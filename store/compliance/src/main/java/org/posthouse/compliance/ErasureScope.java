package org.posthouse.compliance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.feature.EraseStep;
import org.posthouse.mailstore.service.MailStore;

/// What an erasure covers in one virtual server, for one run of the features' steps.
final class ErasureScope implements EraseStep.Scope {
    private final OwnedServer server;
    private final ClusterImage image;
    private final Erasure.Heading heading;
    private final Erasure.Target target;
    private final MailSearch search;
    private Set<Long> placed; // null until it is needed

    ErasureScope(OwnedServer server, Erasure erasure) {
        this.server = server;
        this.image = server.image();
        this.heading = erasure.heading();
        this.target = erasure.target().orElseThrow();
        this.search = new MailSearch(server, target.query());
    }

    @Override
    public MailStore store() {
        return server.store();
    }

    @Override
    public Optional<String> person() {
        return Optional.of(target.account().isEmpty() ? heading.person() : target.account())
                .filter(name -> !name.isEmpty());
    }

    @Override
    public boolean covers(String name) {
        if (name.isEmpty() || isHeld(name)) {
            return false;
        }
        Optional<User> user = user(name);
        if (heading.person().isEmpty()) {
            Set<String> scopes = target.users().scopes();
            return user.map(target.users()::contains)
                    .orElseGet(() -> scopes.contains(UserSet.CLUSTER) || scopes.contains(Addresses.domain(name)));
        }
        return user.map(known -> known.storedAs().equals(target.account()))
                .orElseGet(() -> name.equals(target.account()) || name.equals(heading.person()));
    }

    @Override
    public boolean covers(String account, String recipient) {
        return covers(recipient) || (covers(account) && !isHeld(recipient));
    }

    private boolean isHeld(String name) {
        return user(name).filter(user -> LegalHolds.has(image, user.storedAs())).isPresent();
    }

    private Optional<User> user(String name) {
        DirectoryImage directory = image.directory();
        return UserSet.stored(image, name)
                .or(() -> Optional.ofNullable(directory.users().get(directory.currentAddress(name))))
                .or(() -> directory.removed(name).map(DirectoryImage.Removed::user));
    }

    @Override
    public boolean matches(long bodyId, long seconds) {
        if (!isInTime(seconds)) {
            return false;
        }
        if (!namesPlaces()) {
            return search.matches(bodyId);
        }
        if (placed == null) {
            placed = hits(target.users(), false).map(hit -> hit.item().bodyId()).collect(Collectors.toSet());
        }
        return placed.contains(bodyId);
    }

    @Override
    public boolean matches(String header, long seconds) {
        return isInTime(seconds) && !namesPlaces() && search.matches(header.getBytes(StandardCharsets.UTF_8));
    }

    private boolean isInTime(long seconds) {
        MailQuery query = target.query();
        return seconds <= heading.seconds() && seconds >= query.sinceSeconds() && seconds < query.beforeSeconds();
    }

    /// Such conditions are met elsewhere only by the very message that they find in a folder.
    private boolean namesPlaces() {
        return !target.query().folder().isEmpty() || !target.query().ids().isEmpty();
    }

    /// Returns the users of this virtual server whose legal hold preserves some of the matches.
    SortedSet<String> held() {
        List<User> held = target.users()
                .users(image, true)
                .filter(user -> user.virtualServer().equals(server.group()) && LegalHolds.has(image, user.storedAs()))
                .toList();
        Set<String> names = held.stream().map(User::storedAs).collect(Collectors.toSet());
        Stream<String> users = target.query().ids().isEmpty() // A preserved message has another id.
                ? hits(new UserSet(names, Set.of()), true)
                        .filter(MailSearch.Hit::held)
                        .map(MailSearch.Hit::user)
                : held.stream().map(User::address);
        return users.collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<MailSearch.Hit> hits(UserSet users, boolean held) {
        List<MailSearch.Hit> hits = new ArrayList<>();
        for (ScanPosition at = ScanPosition.START; !at.equals(ScanPosition.END); ) {
            MailSearch.Page page = new MailSearch(server, target.query()).page(users, held, true, 0, at);
            hits.addAll(page.hits());
            at = page.next();
        }
        return hits.stream();
    }
}
