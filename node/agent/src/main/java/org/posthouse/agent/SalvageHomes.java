package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.recovery.CopyRepair;
import org.posthouse.cluster.recovery.MailCopy;
import org.posthouse.link.Link;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.apply.Ancestry;
import org.posthouse.mailstore.erased.Tombstones;
import org.posthouse.mailstore.move.StoredCopy;
import org.posthouse.mailstore.remote.StoreAnswers;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.salvage.Salvage;
import org.posthouse.mailstore.service.StoreService;

/// Takes salvaged mail to the owner of each account's present virtual server.
/// The requests name accounts as the store does, so mail never reaches the next holder of an address.
///
/// @param owned the mail of a virtual server, while this node owns it
record SalvageHomes(
        Supplier<ClusterMember> cluster,
        Ancestries ancestries,
        Function<String, Optional<StoreService>> owned,
        ForkSettlement settlement,
        Supplier<MoveInquiry> inquiry) {
    private static final Duration IMAGE_WITHIN = Duration.ofSeconds(2);

    static final LinkCall<Parcel, byte[]> CALL = LinkCall.of(
            "salvage",
            new RequestCodec<Parcel>(
                    parcel -> new RequestCodec.Encoded(Map.of("group", parcel.group()), parcel.request()),
                    (head, body) -> new Parcel(head.field("group"), body)),
            Codec.BYTES);

    /// A request of [UserMail] for one virtual server.
    record Parcel(String group, byte[] request) {}

    Offer offer() {
        return CALL.answeredBy((_, parcel) -> StoreAnswers.answer(
                owned.apply(parcel.group()).orElseThrow(() -> offline(parcel.group())), parcel.request()));
    }

    private static IOException offline(String group) {
        return new IOException(group + " is not online");
    }

    /// The ancestry of a virtual server's owner.
    Ancestry ancestry(String group) throws IOException {
        String owner = owner(cluster.get().linearizable(IMAGE_WITHIN), group);
        return owned.apply(group).isPresent()
                ? owned.apply(group)
                        .orElseThrow(() -> offline(group))
                        .source()
                        .group()
                        .ancestry()
                : ancestries.of(owner, group);
    }

    private static String owner(ClusterImage image, String group) throws IOException {
        return Optional.ofNullable(image.virtualServers().get(group))
                .flatMap(VirtualServer::opened)
                .orElseThrow(() -> offline(group))
                .node();
    }

    /// What an outvoted replica has of the moves that its group now has at another step.
    Map<MailCopy.Scope, MailCopy> lostMoves(String group, StoreSource outvoted) throws IOException {
        VirtualServer server = cluster.get().image().virtualServers().get(group);
        Map<MailCopy.Scope, MailCopy> lost = new LinkedHashMap<>();
        for (var some : MailCopies.scopes(outvoted)
                .gather(Gatherers.windowFixed(MoveInquiry.SCOPES_AT_ONCE))
                .toList()) {
            List<MailCopy> own = MailCopies.read(outvoted, some);
            List<MailCopy> present = inquiry.get().copies(server, some).orElseThrow(() -> offline(group));
            for (int at = 0; at < some.size(); at++) {
                if (own.get(at).attempt() != present.get(at).attempt()
                        || own.get(at).state() != present.get(at).state()) {
                    lost.put(some.get(at), own.get(at));
                }
            }
        }
        return lost;
    }

    /// Where an outvoted replica's moved folders are now. Namesakes have other mailbox numbers.
    ///
    /// @throws IOException until its [#lostMoves] are settled
    Map<MoveScope, String> settledFolders(StoreSource outvoted, Map<MailCopy.Scope, MailCopy> lost) throws IOException {
        boolean pending = !lost.isEmpty() && settlement.pending();
        ClusterImage image = cluster.get().image();
        if (pending || CopyRepair.all(image).stream().map(CopyRepair::scope).anyMatch(lost::containsKey)) {
            throw new IOException("its moves are not settled yet; that needs all virtual servers");
        }
        Map<MoveScope, Set<Long>> numbers = StoredCopy.hiddenFolders(outvoted);
        lost.keySet().stream()
                .filter(scope -> !scope.folder().isEmpty())
                .forEach(scope -> numbers.computeIfAbsent(MailCopies.stored(scope), _ -> new HashSet<>())
                        .addAll(lost.get(scope).modSeqs().keySet()));
        Map<MoveScope, String> places = new HashMap<>();
        for (MoveScope folder : numbers.keySet()) {
            var scope = new MailCopy.Scope(folder.owner(), folder.folder());
            inquiry.get().everywhere(image, List.of(scope)).get(scope).entrySet().stream()
                    .filter(copy ->
                            !Collections.disjoint(copy.getValue().modSeqs().keySet(), numbers.get(folder)))
                    .max(Comparator.comparing(copy -> copy.getValue().state()))
                    .ifPresent(copy -> places.put(folder, copy.getKey()));
        }
        return places;
    }

    /// The homes of the accounts that were in one virtual server.
    ///
    /// @param moved the storage groups of folders and removed users that have left it
    Salvage.Homes of(String group, Map<MoveScope, String> moved) throws IOException {
        Map<String, String> servers = new HashMap<>(Map.of(Mailbox.SHARED, group, Mailbox.PUBLIC, group));
        moved.keySet().stream()
                .filter(MoveScope::isUser)
                .forEach(user -> user.owners().forEach(owner -> servers.put(owner, moved.get(user))));
        cluster.get().linearizable(IMAGE_WITHIN).directory().users().values().forEach(user -> {
            servers.put(user.storedAs(), user.virtualServer());
            servers.put(HeldMail.account(user.storedAs()), user.virtualServer());
        });
        return new Salvage.Homes() {
            @Override
            public Optional<Salvage.Home> of(MoveScope account) {
                return Optional.ofNullable(
                                account.isUser() ? servers.get(account.owner()) : moved.getOrDefault(account, group))
                        .map(server -> new Salvage.Home(server, mail(server, account.owner())));
            }

            @Override
            public Tombstones erased() throws IOException {
                return erasures();
            }
        };
    }

    /// Entries stay where they were made, also when their user moves.
    private Tombstones erasures() throws IOException {
        ClusterImage image = cluster.get().linearizable(IMAGE_WITHIN);
        Tombstones erasures = new Tombstones();
        erasures.addUsers(image);
        for (var server : image.virtualServers().entrySet()) {
            if (image.has(Capability.ERASURE) && server.getValue().opened().isPresent()) {
                erasures.addMail(mail(server.getKey(), Mailbox.SHARED));
            }
        }
        return erasures;
    }

    private UserMail mail(String server, String account) {
        return new UserMail(request -> send(server, request), account, account, CALL.timeout(), StoreRuntime.system());
    }

    private byte[] send(String group, byte[] request) throws IOException {
        Optional<StoreService> here = owned.apply(group);
        if (here.isPresent()) {
            return StoreAnswers.answer(here.get(), request);
        }
        Link owner = ancestries.links().await("node:" + owner(cluster.get().image(), group), Duration.ZERO);
        return CALL.ask(owner, new Parcel(group, request));
    }
}
