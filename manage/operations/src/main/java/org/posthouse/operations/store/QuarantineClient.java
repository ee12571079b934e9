package org.posthouse.operations.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.admin.Authorization;
import org.posthouse.admin.Caller;
import org.posthouse.calls.Calls;
import org.posthouse.calls.OwnerUnavailableException;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.DomainScope;
import org.posthouse.operations.client.Failures;
import org.posthouse.quarantine.Listed;
import org.posthouse.quarantine.QuarantineCall;
import org.posthouse.quarantine.QuarantineControl;
import org.posthouse.quarantine.QuarantineRequest;

/// Puts requests to the owners of virtual servers, and follows them through a failover.
final class QuarantineClient {

    private final ClusterControl control;
    private final Invocation call;
    private final Calls calls;
    private final Optional<DomainScope> scope;
    private final ClusterImage image;
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();

    QuarantineClient(Invocation call) throws IOException {
        this.call = call;
        this.control = call.control();
        this.scope = DomainScope.of(control);
        this.image = control.image();
        this.calls = control.calls().startingFrom(image);
    }

    ClusterImage image() {
        return image;
    }

    /// An address as it was typed; a name alone is completed. `@domain` and `""` stay.
    String address(String typed) throws IOException {
        return typed.isEmpty() || typed.startsWith("@") ? typed : Accounts.address(image(), typed);
    }

    /// The answers, by virtual server. One that fails is asked no more, and the operation ends as incomplete.
    ///
    /// @param only `""` for all
    /// @throws IOException if none answers
    <R> SortedMap<String, R> ask(String only, QuarantineRequest<R> request, Class<R> type) throws IOException {
        if (scope.isPresent()) {
            throw Authorization.wholeClusterRequired();
        }
        return askOwners(only, request, type);
    }

    /// Returns the answers within the caller's domains.
    @SuppressWarnings("unchecked")
    // A narrowed request is of the same class.
    private <R> List<R> answers(String only, QuarantineRequest<R> request, Class<R> type) throws IOException {

        List<R> answers = new ArrayList<>();
        for (QuarantineRequest<?> each : scope.isPresent() ? scope.get().narrow(request) : List.of(request)) {
            answers.addAll(askOwners(only, (QuarantineRequest<R>) each, type).values());
        }
        return answers;
    }

    private <R> SortedMap<String, R> askOwners(String only, QuarantineRequest<R> request, Class<R> type)
            throws IOException {
        Set<String> servers = servers(image(), only);
        SortedMap<String, R> answers = new ConcurrentSkipListMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String server : servers) {
                threads.execute(() -> {
                    try {
                        if (!failures.containsKey(server)) {
                            answers.put(server, askOwner(server, request, type));
                        }
                    } catch (IOException | RuntimeException e) {
                        failures.put(server, Objects.requireNonNullElse(e.getMessage(), e.toString()));
                    }
                });
            }
        }
        if (!failures.isEmpty()) {
            if (answers.isEmpty()) {
                throw new IOException(failures());
            }
            call.incomplete("incomplete result: " + failures());
        }
        return answers;
    }

    /// Newest first.
    List<Listed> list(String only, QuarantineRequest<Listed[]> request, int max) throws IOException {
        return answers(only, request, Listed[].class).stream()
                .flatMap(Stream::of)
                .map(found -> scope.map(own -> own.cut(found)).orElse(found))
                .distinct()
                .sorted(Comparator.comparingLong(Listed::seconds).reversed())
                .limit(max)
                .toList();
    }

    QuarantineControl.Changed change(String only, QuarantineRequest<QuarantineControl.Changed> request)
            throws IOException {
        return answers(only, request, QuarantineControl.Changed.class).stream()
                .reduce(QuarantineControl.Changed.NONE, QuarantineControl.Changed::plus);
    }

    private <R> R askOwner(String server, QuarantineRequest<R> request, Class<R> type) throws IOException {
        String by = control.caller().map(Caller::name).orElseGet(control::operator);
        try {
            return QuarantineCall.ask(calls, server, by, request, type);
        } catch (OwnerUnavailableException e) {
            if (e.outcomeUnknown()
                    && request instanceof QuarantineRequest.TakeBack recall
                    && !recall.id().isEmpty()) {
                throw new IOException(e.getMessage() + ". To undo: posthouse recall --undo " + recall.id(), e);
            }
            throw e;
        }
    }

    private String failures() {
        return failures.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining("; "));
    }

    /// @param only `""` for all
    static Set<String> servers(ClusterImage image, String only) throws IOException {
        Set<String> all = image.virtualServers().keySet();
        if (!only.isEmpty() && !all.contains(only)) {
            throw Failures.notFound("there is no virtual server " + only + "; there are " + String.join(", ", all));
        }
        return only.isEmpty() ? all : Set.of(only);
    }
}
