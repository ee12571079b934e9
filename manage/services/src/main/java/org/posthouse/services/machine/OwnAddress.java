package org.posthouse.services.machine;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the address that a machine's node or front end listens on. It may be missing for a moment at boot, or be
/// gone for good; a name may lead to another address; and `posthouse node address` may change the settings.
public final class OwnAddress {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddress.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final int LOOKS_PER_COMPLAINT = 60;

    private OwnAddress() {}

    /// Why a node or front end cannot listen on a host, and what to do; empty if it can.
    public static Optional<String> trouble(String name, String host) {
        List<InetAddress> found = resolve(host);
        if (!found.isEmpty() && isHere(found.getFirst())) {
            return Optional.empty();
        }
        String why = found.isEmpty()
                ? "the name does not resolve"
                : "this machine does not have " + found.getFirst().getHostAddress();
        return Optional.of(name + " cannot listen on " + host + ": " + why
                + ". If the machine has a new address, run: posthouse node address " + name + "=ADDRESS");
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    private static boolean isHere(InetAddress address) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static Optional<String> trouble(Machine machine, MachineService service) throws IOException {
        return switch (service) {
            case NODE -> machine.nodeFile().flatMap(file -> trouble(file.name(), file.address()));
            case FRONT_END -> machine.frontEndFile().flatMap(file -> trouble(file.name(), file.address()));
        };
    }

    /// Waits until the service can listen on the address in its settings, and says once a minute why it cannot.
    public static void await(Machine machine, MachineService service) throws IOException {
        for (long looks = 0; ; looks++) {
            Optional<String> trouble = trouble(machine, service);
            if (trouble.isEmpty()) {
                return;
            }
            if (looks % LOOKS_PER_COMPLAINT == 0) {
                LOG.error("Waiting for the address. {}", trouble.get());
                SystemdNotify.waiting(trouble.get());
            }
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
        }
    }

    /// Watches a running node's address and settings, for as long as the process runs.
    ///
    /// @param bound where the node listens
    /// @param peers is told the other nodes' addresses whenever the settings have new ones
    /// @param restart is told why the node has to start again, to listen elsewhere
    public static void watch(
            Machine machine,
            NodeSetup setup,
            InetAddress bound,
            Consumer<SortedMap<String, InetSocketAddress>> peers,
            Consumer<String> restart) {
        Thread.ofPlatform().daemon().name("own-address").start(() -> {
            Optional<Machine.NodeFile> last = Optional.empty();
            for (long missing = 0; ; LockSupport.parkNanos(LOOK_EVERY.toNanos())) {
                try {
                    Optional<Machine.NodeFile> file = machine.nodeFile();
                    if (!file.equals(last)) {
                        peers.accept(machine.node().peers());
                        last = file;
                    }
                } catch (IOException e) {
                    LOG.debug("Failed to read this node's settings, will retry.", e);
                }
                String host = last.map(Machine.NodeFile::address).orElse(setup.address());
                Optional<String> reason =
                        reasonToRestart(setup.address(), host, bound, resolve(host), OwnAddress::isHere);
                if (reason.isPresent()) {
                    restart.accept(reason.get());
                    return;
                }
                missing = isHere(bound) ? 0 : missing + 1;
                if (missing % LOOKS_PER_COMPLAINT == 1) {
                    trouble(setup.name(), host).ifPresent(LOG::error);
                }
            }
        });
    }

    /// A name that fails to resolve, or that leads to another machine or suddenly to loopback, is no reason: a mistake
    /// in DNS must not take down a node that its peers still reach.
    ///
    /// @param started the host that the node was started with
    /// @param wanted the host in its settings now
    /// @param resolved the addresses of `wanted`
    static Optional<String> reasonToRestart(
            String started, String wanted, InetAddress bound, List<InetAddress> resolved, Predicate<InetAddress> here) {
        if (resolved.isEmpty() || !here.test(resolved.getFirst())) {
            return Optional.empty();
        }
        if (!wanted.equals(started)) {
            return Optional.of("its address was changed from " + started + " to " + wanted);
        }
        InetAddress first = resolved.getFirst();
        boolean stays = resolved.contains(bound) && here.test(bound);
        return stays || (first.isLoopbackAddress() && !bound.isLoopbackAddress())
                ? Optional.empty()
                : Optional.of(wanted + " is " + first.getHostAddress() + " now");
    }
}
