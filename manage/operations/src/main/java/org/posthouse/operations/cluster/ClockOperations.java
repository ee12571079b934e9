package org.posthouse.operations.cluster;

import static org.posthouse.admin.Permission.MANAGE_CLUSTER;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.posthouse.cluster.Node;
import org.posthouse.link.ClockKeeper;
import org.posthouse.link.UnknownKindException;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Failures;
import org.posthouse.services.text.Reports;
import org.posthouse.wire.ClockReport;
import org.posthouse.wire.TrustedClock;

@Topic(name = "clock", help = "Confirm a jump of the machines' clocks.")
public final class ClockOperations {

    @Op(
            name = "clock accept",
            needs = MANAGE_CLUSTER,
            is = CHANGE,
            help = "Confirm that the nodes' clocks are right, as after a long shutdown. Whatever is due by them then"
                    + " expires or is sent.")
    record Accept() implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            List<String> contradicted = new ArrayList<>();
            long time = 0;
            for (Node node : call.image().nodes().values()) {
                if (!node.up()) {
                    continue; // The others confirm its clock when it returns.
                }
                ClockReport report = accept(call, node.name());
                if (report.witness()) {
                    time = report.trusted();
                } else {
                    contradicted.add(node.name());
                }
            }
            if (!contradicted.isEmpty()) {
                throw Failures.refused("the other nodes contradict the clock of " + String.join(", ", contradicted)
                        + "; set the clocks so that they agree");
            }
            return new Done("the cluster goes by its machines' clocks: it is " + Reports.utc(time));
        }
    }

    private static ClockReport accept(Invocation call, String node) throws IOException {
        try {
            return ClockKeeper.ACCEPT.ask(call.control().own(node), null);
        } catch (UnknownKindException _) {
            throw Failures.refused(node + " has an earlier release, which believes any clock; upgrade it first");
        } catch (IOException e) {
            throw new IOException("cannot confirm the clock of " + node + ": " + e.getMessage(), e);
        }
    }

    /// The time from which a term counts. It is not before a node's, since this machine's clock may be behind.
    public static Instant latest(Invocation call) throws IOException {
        long own = TrustedClock.system().latest().toEpochMilli();
        try {
            return Instant.ofEpochMilli(Math.max(
                    own, call.control().calls().call(ClockKeeper.TIME, null).trusted()));
        } catch (IOException e) {
            if (e.getCause() instanceof UnknownKindException) {
                return Instant.ofEpochMilli(own); // The nodes run an earlier release.
            }
            throw e;
        }
    }
}
