package org.posthouse.services.protocol;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.posthouse.cluster.ClientProtocol;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan.PlannedServer;
import org.posthouse.cluster.SieveOffer;
import org.posthouse.feature.ServiceContext;
import org.posthouse.link.LinkServices;
import org.posthouse.managesieve.ManageSieveServer;

/// The resource type `managesieve`. Scripts run at delivery whether or not a virtual server has it.
public final class ManageSieveType extends SessionType {
    private final String node;

    public ManageSieveType(String node, MailServices mail, Supplier<ClusterImage> image) {
        super(
                ClientProtocol.SIEVE,
                "ManageSieve, by which clients edit mail rules.",
                List.of(MailServices.port(
                        MailServices.PORT, "a port to listen on, with STARTTLS; none to serve front ends only")),
                mail,
                image);
        this.node = node;
    }

    /// A virtual server of a new cluster, with ManageSieve.
    public static PlannedServer addedTo(PlannedServer server) {
        return MailServices.with(server, "managesieve", SieveOffer.TYPE, Map.of());
    }

    /// A new one of a running cluster, with ManageSieve if another has it.
    public static PlannedServer addedTo(PlannedServer server, ClusterImage image) {
        return SieveOffer.of(image).offered() ? addedTo(server) : server;
    }

    @Override
    public Resource open(ServiceContext context) throws IOException {
        return new Sessions(context, server(context.virtualServer()), mail.login(context), ManageSieveServer::farewell);
    }

    @Override
    public void register(LinkServices services) {
        register(services, server(node), ManageSieveServer.NOT_OFFERED);
    }

    private ManageSieveServer server(String name) {
        return new ManageSieveServer(mail.imapSettings(name).rules());
    }
}
