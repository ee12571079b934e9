package org.posthouse.scheduling.share;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.calendars.CollectionChange;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.CollectionSettings;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.jobs.Parallel;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.scheduling.CalendarScheduler;
import org.posthouse.scheduling.People;
import org.posthouse.scheduling.ServerCalls;

/// The calendars of others in a reader's home.
public final class SharedCalendars {
    /// By [SharedName#owner]: who shares something with this user, and what that was when they last answered.
    public static final RecordKind<Offer> SHARERS =
            RecordKind.ofUser("dav/sharer/", RecordCodec.json(Offer.class), RecordLifetime.PERMANENT);

    /// By [SharedName#text]: the name and colour that the reader has chosen.
    public static final RecordKind<Personal> PERSONAL = RecordKind.<Personal>ofUser(
                    "dav/personal/", RecordCodec.json(Personal.class), RecordLifetime.PERMANENT)
            .limit(UserCollections.SETTINGS_CHARS_MAX);

    private static final ServerCalls.Topic<Pair, Offer> DESCRIBE =
            new ServerCalls.Topic<>("shared", Pair.class, Offer.class);
    private static final ServerCalls.Topic<Pair, Boolean> ANNOUNCE =
            new ServerCalls.Topic<>("shares-changed", Pair.class, Boolean.class);
    private static final int OWNERS_AT_ONCE = 8;

    private final CalendarScheduler scheduler;

    /// Stored names.
    private record Pair(String owner, String reader) {}

    private record Offer(String owner, List<Offered> calendars) {
        Offer withoutTags() {
            return new Offer(
                    owner,
                    calendars.stream()
                            .map(each -> new Offered(each.name, each.settings, each.access, ""))
                            .toList());
        }
    }

    /// @param tag `""` if the owner's server does not answer now
    public record Offered(String name, CollectionSettings settings, CalendarAccess access, String tag) {}

    public record Shared(User owner, Offered calendar) {}

    /// @param hidden whether the reader has removed it from their home
    public record Personal(SortedMap<String, String> properties, boolean hidden) {}

    public SharedCalendars(CalendarScheduler scheduler) {
        this.scheduler = scheduler;
        scheduler.calls().register(DESCRIBE, this::describe);
        scheduler.calls().register(ANNOUNCE, this::noteSharer);
    }

    private Offer describe(ServerCalls.Server server, Pair pair) {
        People people = scheduler.people();
        User owner = people.storedAs(pair.owner).orElseThrow(StoreException::moving);
        UserCollections collections = server.open(owner, scheduler.clock());
        List<Offered> offered = new ArrayList<>();
        people.storedAs(pair.reader)
                .ifPresent(reader -> collections.all(CollectionId.Type.CALENDAR).forEach(calendar -> Grants.access(
                                people, collections, owner, calendar.id().name(), reader)
                        .ifPresent(access -> offered.add(
                                new Offered(calendar.id().name(), calendar.settings(), access, calendar.tag())))));
        return new Offer(pair.owner, offered);
    }

    /// Has a reader's server note what an owner shares now.
    public void announce(User owner, User reader) {
        boolean _ =
                scheduler.calls().ask(reader.virtualServer(), ANNOUNCE, new Pair(owner.storedAs(), reader.storedAs()));
    }

    /// What the reader had removed comes back, since the owner may have shared it again.
    private boolean noteSharer(ServerCalls.Server server, Pair pair) {
        People people = scheduler.people();
        User owner = people.storedAs(pair.owner).orElseThrow(StoreException::moving);
        UserCollections own =
                server.open(people.storedAs(pair.reader).orElseThrow(StoreException::moving), scheduler.clock());
        Offer offer = scheduler.calls().ask(owner.virtualServer(), DESCRIBE, pair);
        String key = SharedName.keyOf(owner);
        Map<String, String> writes = new HashMap<>(
                offer.calendars.isEmpty() ? SHARERS.removing(key) : SHARERS.putting(key, offer.withoutTags()));
        String prefix = new SharedName(key, "").text();
        own.records(PERSONAL)
                .entries(prefix, prefix)
                .forEach(row -> writes.putAll(
                        offer.calendars.isEmpty()
                                ? PERSONAL.removing(row.getKey())
                                : PERSONAL.putting(row.getKey(), new Personal(row.getValue().properties, false))));
        own.records(SHARERS).write(writes);
        return true;
    }

    /// Whose calendar a name stands for, if they share anything with the reader.
    public Optional<User> owner(UserCollections own, User reader, SharedName name) {
        People people = scheduler.people();
        return own.records(SHARERS)
                .get(name.owner())
                .flatMap(offer -> people.storedAs(offer.owner))
                .or(() -> people.teams(reader).stream()
                        .filter(team -> SharedName.keyOf(team).equals(name.owner()))
                        .findFirst());
    }

    /// A silent server's calendars are listed as they last were, or clients would delete their copies.
    public List<Shared> list(UserCollections own, User reader) {
        People people = scheduler.people();
        Map<User, Offer> known = new LinkedHashMap<>();
        people.teams(reader).forEach(team -> known.put(team, new Offer(team.storedAs(), List.of())));
        own.records(SHARERS).all().forEach(offer -> people.storedAs(offer.owner)
                .ifPresent(owner -> known.put(owner, offer)));
        Map<String, String> changed = new HashMap<>();
        List<Shared> all = new ArrayList<>();
        Map<User, Offer> answered = new ConcurrentHashMap<>();
        Parallel.forEach(
                scheduler.background(), known.keySet().stream(), OWNERS_AT_ONCE, owner -> current(owner, reader)
                        .ifPresent(offer -> answered.put(owner, offer)));
        known.forEach((owner, before) -> {
            Offer offer = answered.getOrDefault(owner, before);
            if (!offer.withoutTags().equals(before)) {
                changed.putAll(SHARERS.putting(SharedName.keyOf(owner), offer.withoutTags()));
            }
            offer.calendars.forEach(calendar -> all.add(new Shared(owner, calendar)));
        });
        own.records(SHARERS).write(changed);
        return all;
    }

    private Optional<Offer> current(User owner, User reader) {
        try {
            return scheduler.calls().transport().briefly(() -> scheduler
                    .calls()
                    .ask(owner.virtualServer(), DESCRIBE, new Pair(owner.storedAs(), reader.storedAs())));
        } catch (StoreException _) {
            return Optional.empty(); // Thrown on, it would interrupt the other threads.
        }
    }

    public static Personal personal(UserCollections own, SharedName name) {
        return own.records(PERSONAL).get(name.text()).orElse(new Personal(Collections.emptySortedMap(), false));
    }

    public static void personalise(CollectionChange change, SharedName name, Personal personal) {
        change.write(PERSONAL.putting(name.text(), personal));
    }
}
