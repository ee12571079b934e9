package org.posthouse.quarantine;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.posthouse.cluster.MailMove;
import org.posthouse.delivery.AddressBook;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.delivery.Trace;
import org.posthouse.delivery.engines.ContentScanners;
import org.posthouse.delivery.scanning.ScanDecisions;
import org.posthouse.directory.Delegates;
import org.posthouse.directory.ReleaseAddress;
import org.posthouse.feature.EraseStep;
import org.posthouse.feature.Feature;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.MailNotes;
import org.posthouse.feature.OwnerCalls;
import org.posthouse.folders.Reminders;
import org.posthouse.formats.JsonMappers;
import org.posthouse.jobs.JobRunner;
import org.posthouse.jobs.Tick;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.link.call.CallRefusedException.Reason;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.quarantine.QuarantineControl.Chore;
import org.posthouse.sharing.ClusterStores;

/// The quarantines of the virtual servers on one node. Those that it owns answer requests and have their chores run,
/// with or without engines, and also while SMTP is offline.
public final class Quarantines implements Feature {
    private static final Duration REPLY_WITHIN = Duration.ofSeconds(30);

    private final LocalNode node;
    private final AddressBook addresses;
    private final ContentScanners scanners;
    private final ClusterStores stores;
    private final Map<MailStore, Quarantine> opened = new ConcurrentHashMap<>();
    private final Map<MailStore, Served> served = new ConcurrentHashMap<>();

    private record Served(QuarantineControl control, List<Chore> chores, JobRunner runner) {}

    public Quarantines(LocalNode node, AddressBook addresses, SpoolSpace spools, ClusterStores stores) {
        this.stores = stores;
        this.node = node;
        this.addresses = addresses;
        this.scanners = new ContentScanners(node, this::of, spools);
    }

    /// Returns the scanners whose finds these quarantines hold. They are a feature of their own.
    public ContentScanners scanners() {
        return scanners;
    }

    /// Returns the quarantine in a virtual server's store.
    public Quarantine of(MailStore store) {
        return opened.computeIfAbsent(
                store,
                _ -> new Quarantine(
                        store, () -> Site.settings(node.image().settings()), node.clock(), node.background()));
    }

    @Override
    public List<EraseStep> eraseSteps() {
        return List.of(
                new EraseStep(
                        "quarantined messages", scope -> new QuarantineErasure(of(scope.store()), scope).messages()),
                new EraseStep("incidents", scope -> new QuarantineErasure(of(scope.store()), scope).incidents()));
    }

    @Override
    public List<MailNotes<?>> mailNotes() {
        return List.of(ScanDecisions.NOTES);
    }

    @Override
    public List<Offer> calls() {
        return List.of(OwnerCalls.answer(node, QuarantineCall.CALL, this::answer));
    }

    @Override
    public List<Tick> ticks() {
        return List.of(new Tick(
                "quarantines",
                Duration.ofSeconds(1),
                () -> node.image().virtualServers().keySet().forEach(this::startChores)));
    }

    @Override
    public Optional<String> jobBefore(MailMove move, MailStore source) {
        return StoreScans.covers(source, move) ? Optional.of("'posthouse scan store'") : Optional.empty();
    }

    private void startChores(String name) {
        node.store(name).ifPresent(store -> {
            Served one = served(name, store);
            one.chores.forEach(chore -> one.runner.offer(chore.name(), chore));
        });
    }

    private JsonNode answer(OwnerCalls.Owned owned, QuarantineCall call) throws IOException {
        String peer = owned.context().peer();
        if (call.request().privileged() && !LinkServices.nodesAndFullOperators(peer)) {
            throw new CallRefusedException(Reason.FORBIDDEN, "a restricted operator may not do that");
        }
        String by = LinkServices.nodes(peer) && !call.by().isEmpty() ? call.by() : peer;
        try {
            QuarantineControl control = served(owned.server(), owned.store()).control();
            return JsonMappers.DATA.valueToTree(call.request().on(control, by.replace(':', ' ')));
        } catch (IllegalArgumentException e) {
            throw new CallRefusedException(Reason.INVALID, e.getMessage(), e);
        } catch (StoreException | UncheckedIOException e) {
            // A request takes many log entries, so even the store's definite "no" leaves its outcome unknown.
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Releases what a user's reply to a digest asks for. Only the login counts: nothing else proves who sent it.
    ///
    /// @throws IOException if the transport is to try again
    public void takeReply(String address, Queued reply, InputStream text) throws IOException {
        String name = ReleaseAddress.virtualServer(address).orElseThrow();
        Optional<String> user = reply.attributes().get(Attributes.ACCOUNT);
        Optional<List<Long>> numbers = DigestReply.numbers(text);
        if (!node.image().virtualServers().containsKey(name)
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
                        .teams(node.image().directory(), user.get())
                        .contains(team))
                .orElse(user.get());
        var call = new QuarantineCall(
                name, user.get(), new QuarantineRequest.UserRelease(mailbox, numbers.get(), reply.deliveryId()));
        int released = node.calls()
                .attempt(QuarantineCall.CALL.within(REPLY_WITHIN), call)
                .asInt();
        String what = released + (released == 1 ? " message" : " messages") + " released";
        Trace.note(reply, Trace.Event.DELIVERED, List.of(address), what);
    }

    private Served served(String name, MailStore store) {
        return served.computeIfAbsent(store, _ -> {
            Site site = new Site(
                    name, node::image, addresses, node.folder().resolve("notices"), own -> stores.view(name, own));
            var control = new QuarantineControl(of(store), site, new StoreScanner(() -> scanners.of(name, store)));
            // The quarantine writes to moderators too: it has the operator's texts and each user's language.
            Reminders reminders = new Reminders(store, site::users, control::tellModerator);
            List<Chore> chores = new ArrayList<>(control.chores());
            chores.add(new Chore(
                    "moderators",
                    Duration.ofMinutes(1),
                    () -> reminders.send(node.clock().instant())));
            return new Served(control, chores, node.background().lightJobRunner("quarantine-" + name));
        });
    }
}
