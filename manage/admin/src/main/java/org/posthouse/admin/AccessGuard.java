package org.posthouse.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.posthouse.http.Problem;

/// Puts [Access] and the [Audit] around every operation.
public record AccessGuard(Access access) implements Guard {

    @Override
    public Optional<Caller> bearer(String token, InetAddress client) {
        return access.bearer(token, client);
    }

    @Override
    public JsonNode run(Caller caller, Operation operation, ObjectNode arguments, Supplier<JsonNode> action) {
        String via = caller.role() == Role.SELF
                ? AuditEntry.OWN_PAGE
                : caller.name().startsWith(BearerTokens.CALLER) ? "api" : "console";
        var entry = AuditEntry.begin(caller.name(), caller.client(), via, describe(caller, operation, arguments));
        var call = ScopedValue.where(
                GuardedCall.CURRENT, new GuardedCall(new Authorization(caller, operation), entry, access.audit()));
        if (!operation.permission().audited() || (caller.role() == Role.SELF && !operation.changes())) {
            return call.call(action::get);
        }
        return call.call(() -> recorded(caller, operation, entry, action));
    }

    private JsonNode recorded(Caller caller, Operation operation, AuditEntry entry, Supplier<JsonNode> action) {
        Audit audit = access.audit();
        if (access.web().reader().lost()) {
            throw Problem.noQuorum();
        }
        if (caller.may(operation.permission())) {
            audit.record(entry); // this node may not live to see the end
        }
        try {
            JsonNode result = action.get();
            audit.record(entry.ended(AuditEntry.DONE, ""));
            return result;
        } catch (Problem e) {
            audit.record(entry.ended(e.status() == 403 ? AuditEntry.DENIED : AuditEntry.FAILED, e.getMessage()));
            throw e;
        }
    }

    private static String describe(Caller caller, Operation operation, ObjectNode arguments) {
        // What people look for in their own mail tells of that mail, which auditors may not read.
        Predicate<Operation.Parameter> hidden = parameter -> parameter.confidential()
                || (caller.role() == Role.SELF && parameter.name().equals("words"));
        return AuditEntry.command(
                operation.name(),
                operation.parameters().stream()
                        .flatMap(parameter -> parameter.values(arguments).stream()
                                .map(value -> new AuditEntry.Argument(parameter.name(), value, hidden.test(parameter))))
                        .toList());
    }
}
