package org.posthouse.operations.people;

import static org.posthouse.admin.Permission.MANAGE_PEOPLE;
import static org.posthouse.admin.Permission.RESET_PASSWORD;
import static org.posthouse.operations.Op.Trait.CHANGE;

import java.io.IOException;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Done;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.Failures;

@Topic(name = "user")
public final class UserLockOperations {
    @Op(
            name = "user lock",
            needs = RESET_PASSWORD,
            is = CHANGE,
            help = "Close every way into and out of an account: logins, sharing, forwards, rules and scheduled mail."
                    + " Mail still arrives.")
    public record Lock(@Arg("ADDRESS") String address) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return setLocked(call, address, true);
        }
    }

    @Op(
            name = "user unlock",
            needs = MANAGE_PEOPLE,
            is = CHANGE,
            help = "Reopen what 'user lock' has closed. Set a new password and check 'user ways' first.")
    public record Unlock(@Arg("ADDRESS") String address) implements OperationRequest<Done> {
        @Override
        public Done run(Invocation call) throws IOException {
            return setLocked(call, address, false);
        }
    }

    private static Done setLocked(Invocation call, String address, boolean locked) throws IOException {
        Failures.requireLevel(call.image(), ClusterImage.ACCOUNT_SECURITY_LEVEL, "locking a user");
        return call.submitFor(image -> new AddressingCommand.SetLocked(Accounts.address(image, address), locked));
    }
}
