package org.posthouse.sim;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Messages between nodes: late by chance, lost where a link is cut or poor, and gone with the process that they were
/// for. A message to a stopped process waits for it in the kernel.
final class Network {
    /// What a message to or from the far copy takes besides.
    static final int FAR_MILLIS = 200;

    private static final int SLOW_ONE_IN = 60;
    private static final int SLOW_MILLIS = 50;
    private static final int POOR_LOSES_ONE_IN = 3;

    private final World world;
    /// By link, `from>to`: cut, or only poor.
    private final SortedMap<String, Boolean> troubled = new TreeMap<>();
    /// When each link that was ever troubled was so last.
    private final SortedMap<String, Long> troubledUntil = new TreeMap<>();

    /// Connections that a firewall refuses, `from>to PORT`. Answers travel on the connection of their request.
    private final SortedSet<String> blocked = new TreeSet<>();

    /// What a node listens on.
    enum Port {
        LINK,
        REPLICATION
    }

    Network(World world) {
        this.world = world;
    }

    private static String link(String from, String to) {
        return from + ">" + to;
    }

    void cut(String from, String to) {
        troubled.put(link(from, to), true);
    }

    void spoil(String from, String to) {
        troubled.put(link(from, to), false);
    }

    void block(String from, String to, Port port) {
        blocked.add(link(from, to) + " " + port);
    }

    boolean blocks(String from, String to, Port port) {
        return !blocked.isEmpty() && blocked.contains(link(from, to) + " " + port);
    }

    /// Whether a connection can be made and is answered.
    boolean connects(String from, String to, Port port) {
        return reaches(from, to) && reaches(to, from) && !blocks(from, to, port);
    }

    void heal() {
        blocked.forEach(rule -> troubledUntil.put(rule.substring(0, rule.indexOf(' ')), world.time.now()));
        blocked.clear();
        troubled.keySet().forEach(link -> troubledUntil.put(link, world.time.now()));
        troubled.clear();
    }

    boolean whole() {
        return troubled.isEmpty() && blocked.isEmpty();
    }

    boolean reaches(String from, String to) {
        return troubled.isEmpty() || !Boolean.TRUE.equals(troubled.get(link(from, to)));
    }

    /// Since when every message has arrived; never if the link is in trouble.
    long wellSince(String from, String to) {
        String link = link(from, to);
        return troubled.containsKey(link) || blocks(from, to, Port.LINK)
                ? Long.MAX_VALUE
                : troubledUntil.getOrDefault(link, 0L);
    }

    /// How long a message takes.
    long delay() {
        return world.random.nextInt(SLOW_ONE_IN) == 0 ? world.random.nextInt(SLOW_MILLIS) : 1 + world.random.nextInt(3);
    }

    /// Has something done on another node, if the message arrives over the sender's link.
    void send(SimNode from, String to, Consumer<Agent> arrival) {
        if (!blocks(from.name, to, Port.LINK)) {
            carry(from, to, arrival);
        }
    }

    /// Has something done on another node, if the message arrives over a connection that stands.
    void carry(SimNode from, String to, Consumer<Agent> arrival) {
        SimNode target = world.nodes.get(to);
        if (target == null || !target.alive()) {
            return;
        }
        if (!troubled.isEmpty() && target != from) {
            Boolean cut = troubled.get(link(from.name, to));
            if (cut != null && (cut || world.random.nextInt(POOR_LOSES_ONE_IN) == 0)) {
                return;
            }
        }
        boolean far = SiteLayout.isFar(from.name) != SiteLayout.isFar(to);
        target.receive(
                target == from ? 0 : delay() + (far && world.siteFaults.distant() ? FAR_MILLIS : 0),
                () -> arrival.accept(target.agent()));
    }

    /// Asks another node and hears its answer, or nothing within the time.
    ///
    /// @param serve on the other node: does what is asked and answers, now or later
    <T> void call(
            SimNode from,
            String to,
            long timeoutMillis,
            BiConsumer<Agent, Consumer<T>> serve,
            Consumer<Optional<T>> answer) {
        Consumer<Optional<T>> first = once(answer);
        long asking = from.process();
        from.after(timeoutMillis, () -> first.accept(Optional.empty()));
        send(
                from,
                to,
                there -> serve.accept(
                        there,
                        said -> carry(there.node(), from.name, _ -> {
                            if (from.process() == asking) {
                                first.accept(Optional.of(said));
                            }
                        })));
    }

    /// Takes the first of several answers.
    static <T> Consumer<T> once(Consumer<T> answer) {
        boolean[] heard = new boolean[1];
        return said -> {
            if (!heard[0]) {
                heard[0] = true;
                answer.accept(said);
            }
        };
    }
}
