package org.posthouse.operations.access;

import static org.posthouse.admin.Permission.MANAGE_ACCESS;
import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.VIEW_AUDIT;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.admin.AccessRules;
import org.posthouse.admin.GuardedCall;
import org.posthouse.admin.Unconfirmed;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.AccessCommand;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.FactorRule;
import org.posthouse.http.SecondFactors;
import org.posthouse.http.WebSession;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.services.text.Reports;
import org.posthouse.services.text.TextTable;

@Topic(name = "access", help = "Manage the console's sign-in rules, sessions and second factors.")
public final class WebAccessOperations {
    enum Need {
        OPTIONAL,
        REQUIRED
    }

    record Pending(String change, String until) {}

    record Shown(List<String> networks, boolean secondFactorRequired, List<Pending> unconfirmed) {}

    record Row(String id, String user, String client, String started, String expires, String kind) {}

    @Op(name = "access show", needs = VIEW_AUDIT, help = "Show the rules and unconfirmed changes.")
    record Show() implements OperationRequest<Shown> {
        @Override
        public Shown run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            long now = System.currentTimeMillis();
            AccessRules rules = AccessRules.of(image, now);
            List<Pending> pending = Unconfirmed.list(image, now).stream()
                    .map(each -> new Pending(each.text(), Reports.utc(each.until())))
                    .toList();
            return new Shown(rules.networks(), rules.secondFactorRequired(), pending);
        }

        @Override
        public Object text(Shown shown) {
            return new AccessRules(shown.networks, shown.secondFactorRequired).text() + "."
                    + shown.unconfirmed.stream()
                            .map(each -> "\nUndone at " + each.until + " without 'posthouse access confirm': "
                                    + each.change + ".")
                            .collect(Collectors.joining());
        }
    }

    @Op(
            name = "access set",
            needs = MANAGE_ACCESS,
            is = CHANGE,
            help = "Set the rules for administrators. Over HTTP, a stricter rule is undone unless confirmed.")
    public record SetRules(
            @Arg(value = "--networks LIST", help = "From where roles and tokens count, e.g. 10.0.0.0/8,::1; or any.")
            Optional<String> networks,

            @Arg(value = "--second-factor NEED", help = "optional or required.")
            Optional<Need> factor)
            implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            if (networks.isEmpty() && factor.isEmpty()) {
                throw new UsageException("specify --networks or --second-factor");
            }
            return call.submitFor(image -> {
                AccessRules before = AccessRules.confirmed(image);
                var rules = new AccessRules(
                        networks.map(before::withNetworks).orElse(before).networks(),
                        factor.map(need -> need == Need.REQUIRED).orElse(before.secondFactorRequired()));
                return Unconfirmed.change(
                        rules.write(),
                        rules.text(),
                        GuardedCall.current().isPresent() && rules.stricterThan(before),
                        System.currentTimeMillis());
            });
        }
    }

    @Op(name = "access confirm", needs = MANAGE_ACCESS, is = CHANGE, help = "Keep changes that would undo themselves.")
    public record Confirm() implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return call.submitFor(image -> Unconfirmed.confirm(image, System.currentTimeMillis()));
        }
    }

    @Op(name = "access sessions", needs = VIEW_AUDIT, help = "List who is signed in on the web.")
    record Sessions() implements OperationRequest<List<Row>> {
        @Override
        public List<Row> run(Invocation call) throws IOException {
            return WebSession.list(call.image(), System.currentTimeMillis()).stream()
                    .map(each -> new Row(
                            each.id(),
                            each.name(),
                            each.client(),
                            Reports.utc(each.started()),
                            Reports.utc(each.expires()),
                            each.kind()))
                    .toList();
        }

        @Override
        public Object text(List<Row> rows) {
            return new TextTable("ID", "USER", "CLIENT", "EXPIRES", "KIND")
                    .rows(rows, row -> List.of(row.id, row.user, row.client, row.expires, row.kind));
        }
    }

    @Op(
            name = "access end-session",
            needs = MANAGE_ACCESS,
            is = CHANGE,
            help = "End one session; 'user sign-out' ends all of a user.")
    public record EndSession(@Arg("ID") String id) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            var _ = call.submit(WebSession.end(WebSession.list(call.image(), System.currentTimeMillis()), id));
            return new Done("session " + id + " has ended");
        }
    }

    @Op(
            name = "access reset-second-factor",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Remove a user's second factors, passkeys too, and end the user's sessions.")
    public record ResetSecondFactor(@Arg("USER") String typed) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            ClusterImage image = call.image();
            User user = Accounts.user(image, typed);
            var _ = call.submit(SecondFactors.remove(image, user));
            var _ = call.submit(new AccessCommand.SignOut(user.address()));
            return new Done(user.address()
                    + (FactorRule.overdue(call.image().registry(), user)
                            ? " has to set up a new second factor"
                            : " signs in with the password alone now"));
        }
    }
}
