package org.posthouse.sim;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.node.RollbackMachine;
import org.posthouse.cluster.node.RollbackMachine.Greeting;

/// Drives a process' [RollbackMachine], in the seeds that have [RollbackFaults]. In the others it admits everybody.
final class SimGreetings {
    private static final long CALL_MILLIS = 400;

    private final Agent agent;
    private final SimNode node;
    private final World world;
    private final RollbackMachine machine;

    SimGreetings(Agent agent) {
        this.agent = agent;
        this.node = agent.node();
        this.world = node.world;
        SortedSet<String> peers = new TreeSet<>(world.nodes.keySet());
        peers.remove(node.name);
        machine = new RollbackMachine(
                node.disk().runs, node.disk().incarnation == 0, world.rollbacks.newProcess(), peers, node.mono());
    }

    RollbackMachine machine() {
        return machine;
    }

    void begin() {
        if (world.rollbacks.played()) {
            saveRegularly();
            greetRegularly();
        }
    }

    /// Whether this process takes a Raft message from a peer.
    boolean admits(String group, String peer) {
        return !world.rollbacks.played()
                || world.makes(Mistake.ROLLBACKS_UNNOTICED)
                || (machine.admits(peer, node.mono()) && !node.disk().discarded.contains(group));
    }

    /// Whether this process may send heartbeats to a peer.
    boolean vouchedBy(String peer) {
        return !world.rollbacks.played() || machine.vouchedBy(peer);
    }

    private void greetRegularly() {
        world.nodes.keySet().stream().filter(peer -> !peer.equals(node.name)).forEach(this::greet);
        boolean hurries = machine.hurries(node.mono());
        node.after(hurries ? RollbackMachine.HURRY_MILLIS : RollbackMachine.GREET_MILLIS, this::greetRegularly);
    }

    private void greet(String peer) {
        long askedAt = node.mono();
        Greeting question = machine.question(peer);
        world.network.<Greeting>call(
                node,
                peer,
                CALL_MILLIS,
                (there, reply) -> reply.accept(there.greetings().asked(node.name, question)),
                answer -> {
                    answer.ifPresentOrElse(
                            said -> machine.answered(peer, said, askedAt, node.mono()),
                            () -> machine.unreachable(peer));
                    heard();
                });
    }

    Greeting asked(String from, Greeting question) {
        Greeting answer = machine.asked(from, question, node.mono());
        if (answer.address() == RollbackMachine.Address.UNSURE) {
            greet(from);
        }
        heard();
        return answer;
    }

    private void heard() {
        Violation.unless(!machine.isClone(), Invariant.NO_NODE_DISTRUSTED_FALSELY, node + " is taken for a clone");
        if (machine.verdict().isPresent()) {
            node.forced(this::save);
        }
    }

    private void saveRegularly() {
        node.forced(this::save);
        node.after(RollbackMachine.GREET_MILLIS, this::saveRegularly);
    }

    private void save() {
        NodeDisk disk = node.disk();
        if (disk.full) {
            return;
        }
        machine.verdict().filter(_ -> !world.makes(Mistake.ROLLBACKS_UNNOTICED)).ifPresent(this::carryOut);
        long applied = 0;
        for (RaftMember member : agent.members()) {
            applied += member.applied();
            if (disk.discarded.contains(member.group)) {
                member.fail();
            }
        }
        Optional<RollbackMachine.Saved> due = machine.tick(applied);
        due.ifPresent(saved -> {
            disk.runs = saved;
            machine.saved(saved);
        });
    }

    private void carryOut(RollbackMachine.Verdict verdict) {
        NodeDisk disk = node.disk();
        world.story.tell(() -> node + ": " + verdict);
        Violation.unless(
                disk.setBack,
                Invariant.NO_NODE_DISTRUSTED_FALSELY,
                node + " was not rolled back, but finds " + verdict);
        world.tally.add("rollbacks found");
        SortedSet<String> held = new TreeSet<>(disk.held.keySet());
        held.add(ClusterImage.CLUSTER_GROUP);
        disk.discarded.addAll(verdict.discards(held));
        disk.rolledBack |= verdict.wipes();
        machine.carriedOut(verdict);
    }
}
