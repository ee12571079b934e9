package org.posthouse.services.protocol;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.ClientProtocol;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Setting;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.directory.Directory;
import org.posthouse.directory.LoginGuard;
import org.posthouse.feature.ServiceContext;
import org.posthouse.link.LinkServices;
import org.posthouse.session.Login;
import org.posthouse.session.SessionServer;
import org.posthouse.session.SessionService;
import org.posthouse.wire.Listener;

/// A resource type that a virtual server may lack, and whose sessions front ends keep. Its log-ins and limits are those
/// of IMAP.
public abstract class SessionType extends MailServices.Type {
    final MailServices mail;
    private final ClientProtocol protocol;
    private final Supplier<ClusterImage> image;
    private final Map<String, Sessions> opened = new ConcurrentHashMap<>();

    SessionType(
            ClientProtocol protocol,
            String what,
            List<Setting<?>> properties,
            MailServices mail,
            Supplier<ClusterImage> image) {
        super(protocol.resourceType(), what, properties);
        this.protocol = protocol;
        this.mail = mail;
        this.image = image;
    }

    /// Offers its link services: sessions for front ends, and whatever else it has.
    public abstract void register(LinkServices services);

    /// @param refusing answers those who are not served here
    /// @param notOffered for the users of a virtual server that has no such resource
    final void register(LinkServices services, SessionServer refusing, Login.Outcome notOffered) {
        SessionService service = new SessionService(
                refusing,
                virtualServer -> lacking(virtualServer)
                        ? Optional.of(new SessionService.Served(refusing, new NotOffered(mail.guard(), notOffered)))
                        : Optional.ofNullable(opened.get(virtualServer))
                                .filter(Sessions::looksAlive)
                                .map(resource -> new SessionService.Served(resource.server, resource.login)));
        services.register(refusing.protocol().name(), LinkServices::nodesAndFrontEnds, service);
    }

    private boolean lacking(String virtualServer) {
        VirtualServer known = image.get().virtualServers().get(virtualServer);
        return known != null
                && known.resources().values().stream()
                        .noneMatch(resource -> resource.type().equals(facts().name()));
    }

    /// Who is logged in here.
    public final Stream<SessionServer.Listed> sessions() {
        return opened.values().stream().flatMap(resource -> resource.server.loggedIn().stream());
    }

    /// That a virtual server lacks the resource is told only to who knows the password: it shows that the user exists.
    private record NotOffered(LoginGuard guard, Outcome answer) implements Login {
        @Override
        public Outcome logIn(Attempt attempt) {
            try {
                return guard.logIn(attempt.credentials().from(attempt.remote())) instanceof Directory.LogIn.Accepted
                        ? answer
                        : new Refused();
            } catch (IOException _) {
                return MailboxLogin.NO_DIRECTORY;
            }
        }

        @Override
        public Outcome goOn(String user) {
            return new Refused();
        }
    }

    /// The resource of one virtual server.
    class Sessions extends MailServices.Mail {
        private final String virtualServer;
        private final SessionServer server;
        private final Login login;
        private final Future<?> reviews;

        Sessions(ServiceContext context, SessionServer server, Login login, Listener.Farewell farewell)
                throws IOException {
            mail.super(context, protocol);
            this.virtualServer = context.virtualServer();
            this.server = server;
            this.login = login;
            for (int port : MailServices.ports(context, MailServices.PORT)) {
                listen(new Door(port, false, farewell, client -> server.serve(client, login)));
            }
            for (int port : MailServices.ports(context, MailServices.TLS_PORT)) {
                listen(new Door(port, true, farewell, client -> server.serve(client, login)));
            }
            reviews = MailServices.REVIEWS.scheduleWithFixedDelay(server::review, 1, 1, TimeUnit.SECONDS);
            opened.put(virtualServer, this);
        }

        @Override
        final void dismiss() {
            server.dismiss(DISMISS_WITHIN);
        }

        @Override
        public void close() {
            opened.remove(virtualServer, this);
            reviews.cancel(false);
            dismiss();
            super.close();
        }
    }
}
