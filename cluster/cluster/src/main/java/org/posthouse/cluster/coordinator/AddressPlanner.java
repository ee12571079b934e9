package org.posthouse.cluster.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.cluster.FrontEnds;
import org.posthouse.cluster.PublicAddress;
import org.posthouse.cluster.change.PublicAddressEvent;
import org.posthouse.cluster.heartbeat.Facts;

/// Which front end holds which public address. One whose holder is lost, drained or unable goes to whoever has the
/// fewest for its weight, at once; all others stay where they are, for a change cuts the connections of its clients.
/// They are evened out only when an operator asks for it, or by the policy that an operator set.
public final class AddressPlanner {
    /// A front end that was silent for so long has lost its addresses: four heartbeats and a half. It gives them up by
    /// itself a little earlier ([#SELF_MILLIS]).
    static final long SILENT_MILLIS = 700;

    /// The same where its connection has ended, as it does when its process dies: time for it to come again.
    static final long ENDED_MILLIS = 300;

    /// A front end that did not get to run for so long gives its addresses up: another one may have them.
    public static final long SELF_MILLIS = 500;

    /// Addresses are evened out by policy only when none has changed its holder for so long: a front end that comes
    /// and goes must not take them along each time.
    static final long SETTLED_MILLIS = 60_000;

    private AddressPlanner() {}

    /// One that is to change its holder.
    public record Move(String address, String from, String to) {}

    static void plan(Draft draft) {
        if (draft.image().frontEnds().addresses().isEmpty()) {
            return;
        }
        for (PublicAddress address :
                List.copyOf(draft.image().frontEnds().addresses().values())) {
            FrontEnds wanted = draft.image().frontEnds();
            Optional<String> lost = lost(wanted, draft.facts, address);
            Facts.FrontEnd holder = draft.facts.frontEnds().get(address.holder());
            if (lost.isEmpty()
                    && !address.proven()
                    && holder != null
                    && holder.held().contains(address.address())) {
                draft.add(new PublicAddressEvent.PublicAddressProven(address.address(), address.holder()));
            }
            lost.ifPresent(why -> leastLoaded(wanted, draft.facts.frontEnds(), address)
                    .ifPresent(to -> draft.add(new PublicAddressEvent.PublicAddressGiven(address.address(), to, why))));
        }
        FrontEnds wanted = draft.image().frontEnds();
        boolean settled =
                wanted.addresses().values().stream().allMatch(address -> draft.now - address.since() >= SETTLED_MILLIS);
        if (settled && wanted.rebalancing().allowed(draft.now)) {
            for (Move move : uneven(wanted, draft.facts.frontEnds())) {
                draft.add(new PublicAddressEvent.PublicAddressGiven(
                        move.address(), move.to(), move.from() + " has more for its weight than " + move.to()));
            }
        }
    }

    /// Why an address needs another holder; empty if it does not.
    private static Optional<String> lost(FrontEnds wanted, Facts facts, PublicAddress address) {
        String holder = address.holder();
        if (holder.isEmpty()) {
            return Optional.of("it is new");
        }
        Optional<String> none = wanted.holdsNone(holder);
        if (none.isPresent()) {
            return none;
        }
        Facts.FrontEnd heard = facts.frontEnds().get(holder);
        if (heard == null) {
            // This coordinator has not heard it yet, which is no proof of anything for a while.
            boolean late = facts.watchedMillis() > Facts.DOWN_AFTER_MILLIS && !facts.settling();
            return late
                    ? Optional.of(holder + " was not heard for " + facts.watchedMillis() + " ms")
                    : Optional.empty();
        }
        if (!heard.linked() && heard.ageMillis() > ENDED_MILLIS) {
            return Optional.of(holder + " has ended its connection");
        }
        if (heard.ageMillis() > SILENT_MILLIS) {
            return Optional.of(holder + " was not heard for " + heard.ageMillis() + " ms");
        }
        return heard.unable().contains(address.address())
                ? Optional.of(holder + " cannot hold it: " + heard.trouble())
                : Optional.empty();
    }

    /// Who is to take an address: that which then has the fewest for its weight, the first by name of several.
    private static Optional<String> leastLoaded(
            FrontEnds wanted, SortedMap<String, Facts.FrontEnd> heard, PublicAddress address) {
        SortedMap<String, Integer> load = load(wanted);
        String best = null;
        for (String name : heard.keySet()) {
            if (takes(wanted, heard, name, address)
                    && (best == null || lighter(wanted, name, load(load, name) + 1, best, load(load, best) + 1))) {
                best = name;
            }
        }
        return Optional.ofNullable(best);
    }

    private static boolean takes(
            FrontEnds wanted, SortedMap<String, Facts.FrontEnd> heard, String name, PublicAddress address) {
        Facts.FrontEnd is = heard.get(name);
        return is.linked()
                && is.ageMillis() <= Facts.JUST_HEARD_MILLIS
                && wanted.holdsNone(name).isEmpty()
                && !is.unable().contains(address.address());
    }

    private static SortedMap<String, Integer> load(FrontEnds wanted) {
        SortedMap<String, Integer> load = new TreeMap<>();
        wanted.addresses().values().forEach(address -> load.merge(address.holder(), 1, Integer::sum));
        return load;
    }

    private static int load(SortedMap<String, Integer> load, String name) {
        return load.getOrDefault(name, 0);
    }

    /// Whether one front end with so many addresses has less for its weight than another with so many.
    private static boolean lighter(FrontEnds wanted, String one, int has, String other, int otherHas) {
        return has * wanted.weight(other) < otherHas * wanted.weight(one);
    }

    /// The fewest changes after which no front end has more for its weight than another would have with one of its
    /// addresses.
    ///
    /// @param heard those that live, by name
    public static List<Move> uneven(FrontEnds wanted, SortedMap<String, Facts.FrontEnd> heard) {
        List<Move> moves = new ArrayList<>();
        FrontEnds planned = wanted;
        for (Optional<Move> next = next(planned, heard); next.isPresent(); next = next(planned, heard)) {
            Move move = next.get();
            moves.add(move);
            planned = planned.given(move.address(), move.to(), 0, 0);
        }
        return moves;
    }

    /// From whoever has the most, to whoever has the least.
    private static Optional<Move> next(FrontEnds planned, SortedMap<String, Facts.FrontEnd> heard) {
        SortedMap<String, Integer> load = load(planned);
        Move best = null;
        for (PublicAddress address : planned.addresses().values()) {
            String from = address.holder();
            Optional<String> to = leastLoaded(planned, heard, address).filter(name -> !name.equals(from));
            if (to.isEmpty()
                    || planned.holdsNone(from).isPresent()
                    || !lighter(planned, to.get(), load(load, to.get()) + 1, from, load(load, from))) {
                continue;
            }
            if (best == null || lighter(planned, best.from(), load(load, best.from()), from, load(load, from))) {
                best = new Move(address.address(), from, to.get());
            }
        }
        return Optional.ofNullable(best);
    }
}
