package org.posthouse.operations.store;

import static org.posthouse.admin.Permission.VIEW_QUARANTINE;

import java.io.IOException;
import java.util.List;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.quarantine.Listed;
import org.posthouse.quarantine.QuarantineRequest;

@Topic(name = "incident", help = "Show what scanning has found, and what was done about it.")
public final class IncidentOperations {

    @Op(name = "incident list", needs = VIEW_QUARANTINE, help = "List incidents, newest first.")
    record ListAll(QuarantineOperations.Which which, QuarantineOperations.Max max)
            implements OperationRequest<List<Listed>> {
        @Override
        public List<Listed> run(Invocation call) throws IOException {
            QuarantineClient client = new QuarantineClient(call);
            return client.list(
                    which.server(), new QuarantineRequest.Incidents(which.filter(client), max.value()), max.value());
        }

        @Override
        public Object text(List<Listed> found) {
            return found.isEmpty() ? "No incidents." : QuarantineText.table(found, max.value(), true);
        }
    }
}
