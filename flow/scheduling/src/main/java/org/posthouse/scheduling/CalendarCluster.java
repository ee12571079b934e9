package org.posthouse.scheduling;

import org.posthouse.jmap.web.WebSending;
import java.util.Optional;
import java.util.function.Supplier;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.WebResource;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.index.ByteWriter;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.Patience;
import org.posthouse.jmap.web.OutgoingInvitations;
import org.posthouse.wire.TrustedClock;

/// The cluster as a node's scheduling sees it.
public record CalendarCluster(ClusterStores stores, Supplier<ClusterImage> image) implements ServerCalls.Transport {
    private static final String TOPIC = "calendars";

    /// One that also answers other nodes.
    public static CalendarScheduler scheduler(ClusterStores stores, Supplier<ClusterImage> image, WebSending sending) {
        var scheduler = new CalendarScheduler(
                () -> People.of(image.get()),
                new CalendarCluster(stores, image),
                new OutgoingInvitations(server -> sending.of(server).submitter().get()),
                TrustedClock.system().stamps());
        stores.register(
                TOPIC,
                server -> (store, in, out) ->
                        out.blob(scheduler.calls().serve(new ServerCalls.Server(server, store), in.blob())));
        return scheduler;
    }

    @Override
    public byte[] send(String server, byte[] message) {
        return stores.ask(server, TOPIC, new ByteWriter().blob(message)).blob();
    }

    @Override
    public Optional<MailStore> owned(String server) {
        return stores.owned(server);
    }

    @Override
    public <T> Optional<T> briefly(Supplier<T> work) {
        return Patience.briefly(work::get);
    }

    @Override
    public boolean hasCalendars(String server) {
        return Optional.ofNullable(image.get().virtualServers().get(server))
                .filter(WebResource::of)
                .isPresent();
    }
}
