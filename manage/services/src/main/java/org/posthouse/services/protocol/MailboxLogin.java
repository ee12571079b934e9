package org.posthouse.services.protocol;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.posthouse.cluster.Certificates;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.Directory;
import org.posthouse.directory.Directory.LogIn;
import org.posthouse.directory.LoginGuard;
import org.posthouse.feature.ServiceContext;
import org.posthouse.login.ScramSalt;
import org.posthouse.mailstore.StoreException;
import org.posthouse.migration.ImportAccount;
import org.posthouse.migration.RemoteLogins;
import org.posthouse.quarantine.learning.JunkMoves;
import org.posthouse.services.scanning.SpamLearning;
import org.posthouse.session.Login;
import org.posthouse.session.SessionService;
import org.posthouse.session.TicketRule;
import org.posthouse.wire.TrustedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Who is served by IMAP or POP3 of one virtual server on this node, and for how long.
///
/// @param image as this node has it
public record MailboxLogin(
        ServiceContext context,
        Directory directory,
        LoginGuard guard,
        Supplier<ClusterImage> image,
        RemoteLogins remote)
        implements Login {
    /// After an upgrade. Longer than a front end keeps a session that has no owner.
    private static final Duration UNSIGNED_TAKEN_FOR = Duration.ofMinutes(5);

    static final Outcome NO_DIRECTORY = new Unavailable("The directory does not answer now, try again");
    private static final Logger LOG = LoggerFactory.getLogger(MailboxLogin.class);

    @Override
    public Outcome logIn(Attempt attempt) {
        try {
            return switch (guard.logIn(attempt.credentials().from(attempt.remote()))) {
                case LogIn.Refused() -> new Refused();
                case LogIn.Accepted(User user, String signature) -> {
                    Outcome here = serve(user, signature);
                    yield here instanceof Serve
                            ? remote.route(user, signature, attempt).orElse(here)
                            : here;
                }
            };
        } catch (IOException e) {
            LOG.warn("cannot check the log-in of {} now: {}", attempt.user(), e.toString());
            return NO_DIRECTORY;
        }
    }

    @Override
    public Outcome goOn(String user) {
        try {
            return directory
                    .enabled(user)
                    .filter(this::worksHere)
                    .map(known -> serve(known, ""))
                    .orElseGet(Refused::new);
        } catch (IOException e) {
            LOG.warn("cannot look up {} now: {}", user, e.toString());
            return NO_DIRECTORY;
        }
    }

    private boolean worksHere(User user) {
        return ImportAccount.stage(image.get(), user).servedHere();
    }

    private Outcome serve(User user, String signature) {
        if (!user.virtualServer().equals(context.virtualServer())) {
            return new Unavailable(SessionService.MOVING);
        }
        try {
            context.store().enter();
            var store = new JunkMoves(context.store().of(user.address()), () -> SpamLearning.enabled(image.get()));
            return new Serve(user.address(), store, signature, user.generation());
        } catch (StoreException e) {
            LOG.info("{}: logins unavailable: {}", context.virtualServer(), e.getMessage());
            return new Unavailable("Mailboxes are not available here now, try again");
        }
    }

    @Override
    public ScramSalt salt(String user) throws IOException {
        return directory.salt(user);
    }

    @Override
    public boolean signedOut(String user, long generation) {
        User known = image.get().directory().users().get(user);
        return known == null || !known.enabled() || known.generation() > generation || !worksHere(known);
    }

    @Override
    public boolean hasMoved(String user) {
        User known = image.get().directory().users().get(user);
        return known != null && !known.virtualServer().equals(context.virtualServer());
    }

    @Override
    public TicketRule tickets() {
        return tickets(image.get(), TrustedClock.system().millis());
    }

    public static TicketRule tickets(ClusterImage image, long now) {
        if (image.featureLevel() < Certificates.SIGNED_LEVEL) {
            return TicketRule.GIVE_UNSIGNED;
        }
        return now - image.certificates().signedSince() < UNSIGNED_TAKEN_FOR.toMillis()
                ? TicketRule.TAKE_UNSIGNED
                : TicketRule.SIGNED_ONLY;
    }
}
