package org.posthouse.operations.store;

import java.io.IOException;
import java.time.Duration;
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
import org.posthouse.cluster.ClusterImage;
import org.posthouse.link.Link;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.DomainScope;
import org.posthouse.operations.client.Failures;
import org.posthouse.quarantine.Listed;
import org.posthouse.quarantine.QuarantineControl;
import org.posthouse.services.scanning.QuarantineRequest;
import org.posthouse.services.scanning.QuarantineService;
import org.posthouse.services.store.TransferService;

/// Puts requests to the owners of virtual servers, and follows them through a failover.
final class QuarantineClient {
    /// A recall may read the header of every message.
    private static final Duration ANSWER_WITHIN = Duration.ofHours(1);
    private static final Duration OWNER_WITHIN = Duration.ofSeconds(15);

    private final ClusterControl control;
    private final Invocation call;
    private final Optional<DomainScope> scope;
    private ClusterImage image; // as last read
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();

    QuarantineClient(Invocation call) throws IOException {
        this.call = call;
        this.control = call.control();
        this.scope = DomainScope.of(control);
    }

    synchronized ClusterImage image() throws IOException {
        if (image == null) {
            image = control.image();
        }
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

    /// The same within the caller's domains.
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
        long endNanos = 0;
        for (boolean first = true; true; first = false) {
            try {
                return QuarantineService.ask(owner(server, !first), by, server, request, type, ANSWER_WITHIN);
            } catch (IOException e) {
                if (first) {
                    endNanos = System.nanoTime() + OWNER_WITHIN.toNanos();
                    call.tell(server + ": " + e.getMessage() + ". Retrying; changes so far are not counted.");
                } else if (System.nanoTime() - endNanos > 0) {
                    throw e;
                }
                ClusterControl.pause();
            }
        }
    }

    private synchronized Link owner(String server, boolean anew) throws IOException {
        if (anew) {
            image = control.image();
        }
        return control.own(TransferService.node(image(), server));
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
