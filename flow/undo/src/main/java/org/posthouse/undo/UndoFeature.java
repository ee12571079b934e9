package org.posthouse.undo;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.posthouse.budget.Actor;
import org.posthouse.budget.BudgetException;
import org.posthouse.budget.Requester;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.delivery.rules.ScriptRefusal;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.OwnerCalls;
import org.posthouse.jobs.Tick;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.activity.ActivityLog;
import org.posthouse.mailstore.housekeeping.Retention;
import org.posthouse.mailstore.records.StoreKinds;
import org.posthouse.mailstore.records.VersionedKind;

/// Answers for the history of the users whose mail this node owns, and lets it expire.
public final class UndoFeature implements Feature {
    public static final LinkCall<Query, ActivityList> LIST =
            call("activity", Query.class, ActivityList.class).toUser(Query::user);

    public static final LinkCall<Order, UndoReport> UNDO =
            call("undo", Order.class, UndoReport.class).toUser(Order::user).within(Duration.ofMinutes(10));

    /// Asks a virtual server what a user's logins have changed there in other accounts.
    public static final LinkCall<Visitor, Visits> VISITS =
            call("activity-visits", Visitor.class, Visits.class).toServer(Visitor::server);

    private static final int VISITS_MAX = 2000;

    private final LocalNode node;
    private final VersionedKind<?> identities;
    private final LoginKeeper logins;
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();

    public record Query(String user, LoginSelection which, int changesMax) {}

    /// @param tookFromOthers whether the logins removed mail from other accounts, or may have
    /// @param subjects whether the report may quote subjects and titles
    /// @param carryOut false for a preview
    public record Order(
            String user,
            LoginSelection which,
            boolean tookFromOthers,
            boolean subjects,
            boolean ignoreQuota,
            boolean carryOut) {}

    public record Visitor(String server, String storedAs, LoginSelection which) {}

    public record Visits(List<ActivityLog.Visit> all) {}

    /// @param identities JMAP's, whose module is above this one
    public UndoFeature(LocalNode node, VersionedKind<?> identities) {
        this.node = node;
        this.identities = identities;
        this.logins = new LoginKeeper(node);
    }

    private static <Q, A> LinkCall<Q, A> call(String name, Class<Q> request, Class<A> result) {
        return LinkCall.json(name, request, result)
                .from(LinkServices::nodesAndFullOperators)
                .mayRepeat();
    }

    @Override
    public List<Offer> calls() {
        return List.of(
                OwnerCalls.answer(
                        node,
                        LIST,
                        (owned, query) -> serve(
                                owned,
                                query.user,
                                account ->
                                        ActivityList.read(account, logins.of(account), query.which, query.changesMax))),
                OwnerCalls.answer(node, UNDO, (owned, order) -> {
                    String asker = owned.asker().map(Actor::user).orElse(node.name());
                    return serve(owned, order.user, account -> undo(account, order, asker));
                }),
                OwnerCalls.answer(node, VISITS, UndoFeature::visits),
                LoginKeeper.SEEN.takenBy((_, use) -> logins.hear(use)));
    }

    @Override
    public List<Tick> ticks() {
        return List.of(
                new Tick("activity-expiry", Duration.ofMinutes(5), this::sweep),
                new Tick("recent-logins", LoginKeeper.EVERY, logins::save));
    }

    private <T> T serve(OwnerCalls.Owned owned, String address, Function<OwnedAccount, T> work) throws IOException {
        DirectoryImage directory = owned.image().directory();
        User user = directory.users().get(directory.currentAddress(address));
        var account =
                new OwnedAccount(owned.store(), user, directory, node.clock().stamps());
        try {
            return node.requests()
                    .serve(new Requester(user.address(), "", "undo"), () -> false, () -> work.apply(account));
        } catch (ScriptRefusal e) {
            throw e.forCaller();
        } catch (BudgetException e) {
            throw e.temporary()
                    ? new IOException(e.getMessage(), e)
                    : new CallRefusedException(
                            CallRefusedException.Reason.OVER_LIMIT,
                            "too many changes for one request; begin with a later time, and work backwards",
                            e);
        }
    }

    private UndoReport undo(OwnedAccount account, Order order, String asker) {
        if (!underWay.add(account.user().storedAs())) {
            throw new StoreException(StoreException.Kind.OVERLOADED, "another undo of this account is still running");
        }
        try {
            return new AccountUndo(account, order, identities).run(asker, node.random());
        } finally {
            underWay.remove(account.user().storedAs());
        }
    }

    private static Visits visits(OwnerCalls.Owned owned, Visitor visitor) {
        String prefix = visitor.storedAs + " ";
        return new Visits(StoreKinds.VISITS
                .in(owned.store())
                .entries(prefix, prefix)
                .map(Map.Entry::getValue)
                .filter(visit -> visit.seconds() >= visitor.which.sinceSeconds())
                .filter(visit -> visitor.which.logins().isEmpty() || visitor.which.has(visit.actor()))
                .sorted(Comparator.comparing(visit -> !visit.removed()))
                .limit(VISITS_MAX)
                .toList());
    }

    private void sweep() {
        ClusterImage image = node.image();
        Retention retention = new Retention(
                Duration.ofDays(image.settings().get(MailSettings.UNDELETE_DAYS)),
                (long) image.settings().get(MailSettings.UNDELETE_GIGABYTES) << 30,
                0);
        long now = node.clock().earliest().getEpochSecond();
        for (String group : image.virtualServers().keySet()) {
            node.store(group).ifPresent(store -> new ActivitySweep(store, retention, now).run());
        }
    }
}
