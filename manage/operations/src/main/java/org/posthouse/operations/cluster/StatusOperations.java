package org.posthouse.operations.cluster;

import static org.posthouse.admin.Permission.VIEW_CLUSTER;
import static org.posthouse.operations.Arg.Mark.FORMAT;
import static org.posthouse.operations.Arg.Mark.LOCAL;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.posthouse.agent.StatusReport;
import org.posthouse.certificates.CertificateReport;
import org.posthouse.monitoring.Activity;
import org.posthouse.monitoring.NagiosCheck;
import org.posthouse.monitoring.Trouble;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.JsonTree;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.operations.client.MonitoringClient;
import org.posthouse.operations.client.StatusQuery;
import org.posthouse.operations.client.StatusText;

@Topic(name = "status")
public final class StatusOperations {
    private static final int DEGRADED = 3;
    private static final int WAIT_MAX_SECONDS = 86_400;

    /// The command line adds what only its machine knows: see [ClusterControl#status].
    record Status(
            @JsonUnwrapped StatusReport report,
            Optional<CertificateReport> certificates,
            Optional<Activity> activity,
            List<Trouble> troubles) {}

    record Checked(JsonNode json, Optional<NagiosCheck> nagios) implements JsonTree<Status> {}

    @Op(
            name = "status",
            needs = VIEW_CLUSTER,
            help = "Show problems with their impact and remedy, then nodes, virtual servers, replicas and front"
                    + " ends.",
            footer = {
                "Exit status:",
                "  0   a node answered",
                "  1   no node answers",
                "  3   with --check or --wait, the cluster is not healthy"
            })
    record Show(
            @Arg(value = "--check", is = LOCAL, help = "Exit with status 3 unless the cluster is healthy.")
            boolean check,

            @Arg(
                    value = "--nagios",
                    is = {LOCAL, FORMAT},
                    help = "Check as a Nagios plug-in: exit with 0 (OK), 1 (warning), 2 (critical) or 3 (unknown).")
            boolean nagios,

            @Arg(
                    value = "--wait SECONDS",
                    is = LOCAL,
                    help = "Wait up to this long for the cluster to be healthy; exit with status 3 if it is not.")
            Optional<Integer> seconds)
            implements OperationRequest<Checked> {
        @Override
        public Checked run(Invocation call) throws IOException {
            if (seconds.isPresent() && (seconds.get() < 1 || seconds.get() > WAIT_MAX_SECONDS)) {
                throw new UsageException("--wait takes 1 to " + WAIT_MAX_SECONDS + " seconds, not " + seconds.get());
            }
            return nagios
                    ? new Checked(MissingNode.getInstance(), Optional.of(nagiosCheck(call)))
                    : new Checked(ask(call.control()), Optional.empty());
        }

        @Override
        public Object text(Checked status) {
            return status.nagios()
                    .map(NagiosCheck::text)
                    .orElseGet(() -> StatusText.of(status.json(), System.currentTimeMillis()));
        }

        @Override
        public int exitStatus(Checked status) {
            boolean wrong = !StatusQuery.well(status.json())
                    || (check && !status.json().path("troubles").isEmpty());
            return status.nagios()
                    .map(NagiosCheck::exitStatus)
                    .orElse((check || seconds.isPresent()) && wrong ? DEGRADED : 0);
        }

        private JsonNode ask(ClusterControl control) throws IOException {
            return MonitoringClient.complete(awaitWell(control, Duration.ofSeconds(seconds.orElse(0))), control);
        }

        private NagiosCheck nagiosCheck(Invocation call) {
            try {
                return NagiosCheck.of(ask(call.control()));
            } catch (ClusterControl.NoAnswerException e) {
                return NagiosCheck.unreachable(e.getMessage());
            } catch (IOException | RuntimeException e) {
                return NagiosCheck.unknown(Objects.requireNonNullElse(e.getMessage(), e.toString()));
            }
        }
    }

    /// Asks until everything is as it should be. While nobody answers it asks again, until the time is over.
    ///
    /// @return the last answer
    private static JsonNode awaitWell(ClusterControl control, Duration limit) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            boolean last = System.nanoTime() - deadline >= 0;
            try {
                JsonNode status = control.status();
                if (last || StatusQuery.well(status)) {
                    return status;
                }
            } catch (IOException e) {
                if (last) {
                    throw e;
                }
            }
            ClusterControl.pause();
        }
    }
}
