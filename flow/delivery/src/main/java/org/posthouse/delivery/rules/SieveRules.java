package org.posthouse.delivery.rules;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.Arrived;
import org.posthouse.delivery.DeliveryHead;
import org.posthouse.delivery.HandOver;
import org.posthouse.delivery.Outgoing;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.MailStore;

/// Adds Sieve to a node's deliveries.
public final class SieveRules implements Outgoing {
    final Supplier<ClusterImage> image;
    final Supplier<AddressBook> addresses;
    final Clock clock;
    final ScriptCache scripts = new ScriptCache();
    private final Outgoing outgoing;

    /// @param clock in the zone of date tests
    public SieveRules(Outgoing outgoing, Supplier<ClusterImage> image, Supplier<AddressBook> addresses, Clock clock) {
        this.outgoing = outgoing;
        this.image = image;
        this.addresses = addresses;
        this.clock = clock;
    }

    /// Whether a user has an active script.
    public static boolean hasScript(MailStore store, String user) {
        return SieveScripts.ACTIVE.in(store, user).get("").isPresent();
    }

    /// Whether an administrator's script runs for a user.
    public static boolean hasAdminScript(ClusterImage image, String user) {
        return !adminScripts(image, user, AdminScript.Stage.BEFORE).isEmpty()
                || !adminScripts(image, user, AdminScript.Stage.AFTER).isEmpty();
    }

    /// The domain's are nearer to the user's script than the cluster's.
    public static List<AdminScript> adminScripts(ClusterImage image, String user, AdminScript.Stage stage) {
        List<AdminScript> all = new ArrayList<>(AdminScript.of(image, Addresses.domain(user), stage));
        all.addAll(stage == AdminScript.Stage.BEFORE ? 0 : all.size(), AdminScript.of(image, "", stage));
        return all;
    }

    @Override
    public Optional<RuleDelivery> rules(MailStore store, DeliveryHead head) {
        return head.attributes().has(HandOver.KEPT)
                ? Optional.empty()
                : Optional.of(new RuleDelivery(this, store, head)).filter(RuleDelivery::applies);
    }

    @Override
    public Optional<Answer> refusal(String virtualServer) {
        return outgoing.refusal(virtualServer);
    }

    @Override
    public Action.Delivered enqueue(MailStore store, Action.Enqueue message, Duration deadline) {
        return outgoing.enqueue(store, message, deadline);
    }

    @Override
    public void delivered(MailStore store, Arrived message) {
        outgoing.delivered(store, message);
    }
}
