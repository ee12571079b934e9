package org.posthouse.app;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.posthouse.admin.Caller;
import org.posthouse.admin.Commands;
import org.posthouse.admin.DeniedException;
import org.posthouse.admin.Operation;
import org.posthouse.admin.Permission;
import org.posthouse.admin.Problem;
import org.posthouse.agent.ProgramSecrets;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.ParameterException;

/// Runs the command line's commands inside a node.
final class RemoteCommands implements Commands {
    private final ServingNode node;
    private List<Operation> operations;

    RemoteCommands(ServingNode node) {
        this.node = node;
    }

    @Override
    public synchronized List<Operation> operations() {
        if (operations == null) {
            CommandLine root = Main.commandLine();
            operations = OperationTable.ROWS.stream()
                    .filter(row -> row.mode() != OperationTable.Mode.LOCAL)
                    .map(row -> CommandModel.of(row, root).operation())
                    .toList();
        }
        return operations;
    }

    @Override
    public Permission permission(Operation operation, ObjectNode arguments) {
        OperationTable.Row row = OperationTable.find(operation.name()).orElseThrow();
        return Stream.of(Permission.values())
                .filter(permission -> row.arguments(permission.name()).stream()
                        .map(arguments::path)
                        .anyMatch(given -> given.isBoolean() ? given.booleanValue() : !given.isMissingNode()))
                .findFirst()
                .orElse(operation.permission());
    }

    @Override
    public JsonNode run(Caller caller, Operation operation, ObjectNode arguments, Consumer<String> progress) {
        Optional<String> password =
                Optional.ofNullable(arguments.path(CommandModel.PASSWORD).textValue());
        RemoteCall call = new RemoteCall(
                node,
                caller,
                operation,
                password,
                progress,
                new AtomicLong(node.image().version()));
        JsonNode result = ScopedValue.where(RemoteCall.CURRENT, call).call(() -> execute(call, arguments));
        if (operation.permission() == Permission.VIEW_CLUSTER && !caller.may(Permission.MANAGE_CLUSTER)) {
            ProgramSecrets.removeFrom(result);
        }
        return result;
    }

    private JsonNode execute(RemoteCall call, ObjectNode arguments) {
        String name = call.operation().name();
        CommandLine root = Main.commandLineFor(name.split(" ")[0]);
        CommandModel model = CommandModel.of(OperationTable.find(name).orElseThrow(), root);
        Path folder = node.workplace().dir();
        try (RemoteArguments given = new RemoteArguments(model, arguments, folder)) {
            RemoteOutput output = new RemoteOutput(
                    root, model.spec().findOption("--json") != null, given::withoutPaths, call.progress());
            try {
                int status = new CommandLine.RunLast().execute(given.parse(root));
                return given.withDownloads(output.result(status, model.row().has("report")));
            } catch (ParameterException e) {
                throw output.problem(400, e.getMessage());
            } catch (ExecutionException e) {
                throw switch (e.getCause()) {
                    case DeniedException cause -> Problem.of(cause);
                    case ClusterControl.NoAnswerException cause -> output.problem(503, cause.getMessage());
                    case IOException cause -> output.problem(409, String.valueOf(cause.getMessage()));
                    case IllegalArgumentException cause -> output.problem(400, String.valueOf(cause.getMessage()));
                    case null -> Problem.of(e);
                    case Throwable cause -> Problem.of(cause);
                };
            }
        } catch (IOException e) {
            throw Problem.of(e);
        }
    }
}
