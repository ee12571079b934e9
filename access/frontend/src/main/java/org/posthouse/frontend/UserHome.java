package org.posthouse.frontend;

import java.io.IOException;
import java.time.Duration;
import org.posthouse.directory.DirectoryClient;
import org.posthouse.session.Owners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The virtual server that holds the mail of a session's user, which a move changes. For one thread.
final class UserHome implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(UserHome.class);
    private static final Duration LOOKUP_WITHIN = Duration.ofMillis(300);

    private final Locator locator;
    private final Routes routes;
    private final String user;
    private String virtualServer;
    private Runnable routeChanged;
    private Owners.Watch watch;

    UserHome(Locator locator, Routes routes, String user, String virtualServer) {
        this.locator = locator;
        this.routes = routes;
        this.user = user;
        this.virtualServer = virtualServer;
    }

    String virtualServer() {
        return virtualServer;
    }

    /// Calls back when the route to the user's virtual server changes, until this is closed.
    void watch(Runnable changed) {
        routeChanged = changed;
        watch = routes.watch(virtualServer, changed);
    }

    /// Asks the directory again.
    ///
    /// @param anew whether a cached answer will not do
    /// @return whether the user has moved
    boolean follow(boolean anew) {
        if (anew) {
            locator.forget(user);
        }
        try {
            DirectoryClient.Located located = locator.locate(user, LOOKUP_WITHIN);
            if (located.kind() != DirectoryClient.Kind.LOCAL
                    || located.virtualServer().equals(virtualServer)) {
                return false;
            }
            watch.close();
            virtualServer = located.virtualServer();
            watch(routeChanged);
            return true;
        } catch (IOException e) {
            log.debug("Lookup of {} failed, will retry: {}", user, e.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
