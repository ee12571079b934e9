package org.posthouse.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.link.Link;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.mailstore.HeldMail;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.StoreRuntime;
import org.posthouse.mailstore.StoreService;
import org.posthouse.mailstore.UserMail;
import org.posthouse.mailstore.remote.StoreAnswers;
import org.posthouse.mailstore.salvage.Ancestry;
import org.posthouse.mailstore.salvage.Salvage;

/// Takes salvaged mail to the owner of each account's present virtual server.
/// The requests name accounts as the store does, so mail never reaches the next holder of an address.
///
/// @param owned the mail of a virtual server, while this node owns it
record SalvageHomes(
        Supplier<ClusterMember> cluster, Ancestries ancestries, Function<String, Optional<StoreService>> owned) {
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
                ? Ancestry.of(owned.apply(group)
                        .orElseThrow(() -> offline(group))
                        .source()
                        .group())
                : ancestries.of(owner, group).orElseThrow(() -> new IOException(owner + " runs an earlier release"));
    }

    private static String owner(ClusterImage image, String group) throws IOException {
        return Optional.ofNullable(image.virtualServers().get(group))
                .flatMap(VirtualServer::opened)
                .orElseThrow(() -> offline(group))
                .node();
    }

    /// The homes of the accounts that were in one virtual server.
    Salvage.Homes of(String group) throws IOException {
        Map<String, String> servers = new HashMap<>(Map.of(Mailbox.SHARED, group, Mailbox.PUBLIC, group));
        cluster.get().linearizable(IMAGE_WITHIN).directory().users().values().forEach(user -> {
            servers.put(user.storedAs(), user.virtualServer());
            servers.put(HeldMail.account(user.storedAs()), user.virtualServer());
        });
        return account -> Optional.ofNullable(servers.get(account))
                .map(server -> new Salvage.Home(
                        server,
                        new UserMail(
                                request -> send(server, request),
                                account,
                                account,
                                CALL.timeout(),
                                StoreRuntime.system())));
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
