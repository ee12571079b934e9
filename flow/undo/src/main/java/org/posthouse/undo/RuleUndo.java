package org.posthouse.undo;

import static org.posthouse.mailstore.activity.TrackedRecord.ACTIVE_SCRIPT;
import static org.posthouse.mailstore.activity.TrackedRecord.IDENTITY;
import static org.posthouse.mailstore.activity.TrackedRecord.SCRIPT;
import static org.posthouse.mailstore.activity.TrackedRecord.SCRIPT_SOURCE;
import static org.posthouse.mailstore.activity.TrackedRecord.SENDER;
import static org.posthouse.mailstore.activity.TrackedRecord.VACATION;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.delivery.Vacation;
import org.posthouse.delivery.rules.SieveScripts;
import org.posthouse.delivery.rules.SieveScripts.Script;
import org.posthouse.delivery.senders.UserSenders;
import org.posthouse.mailstore.activity.TrackedRecord;
import org.posthouse.mailstore.records.VersionedKind;
import org.posthouse.mailstore.records.VersionedRecords;
import org.posthouse.undo.RecordTrails.Written;
import org.posthouse.undo.UndoReport.Tally;

/// Takes back changes of Sieve scripts, the out-of-office reply, sender lists and sending identities.
record RuleUndo(OwnedAccount account, RecordTrails records, VersionedKind<?> identities) {
    void describe(Tally changes, Tally conflicts) {
        SieveScripts scripts = SieveScripts.of(account.store(), account.address());
        Map<String, String> names = wanted(SCRIPT);
        Map<String, Written> byId = new TreeMap<>();
        Stream.concat(records.all(SCRIPT_SOURCE), records.all(SCRIPT))
                .filter(each -> each.needsUndo() || each.inConflict())
                .forEach(each -> byId.putIfAbsent(each.key, each));
        Map<String, String> sources = wanted(SCRIPT_SOURCE);
        String active = activeId(scripts);
        byId.forEach((id, script) -> {
            Optional<String> name = name(id, names, scripts);
            String place = name.or(() -> scripts.find(id).map(Script::name))
                    .map(text -> " (" + text + ")")
                    .orElse("");
            if ("".equals(sources.get(id)) && (name.isPresent() || id.equals(active))) {
                conflicts.add("script", "stays, because another login has renamed or activated it" + place);
            } else {
                RecordTrails.describe(script, changes, conflicts, place, Optional::empty);
            }
        });
        records.due(ACTIVE_SCRIPT)
                .forEach(_ -> changes.add(
                        "script",
                        name(active, names, scripts)
                                .map(name -> "activate (" + name + ")")
                                .orElse("deactivate")));
        records.describe(VACATION, changes, conflicts, _ -> "");
        records.describe(SENDER, changes, conflicts, each -> " (" + each.key + ")");
        records.describe(IDENTITY, changes, conflicts, _ -> "");
    }

    private Map<String, String> wanted(TrackedRecord kind) {
        return records.due(kind).collect(Collectors.toMap(each -> each.key, Written::wanted));
    }

    private String activeId(SieveScripts scripts) {
        return wanted(ACTIVE_SCRIPT)
                .getOrDefault("", scripts.active().map(Script::id).orElse(""));
    }

    /// The name that a script has after the undo.
    private static Optional<String> name(String id, Map<String, String> wanted, SieveScripts scripts) {
        return wanted.containsKey(id)
                ? SieveScripts.KIND.parse(wanted.get(id)).map(SieveScripts.Stored::name)
                : scripts.find(id).map(Script::name);
    }

    void carryOut() {
        var _ = SieveScripts.change(account.store(), account.address(), ClusterImage.RULES_LEVEL, this::restore);
        records.due(VACATION)
                .forEach(each ->
                        Vacation.restore(account.store(), account.address(), Vacation.KIND.parse(each.wanted())));
        account.records(UserSenders.ENTRIES)
                .write(records.due(SENDER)
                        .collect(Collectors.toMap(each -> UserSenders.ENTRIES.storedKey(each.key), Written::wanted)));
        records.due(IDENTITY).forEach(each -> restore(identities, each));
    }

    private SieveScripts restore(SieveScripts scripts) {
        long now = account.clock().millis();
        Map<String, String> names = wanted(SCRIPT);
        Map<String, String> sources = wanted(SCRIPT_SOURCE);
        String active = activeId(scripts);
        if (scripts.active().filter(script -> !script.id().equals(active)).isPresent()) {
            var _ = scripts.deactivate(now);
        }
        for (Script script : scripts.list()) {
            if (name(script.id(), names, scripts).isEmpty() && !script.active()) {
                scripts.delete(script, now);
            }
        }
        Stream.concat(names.keySet().stream(), sources.keySet().stream())
                .distinct()
                .sorted()
                .forEach(id -> {
                    Optional<byte[]> source = sources.containsKey(id)
                            ? SieveScripts.SOURCES.parse(sources.get(id))
                            : scripts.find(id).map(scripts::source);
                    name(id, names, scripts)
                            .ifPresent(name -> source.ifPresent(bytes -> scripts.restore(id, name, bytes, now)));
                });
        scripts.find(active).ifPresent(script -> scripts.activate(script, now));
        return scripts;
    }

    private <T> void restore(VersionedKind<T> kind, Written record) {
        long now = account.clock().millis();
        VersionedRecords<T> all = kind.in(account.store(), account.address());
        kind.parse(record.wanted())
                .ifPresentOrElse(value -> all.put(record.key, value, now), () -> all.remove(record.key, now));
        account.execute(all.action(Map.of()));
    }
}
