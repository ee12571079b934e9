package org.posthouse.activesync.devices;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.posthouse.activesync.DeviceState;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.apply.WayNotes;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.wire.Actor;

/// One user's devices. Each has one record, by its id: an open one if it may sync, else a shut one.
///
/// No restore undoes a block or a wipe: it brings shut records back, and never open ones. Once a shut record has been
/// removed here it brings none back, or a phone that was found again would be wiped.
public record Devices(MailStore store, String user) {
    private static final RecordKind<Device> OPEN = RecordKind.ofUser(
            "activesync/device/",
            RecordCodec.json(Device.class),
            RecordLifetime.TRANSIENT,
            new RecordRole.Way<>("device", device -> device.title() + " (" + device.id() + ")", Devices::close));

    private static final RecordKind<String> LIFTED =
            RecordKind.ofUser("activesync/lifted", RecordCodec.TEXT, RecordLifetime.TRANSIENT, RecordRole.data());

    private static final RecordKind<Device> SHUT = RecordKind.ofUser(
            "activesync/shut/",
            RecordCodec.json(Device.class),
            RecordLifetime.PERMANENT,
            new RecordRole.Protection<>("blocked devices", LIFTED.storedKey("")));

    private static void close(MailStore store, String user, String id) {
        new Devices(store, user)
                .block(id, Actor.current().map(by -> by.administers(user)).orElse(true));
    }

    Optional<Device> find(String id) {
        // In this order, a block that falls between the two reads is seen.
        Optional<Device> open = OPEN.in(store, user).get(id);
        return SHUT.in(store, user).get(id).or(() -> open);
    }

    /// Returns them by id.
    List<Device> all() {
        SortedMap<String, Device> byId = new TreeMap<>();
        Stream.concat(open(), SHUT.in(store, user).all()).forEach(device -> byId.put(device.id(), device));
        return List.copyOf(byId.values());
    }

    Stream<Device> open() {
        return OPEN.in(store, user).all();
    }

    /// Adds a device unless it is known, with a note that gives the new way in its origin.
    void add(Device device) {
        SortedMap<String, String> note = new TreeMap<>();
        Actor.current()
                .ifPresent(actor -> note.putAll(WayNotes.of(
                        new WayNotes.Note(
                                device.firstMillis(),
                                actor,
                                WayNotes.Subject.RECORD,
                                OPEN.storedKey(device.id()),
                                0,
                                ""),
                        0,
                        "",
                        OPEN.putting(device.id(), device).get(OPEN.storedKey(device.id())))));
        write(device.id(), known -> known.isPresent() ? Map.of() : joined(note, OPEN.putting(device.id(), device)));
        WayNotes.NOTES.decode(note).keySet().forEach(key -> WayNotes.DUE
                .in(store)
                .put(store.source().stored(user), key));
    }

    /// Does nothing if there is no such device.
    void change(String id, UnaryOperator<Device> how) {
        write(id, known -> known.map(how)
                .filter(now -> !now.equals(known.get()))
                .map(now -> now.state() == Device.State.ALLOWED
                        ? joined(removing(known.get()), OPEN.putting(id, now))
                        : joined(OPEN.removing(id), SHUT.putting(id, now)))
                .orElse(Map.of()));
    }

    /// This also withdraws a wipe that is still to come.
    void block(String id, boolean byAdministrator) {
        shut(id, Device.State.BLOCKED, byAdministrator);
    }

    void shut(String id, Device.State state, boolean byAdministrator) {
        change(
                id,
                device -> device.with(
                        device.state() == Device.State.WIPED ? device.state() : state,
                        byAdministrator || device.byAdministrator()));
    }

    /// Forgets all about a device, also its block. If it comes again, it starts from the beginning.
    void remove(String id) {
        DeviceState.forget(store, user, id, "");
        new Recording(store, user, id).discard();
        write(id, known -> known.map(Devices::removing).orElse(Map.of()));
    }

    private static Map<String, String> removing(Device device) {
        Map<String, String> both = joined(OPEN.removing(device.id()), SHUT.removing(device.id()));
        return device.state() == Device.State.ALLOWED ? both : joined(both, LIFTED.putting("", "yes"));
    }

    private void write(String id, Function<Optional<Device>, Map<String, String>> changes) {
        GuardedWrite.run(store, user, List.of(OPEN.storedKey(id), SHUT.storedKey(id)), () -> changes.apply(find(id)));
    }

    private static Map<String, String> joined(Map<String, String> first, Map<String, String> then) {
        Map<String, String> both = new TreeMap<>(first);
        both.putAll(then);
        return both;
    }

    public boolean has(String id) {
        return find(id).isPresent();
    }
}
