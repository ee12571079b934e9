package org.posthouse.services.protocol;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.posthouse.cluster.ClientProtocol;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.FirstPlan.PlannedServer;
import org.posthouse.cluster.MailSettings;
import org.posthouse.cluster.Pop3Offer;
import org.posthouse.cluster.Setting;
import org.posthouse.feature.ServiceContext;
import org.posthouse.link.LinkServices;
import org.posthouse.pop3.Pop3Policy;
import org.posthouse.pop3.Pop3Server;

/// The resource type `pop3`.
public final class Pop3Type extends SessionType {
    private static final Setting<Boolean> DOWNGRADE = Setting.ofResource(
                    "downgrade",
                    "whether headers in UTF-8 are put into ASCII for clients that do not ask for UTF-8 (on, off)",
                    "off",
                    "on|off")
            .as("on"::equals)
            .live();
    private static final List<Setting<?>> PROPERTIES = List.of(
            MailServices.port(MailServices.PORT, "a port to listen on, with STLS; none to serve front ends only"),
            MailServices.port(MailServices.TLS_PORT, "a port to listen on in TLS from the first byte"),
            Pop3Offer.LOGIN_DELAY,
            Pop3Offer.EXPIRE,
            DOWNGRADE);

    private final String node;

    public Pop3Type(String node, MailServices mail, Supplier<ClusterImage> image) {
        super(
                ClientProtocol.POP3,
                "POP3 for clients, on ports of its own and for what front ends bring.",
                PROPERTIES,
                mail,
                image);
        this.node = node;
    }

    /// A new virtual server, with POP3 if the cluster's setting says so.
    public static PlannedServer addedTo(PlannedServer server, ClusterImage image) {
        return image.settings().get(MailSettings.POP3)
                ? MailServices.with(server, "pop3", Pop3Offer.TYPE, Map.of())
                : server;
    }

    @Override
    public Resource open(ServiceContext context) throws IOException {
        Pop3Server server =
                new Pop3Server(mail.imapSettings(context.virtualServer()).rules(), () -> {
                    Pop3Offer set = Pop3Offer.of(0, List.of(context.current().get()));
                    return new Pop3Policy(set.loginDelaySeconds(), set.expireDays(), context.get(DOWNGRADE));
                });
        return new Sessions(context, server, mail.login(context), Pop3Server::farewell);
    }

    @Override
    public void register(LinkServices services) {
        register(
                services,
                new Pop3Server(mail.imapSettings(node).rules(), () -> Pop3Policy.DEFAULT),
                Pop3Server.NOT_OFFERED);
    }
}
