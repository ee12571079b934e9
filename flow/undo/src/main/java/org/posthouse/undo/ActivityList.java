package org.posthouse.undo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.posthouse.budget.Actor;
import org.posthouse.budget.Budget;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.mailstore.activity.ActivityLog;
import org.posthouse.mailstore.records.StoreKinds;

/// What logins have done in an account, the latest first.
public record ActivityList(List<LoginSummary> logins, List<Deed> changes) {
    public static final int CHANGES_MAX = 1000;
    public static final int LOGINS_MAX = 1000;

    /// @param user who logged in: the account's user, or somebody with whom they share
    /// @param address a phone's latest; `""` for the logins of others
    /// @param counts by verb, of messages, folders and other things
    /// @param readBytes of all answers that it has got
    public record LoginSummary(
            String id,
            String user,
            String protocol,
            String address,
            String device,
            long firstSeconds,
            long lastSeconds,
            SortedMap<String, Long> counts,
            long readBytes) {
        public String countsInWords() {
            return counts.entrySet().stream()
                    .map(each -> each.getValue() + " " + each.getKey())
                    .collect(Collectors.joining(", "));
        }

        private LoginSummary plus(LoginSummary more) {
            SortedMap<String, Long> sums = new TreeMap<>(counts);
            more.counts.forEach((verb, count) -> sums.merge(verb, count, Long::sum));
            return new LoginSummary(
                    id,
                    user,
                    protocol,
                    more.lastSeconds < lastSeconds ? address : more.address,
                    device,
                    Math.min(firstSeconds, more.firstSeconds),
                    Math.max(lastSeconds, more.lastSeconds),
                    sums,
                    readBytes + more.readBytes);
        }
    }

    public record Deed(long seconds, String login, String text) {}

    /// Gathers a list from several sources.
    public static final class Collector {
        private final LoginSelection which;
        private final int changesMax;
        private final Map<String, LoginSummary> logins = new LinkedHashMap<>();
        private final List<Deed> changes = new ArrayList<>();

        /// @param which without logins, all are listed
        public Collector(LoginSelection which, int changesMax) {
            this.which = which;
            this.changesMax = changesMax;
        }

        /// @param actor as the store names it
        /// @param shown as the reader may see it
        /// @param count 0 if unknown
        public void add(long seconds, Actor actor, Actor shown, String verb, long count, String what) {
            if (seconds < which.sinceSeconds() || !(which.logins().isEmpty() || which.has(actor))) {
                return;
            }
            String id = actor.loginId();
            Budget.keep(logins.containsKey(id) ? 0 : 1000);
            var login = new LoginSummary(
                    id,
                    shown.user(),
                    shown.protocol(),
                    shown.address(),
                    shown.device(),
                    seconds,
                    seconds,
                    new TreeMap<>(count == 0 ? Map.of() : Map.of(verb, count)),
                    0);
            addAll(new ActivityList(List.of(login), List.of(new Deed(seconds, id, verb + " " + what))));
        }

        private void add(LoginUses.Use use, String user) {
            Actor login = use.login();
            if (use.lastSeconds() >= which.sinceSeconds() && (which.logins().isEmpty() || which.has(login))) {
                var summary = new LoginSummary(
                        login.loginId(),
                        user,
                        login.protocol(),
                        login.address(),
                        login.device(),
                        use.firstSeconds(),
                        use.lastSeconds(),
                        new TreeMap<>(),
                        use.bytes());
                logins.merge(summary.id, summary, LoginSummary::plus);
            }
        }

        public void addAll(ActivityList more) {
            more.logins.forEach(login -> logins.merge(login.id, login, LoginSummary::plus));
            changes.addAll(more.changes.reversed());
            if (changes.size() > 2 * changesMax) {
                trim();
            }
        }

        private void trim() {
            changes.sort(Comparator.comparingLong(Deed::seconds));
            changes.subList(0, Math.max(0, changes.size() - changesMax)).clear();
        }

        public ActivityList list() {
            trim();
            var latest = Comparator.comparingLong(LoginSummary::lastSeconds).reversed();
            return new ActivityList(
                    logins.values().stream().sorted(latest).limit(LOGINS_MAX).toList(),
                    List.copyOf(changes.reversed()));
        }
    }

    static ActivityList read(OwnedAccount account, LoginUses uses, LoginSelection which, int changesMax) {
        account.requireHere();
        Collector found = new Collector(which, changesMax);
        Map<Long, String> folders = new HashMap<>();
        Map<String, String> addresses = new HashMap<>();
        UnaryOperator<String> people = stored ->
                addresses.computeIfAbsent(stored, _ -> account.grantee(stored).orElse("a removed user"));
        account.records(StoreKinds.ACTIVITY)
                .entries(which.firstKey())
                .map(Map.Entry::getValue)
                .forEach(entry -> {
                    Budget.count(1000);
                    Actor actor = entry.actor();
                    if (!actor.equals(ActivityLog.SERVER)) {
                        Actor shown = actor.user().equals(account.user().storedAs())
                                ? actor.withUser(account.address())
                                : other(account, people.apply(actor.user()), actor.protocol());
                        ActivityText.of(
                                        entry.activity(),
                                        number -> folders.computeIfAbsent(number, account::folderName),
                                        people)
                                .ifPresent(text -> found.add(
                                        entry.seconds(), actor, shown, text.verb(), text.count(), text.what()));
                    }
                });
        uses.all().forEach(use -> found.add(use, account.address()));
        account.requireHere();
        return found.list();
    }

    /// A tenant is not told which of its host's administrators has run an undo.
    private static Actor other(OwnedAccount account, String who, String protocol) {
        boolean hidden =
                protocol.equals(AccountUndo.PROTOCOL) && Tenants.hidden(account.directory(), who, account.address());
        return new Actor(hidden ? "an administrator" : who, protocol, "", "");
    }
}
