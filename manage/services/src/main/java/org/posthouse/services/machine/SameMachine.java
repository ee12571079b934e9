package org.posthouse.services.machine;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.posthouse.jobs.Background;
import org.posthouse.jobs.Tick;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out whether a front end is on the machine of a node. It must not be: it adds nothing there that the node could
/// not do, and when the machine is lost, clients lose their connections together with the mailboxes that they were to
/// be kept through. Found out by addresses before it starts, and afterwards by what nodes say of the boot that they run
/// in, which containers on one machine share.
public final class SameMachine {
    /// Asks a node for the id of its machine's boot.
    static final LinkCall<Void, String> CALL = LinkCall.of("machine", RequestCodec.NONE, Codec.TEXT)
            .from(LinkServices::nodesAndFrontEnds)
            .within(Duration.ofSeconds(5));

    /// Linux has another one after each boot.
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private static final Logger LOG = LoggerFactory.getLogger(SameMachine.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private SameMachine() {}

    /// Which boot this is; `""` if the system does not say.
    private static String boot() {
        try {
            return Files.readString(BOOT).strip();
        } catch (IOException e) {
            LOG.debug("Cannot read the boot id: {}", e.toString());
            return "";
        }
    }

    /// Returns a node's end of the call.
    public static Offer offer() {
        String boot = boot();
        return CALL.answeredBy((_, _) -> boot);
    }

    /// Why a front end must not run here, if one of this machine's addresses is that of a node.
    ///
    /// @param nodes link addresses by the nodes' names
    public static Optional<String> byAddress(SortedMap<String, InetSocketAddress> nodes) throws IOException {
        for (Map.Entry<String, InetSocketAddress> node : nodes.entrySet()) {
            InetAddress address = node.getValue().getAddress();
            if (address != null
                    && (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null)) {
                return Optional.of(refusal(node.getKey(), "its address " + address.getHostAddress() + " is here"));
            }
        }
        return Optional.empty();
    }

    private static String refusal(String node, String how) {
        return "node " + node + " runs on this machine (" + how + "), so no front end can: with the machine, clients"
                + " would lose the front end that is to keep their connections. Run it on a machine of its own; to try"
                + " things out on one machine, make a sample cluster with 'posthouse up', or run it with --beside-node";
    }

    /// Asks each node once that it finds, for as long as the process runs.
    ///
    /// @param nodes links that stand
    /// @param refuse is told why the front end must not run here
    public static void watch(Supplier<List<Link>> nodes, Consumer<String> refuse) {
        String boot = boot();
        if (boot.isEmpty()) {
            return;
        }
        Set<String> asked = new HashSet<>();
        Tick tick = new Tick("same-machine", LOOK_EVERY, () -> {
            for (Link node : nodes.get()) {
                if (!asked.contains(node.peer()) && ask(node, boot, refuse)) {
                    asked.add(node.peer());
                }
            }
        });
        tick.start(Background.system(), () -> false);
    }

    /// @return whether it has answered
    private static boolean ask(Link node, String boot, Consumer<String> refuse) {
        try {
            if (CALL.ask(node, null).equals(boot)) {
                String name = node.peer().substring(node.peer().indexOf(':') + 1);
                refuse.accept(refusal(name, "it says that it is in the same boot, " + boot));
            }
            return true;
        } catch (IOException e) {
            LOG.debug("Cannot get the boot id of {}: {}", node.peer(), e.toString());
            return false;
        }
    }
}
