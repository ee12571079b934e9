package org.posthouse.operations.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.posthouse.admin.Caller;
import org.posthouse.admin.Operation;
import org.posthouse.admin.UncheckedCommands;
import org.posthouse.operations.Declaration;
import org.posthouse.operations.JsonCall;
import org.posthouse.services.machine.RemoteCall;
import org.posthouse.services.machine.ServingNode;

/// Runs operations inside a node, for the API and the console.
public record ServedOperations(ServingNode node) implements UncheckedCommands {
    @Override
    public List<Operation> operations() {
        return OperationCatalog.all()
                .filter(Declaration::offered)
                .map(Declaration::operation)
                .toList();
    }

    @Override
    public Optional<Operation> operation(String name) {
        return OperationCatalog.find(name).map(Declaration::operation);
    }

    @Override
    public JsonNode run(Caller caller, Operation operation, ObjectNode arguments, Consumer<String> progress) {
        Optional<String> password =
                Optional.ofNullable(arguments.path(Declaration.PASSWORD.name()).textValue());
        RemoteCall call = new RemoteCall(
                node, caller, password, progress, new AtomicLong(node.image().version()));
        Declaration declared = OperationCatalog.find(operation.name()).orElseThrow();
        return ScopedValue.where(RemoteCall.CURRENT, call)
                .call(() -> new JsonCall(declared, node.workplace(), progress).run(arguments));
    }
}
