package org.posthouse.operations.disclosure;

import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.admin.AuditEntry;
import org.posthouse.admin.AuditQuery;
import org.posthouse.admin.AuditService;
import org.posthouse.admin.Caller;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.accounts.Tenures;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.delivery.trace.TraceLine;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.disclosure.Dossier.Kind;
import org.posthouse.operations.disclosure.Dossier.Row;
import org.posthouse.operations.flow.TraceOperations;

/// Searches the directory, the trace and the audit log for a [Person].
///
/// @param image as the caller sees it
record LogDisclosure(Invocation call, ClusterImage image, Person person, Dossier dossier) {
    private static final int TRACED_AT_ONCE = 500;
    private static final int AUDITED_AT_ONCE = 2_000;

    void search() throws IOException {
        directory();
        dossier.attempt("the trace", this::trace);
        dossier.attempt("the audit log", this::audit);
    }

    private void directory() throws IOException {
        DirectoryImage directory = image.directory();
        if (person.user().isPresent()) {
            User user = person.user().get();
            entry(user.address(), "name", user.displayName());
            entry(user.address(), "title", user.profile().title());
            entry(user.address(), "phone", user.profile().phone());
            entry(user.address(), "mobile", user.profile().mobile());
            entry(user.address(), "state", user.stateText());
        }
        for (var alias : directory.aliases().values()) {
            entry(alias.address(), "alias for", own(alias.targets().stream()));
        }
        for (var forward : directory.forwards().values()) {
            boolean ofPerson = person.addresses().contains(forward.address());
            entry(
                    forward.address(),
                    "forward to",
                    ofPerson ? String.join(" ", forward.targets()) : own(forward.targets().stream()));
        }
        for (var list : directory.lists().values()) {
            entry(list.address(), "list owner", own(Stream.of(list.owner())));
            entry(list.address(), "list member", own(list.members().stream()));
            entry(list.address(), "list sender", own(list.senders().stream()));
        }
        for (var each : directory.delegations().entrySet()) {
            entry(each.getKey(), "member or delegate", own(each.getValue().grantees()));
        }
    }

    private String own(Stream<String> addresses) {
        return addresses.filter(person.addresses()::contains).distinct().collect(Collectors.joining(" "));
    }

    private void entry(String address, String field, String value) throws IOException {
        if (!value.isEmpty()) {
            dossier.add(new Row(Kind.DIRECTORY_ENTRY, 0, address, field, "", value));
        }
    }

    private void trace() throws IOException {
        String next = "";
        do {
            TraceOperations.Page page = TraceOperations.page(call, person.addresses(), TRACED_AT_ONCE, next);
            page.gaps().forEach(gap -> dossier.gap("the trace: " + gap));
            for (TraceOperations.Message message : page.messages()) {
                for (TraceLine step : message.steps()) {
                    if (person.addresses().stream().anyMatch(step::concerns)) {
                        String text = step.event() + " " + String.join(" ", step.recipients()) + ": " + step.text();
                        dossier.add(new Row(Kind.TRACE_STEP, step.millis(), "", step.id(), step.sender(), text));
                    }
                }
            }
            next = page.next();
        } while (!next.isEmpty());
    }

    private void audit() throws IOException {
        Set<String> listed = new HashSet<>();
        for (String address : person.addresses()) {
            audit(address, "", listed);
            audit("", address, listed);
        }
    }

    /// A caller who is limited to domains gets what `tenant audit` would show of them.
    private void audit(String who, String text, Set<String> listed) throws IOException {
        List<String> domains = call.caller().map(Caller::domains).orElse(List.of());
        Map<String, Long> held =
                domains.stream().collect(Collectors.toMap(each -> each, each -> Tenures.since(image, each)));
        for (long until = 0; true; ) {
            var query = new AuditQuery(who, text, 0, until, AUDITED_AT_ONCE, domains, held);
            AuditQuery.Found found = call.calls().call(AuditService.FIND, query);
            for (AuditEntry entry : found.entries()) {
                Optional<AuditEntry> shown = domains.isEmpty() ? Optional.of(entry) : entry.concerning(domains, held);
                if (shown.isPresent() && listed.add(entry.id())) {
                    dossier.add(row(shown.get()));
                }
            }
            if (!found.more() || found.entries().isEmpty()) {
                return;
            }
            // The next page repeats the last millisecond, which more entries may share.
            long last = Instant.parse(found.entries().getLast().time()).toEpochMilli();
            until = last + 1 == until ? last : last + 1;
        }
    }

    /// An import changes thousands of users in one entry, so only the person's changes are kept.
    private Row row(AuditEntry entry) {
        String changes = entry.changes().stream()
                .map(change -> change.item() + ": " + change.before() + " -> " + change.after())
                .filter(person::isIn)
                .map("\n"::concat)
                .collect(Collectors.joining());
        return new Row(
                Kind.AUDIT_ENTRY,
                Instant.parse(entry.time()).toEpochMilli(),
                entry.who(),
                entry.via(),
                entry.from(),
                entry.what() + " [" + entry.outcome() + "]" + changes);
    }
}
