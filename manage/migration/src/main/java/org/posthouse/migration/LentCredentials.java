package org.posthouse.migration;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.Addresses;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Tenants;

/// Limits what a tenant can do with a master password or OAuth credentials that the host has stored for it. At the old
/// server they may open the mailboxes of all the host's customers.
final class LentCredentials {
    /// Has none of the signs by which servers take a login name apart, such as `*`, `%` and `/`.
    private static final Pattern PLAIN_ADDRESS = Pattern.compile("[\\p{L}\\p{N}._+'-]+@[\\p{L}\\p{N}.-]+");

    private LentCredentials() {}

    private static boolean areAt(RemoteServer server) {
        return !server.tenant().isEmpty() && server.opensAll() && !server.ownSecret();
    }

    /// Refuses a login that may be somebody else's. Only the host can tell whose a login is that is no address.
    ///
    /// @param byTenant whether a tenant's administrator has chosen the login
    static void checkLogin(ClusterImage image, RemoteServer server, User user, String login, boolean byTenant)
            throws IOException {
        if (!areAt(server)) {
            return;
        }
        DirectoryImage directory = image.directory();
        String holder = login.contains("@")
                ? Tenants.nameOf(directory, Addresses.spelledAsIn(directory, login.toLowerCase(Locale.ROOT)))
                : Tenants.HOST;
        boolean allowed = holder.equals(server.tenant())
                ? !byTenant || PLAIN_ADDRESS.matcher(login).matches()
                : !byTenant && holder.equals(Tenants.HOST);
        if (!allowed || !server.serves(image, user)) {
            throw new IOException("the host's credentials for " + server.url()
                    + " open only addresses in the domains of tenant " + server.tenant()
                    + "; ask a cluster administrator to import " + user.address() + ", or give your own credentials");
        }
        if (byTenant && server.masterUser().contains("%n")) {
            throw new IOException("logins at " + server.url() + " have no domain that shows whose they are; ask a"
                    + " cluster administrator to import " + user.address() + ", or give your own credentials");
        }
    }

    /// Refuses a tenant's change that would show the host's secret to another server, or use it under another name.
    static void checkChange(RemoteServer known, RemoteServer wanted) throws IOException {
        if (areAt(wanted)
                && !(wanted.masterUser().equals(known.masterUser())
                        && wanted.authorities().equals(known.authorities())
                        && (known.legacyTls() || !wanted.legacyTls()))) {
            throw new IOException("only a cluster administrator may change the master user, --ca or --min-tls of "
                    + wanted.url() + " while it has the host's credentials");
        }
    }
}
