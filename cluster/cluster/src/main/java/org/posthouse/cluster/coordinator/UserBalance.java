package org.posthouse.cluster.coordinator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Plans which users to move so that virtual servers hold about the same size and load.
///
/// Size and load each count as a share of an average server's. Users are considered largest first, so that few move,
/// and go where the sum of the squared shares falls most. A pass costs users times servers.
public final class UserBalance {
    /// A server within this share of the average needs no change.
    private static final double TOLERANCE = 0.05;
    /// Added to each size, so that a few kilobytes among empty mailboxes do not count as an imbalance.
    private static final long BYTES_MIN = 1 << 20;
    /// A move must gain more than this share of what it shifts, so that similar users do not change places.
    private static final double GAIN_MIN = 0.1;

    private static final int PASSES_MAX = 30;
    private static final int NOWHERE = -1;

    private final List<String> servers;
    private final List<Placed> placed = new ArrayList<>();
    private final double[] sizes;
    private final double[] loads;

    /// A mailbox.
    ///
    /// @param load in any unit, above 0
    /// @param movable false if it only counts
    public record Account(String name, String server, long bytes, double load, boolean movable) {}

    /// One move.
    public record Step(Account account, String to) {}

    private static final class Placed {
        final Account account;
        final double size;
        final double load;
        int server = NOWHERE;

        Placed(Account account, double size, double load) {
            this.account = account;
            this.size = size;
            this.load = load;
        }
    }

    private UserBalance(List<Account> accounts, List<String> servers) {
        this.servers = servers;
        sizes = new double[servers.size()];
        loads = new double[servers.size()];
        Map<String, Integer> numbers = new TreeMap<>();
        servers.forEach(server -> numbers.put(server, numbers.size()));
        double size = accounts.stream().mapToDouble(UserBalance::size).sum() / servers.size();
        double load = accounts.stream().mapToDouble(Account::load).sum() / servers.size();
        for (Account account : accounts) {
            Placed user = new Placed(account, size(account) / size, account.load / load);
            put(user, numbers.getOrDefault(account.server, NOWHERE));
            if (account.movable) {
                placed.add(user);
            }
        }
        placed.sort(Comparator.comparingDouble((Placed user) -> -user.size - user.load)
                .thenComparing(user -> user.account.name));
    }

    /// Spreads all accounts over these servers, of which there is at least one.
    public static List<Step> rebalance(List<Account> accounts, List<String> servers) {
        UserBalance plan = new UserBalance(accounts, servers);
        plan.placeOutsiders();
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            if (!plan.improve()) {
                break;
            }
        }
        return plan.steps();
    }

    /// Moves only the accounts that are on other servers than these, of which there is at least one.
    public static List<Step> evacuate(List<Account> accounts, List<String> servers) {
        UserBalance plan = new UserBalance(accounts, servers);
        plan.placeOutsiders();
        return plan.steps();
    }

    private static double size(Account account) {
        return account.bytes + BYTES_MIN;
    }

    private void placeOutsiders() {
        for (Placed user : placed) {
            if (user.server == NOWHERE) {
                put(user, emptiestFor(user));
            }
        }
    }

    /// @return whether anybody moved
    private boolean improve() {
        boolean moved = false;
        for (Placed user : placed) {
            int from = user.server;
            int to = emptiestFor(user);
            boolean needed = Math.max(sizes[from], loads[from]) > 1 + TOLERANCE
                    || Math.min(sizes[to], loads[to]) < 1 - TOLERANCE;
            double shifted = user.size * user.size + user.load * user.load;
            if (needed && fill(user, from) - fill(user, to) > shifted * (1 + GAIN_MIN)) {
                put(user, to);
                moved = true;
            }
        }
        return moved;
    }

    private int emptiestFor(Placed user) {
        int best = 0;
        for (int server = 1; server < sizes.length; server++) {
            best = fill(user, server) < fill(user, best) ? server : best;
        }
        return best;
    }

    /// How full a server is of what this user brings.
    private double fill(Placed user, int server) {
        return user.size * sizes[server] + user.load * loads[server];
    }

    private void put(Placed user, int server) {
        if (user.server != NOWHERE) {
            sizes[user.server] -= user.size;
            loads[user.server] -= user.load;
        }
        user.server = server;
        if (server != NOWHERE) {
            sizes[server] += user.size;
            loads[server] += user.load;
        }
    }

    private List<Step> steps() {
        return placed.stream()
                .map(user -> new Step(user.account, servers.get(user.server)))
                .filter(step -> !step.to.equals(step.account.server))
                .toList();
    }
}
