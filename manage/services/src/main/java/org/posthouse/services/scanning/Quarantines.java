package org.posthouse.services.scanning;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.Incident;
import org.posthouse.delivery.Trace;
import org.posthouse.directory.Delegates;
import org.posthouse.directory.ReleaseAddress;
import org.posthouse.folders.Reminders;
import org.posthouse.jobs.JobRunner;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Queued;
import org.posthouse.mailstore.StoreException;
import org.posthouse.quarantine.DigestReply;
import org.posthouse.quarantine.Quarantine;
import org.posthouse.quarantine.QuarantineControl;
import org.posthouse.quarantine.QuarantineControl.Chore;
import org.posthouse.quarantine.Tracer;
import org.posthouse.services.AgentCluster;
import org.posthouse.services.Repeating;
import org.posthouse.transport.DigestReplies;
import org.posthouse.wire.TrustedClock;

/// The quarantines of the virtual servers on one node. Those that it owns answer requests and have their chores run,
/// with or without engines, and also while SMTP is offline.
public final class Quarantines implements DigestReplies {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration REPLY_WITHIN = Duration.ofSeconds(30);

    private final AgentCluster cluster;
    private final Map<MailStore, Quarantine> opened = new ConcurrentHashMap<>();
    private final Map<MailStore, Served> served = new ConcurrentHashMap<>();
    private volatile BiFunction<String, MailStore, QuarantineControl> controls; // once it has started

    private record Served(QuarantineControl control, List<Chore> chores, JobRunner runner) {}

    public Quarantines(AgentCluster cluster) {
        this.cluster = cluster;
    }

    /// That of a virtual server.
    public Quarantine of(MailStore store) {
        return opened.computeIfAbsent(
                store,
                _ -> new Quarantine(
                        store,
                        () -> QuarantineSite.settings(cluster.image().settings()),
                        Quarantines::trace,
                        TrustedClock.system()));
    }

    private static void trace(Incident message, Tracer.Step step, List<String> recipients, String text) {
        Trace.note(message.id(), Trace.Event.valueOf(step.name()), message.sender(), recipients, text);
    }

    /// To be called once the agent has started; ends with it.
    ///
    /// @param notices the folder of the operator's texts
    public void start(LinkServices services, AddressBook addresses, ContentScanners scanners, Path notices) {
        controls = (name, store) -> new QuarantineControl(
                of(store),
                new QuarantineSite(name, cluster::image, addresses, notices),
                new StoreScanner(() -> scanners.of(name, store)));
        services.register(QuarantineService.KIND, LinkServices::nodesAndOperators, new QuarantineService(this));
        Repeating.start("quarantines", TICK, () -> {
            if (!cluster.agent().join().closed()) {
                cluster.image().virtualServers().keySet().forEach(this::startChores);
            }
        });
    }

    private void startChores(String name) {
        owned(name).filter(_ -> upgraded()).ifPresent(store -> {
            Served one = served(name, store);
            one.chores.forEach(chore -> one.runner.offer(chore.name(), chore));
        });
    }

    /// @throws StoreException `NOT_OPEN` unless this node owns the virtual server from beginning to end
    <R> R carryOut(String name, QuarantineRequest<R> request, String by) {
        if (!upgraded()) {
            throw new IllegalArgumentException(
                    "there is no quarantine until all nodes are upgraded; then run 'posthouse upgrade --finish'");
        }
        MailStore store = owned(name)
                .orElseThrow(() -> new StoreException(StoreException.Kind.NOT_OPEN, "it is offline, or moving"));
        Epoch epoch = store.enter();
        R answer = request.on(served(name, store).control(), by);
        store.confirm(epoch);
        return answer;
    }

    /// Only the login counts: nothing else in a message proves who sent it.
    @Override
    public void take(String address, Queued reply, InputStream text) throws IOException {
        String name = ReleaseAddress.virtualServer(address).orElseThrow();
        VirtualServer server = cluster.image().virtualServers().get(name);
        Optional<String> user = reply.attributes().get(Attributes.ACCOUNT);
        Optional<List<Long>> numbers = DigestReply.numbers(text);
        if (server == null
                || user.isEmpty()
                || numbers.isEmpty()
                || reply.attributes().has(Attributes.FORWARDED_BY)) {
            Trace.note(reply, Trace.Event.DELETED, List.of(address), "it is not a user's own reply to a digest");
            return;
        }
        // A member answers a team's digest from the team's address.
        String mailbox = reply.attributes()
                .get(Attributes.SENT_FOR)
                .filter(team -> new Delegates()
                        .teams(cluster.image().directory(), user.get())
                        .contains(team))
                .orElse(user.get());
        var request = new QuarantineRequest.UserRelease(mailbox, numbers.get(), reply.deliveryId());
        try {
            int released = owned(name).isPresent()
                    ? carryOut(name, request, user.get())
                    : QuarantineService.ask(owner(server), user.get(), name, request, Integer.class, REPLY_WITHIN);
            String what = released + (released == 1 ? " message" : " messages") + " released";
            Trace.note(reply, Trace.Event.DELIVERED, List.of(address), what);
        } catch (StoreException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private Link owner(VirtualServer server) throws IOException {
        return server.opened()
                .flatMap(by -> cluster.agent().join().links().link("node:" + by.node()))
                .orElseThrow(() -> new IOException("the owner of " + server.name() + " cannot be reached"));
    }

    private boolean upgraded() {
        return cluster.image().featureLevel() >= MailSettings.SCANNING_LEVEL;
    }

    private Optional<MailStore> owned(String name) {
        return controls == null ? Optional.empty() : cluster.agent().join().ownedStore(name);
    }

    private Served served(String name, MailStore store) {
        return served.computeIfAbsent(store, _ -> {
            QuarantineControl control = controls.apply(name, store);
            // The quarantine writes to moderators too: it has the operator's texts and each user's language.
            Reminders reminders =
                    new Reminders(store, () -> QuarantineSite.users(cluster.image(), name), control::tellModerator);
            List<Chore> chores = new ArrayList<>(control.chores());
            chores.add(new Chore(
                    "moderators",
                    Duration.ofMinutes(1),
                    () -> reminders.send(TrustedClock.system().instant())));
            String runner = "quarantine-" + name;
            return new Served(
                    control, chores, new JobRunner(runner, Thread.ofVirtual().name(runner)::start));
        });
    }
}
