package org.posthouse.resources;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.posthouse.cluster.Programs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// As whom an outside program runs.
///
/// @param prefix the words before a command that have it run so
/// @param environment what tells it who it is
public record ProgramAccount(List<String> prefix, Map<String, String> environment) {
    /// As the node itself.
    static final ProgramAccount NODE = new ProgramAccount(List.of(), Map.of());

    /// What [Programs#UNPRIVILEGED] means: the first of these that the machine has.
    private static final List<String> UNPRIVILEGED = List.of("posthouse-service", "nobody");

    private static final int PASSWD_FIELDS = 7;
    private static final long FOUND_WITHIN_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(ProgramAccount.class);

    /// @param user see [Programs#USER]
    /// @throws IOException if there is no such account, or the node cannot change to it
    public static ProgramAccount of(String user) throws IOException {
        String own = System.getProperty("user.name");
        if (user.isEmpty() || user.equals(own)) {
            return NODE;
        }
        boolean unprivileged = user.equals(Programs.UNPRIVILEGED);
        if (!own.equals("root")) {
            if (!unprivileged) {
                throw new IOException("this node runs as " + own + ", and only root can run a program as " + user);
            }
            LOG.warn("A program runs as {} and can read this node's mail: only root can change accounts", own);
            return NODE;
        }
        for (String name : unprivileged ? UNPRIVILEGED : List.of(user)) {
            String[] entry = passwd(name);
            if (entry.length == PASSWD_FIELDS) {
                return new ProgramAccount(
                        List.of(
                                "setpriv",
                                "--reuid=" + entry[2],
                                "--regid=" + entry[3],
                                "--init-groups",
                                "--inh-caps=-all",
                                "--no-new-privs"),
                        Map.of("HOME", entry[5], "USER", name, "LOGNAME", name));
            }
        }
        throw new IOException("this machine has no account " + (unprivileged ? UNPRIVILEGED.getFirst() : user));
    }

    /// The fields of passwd(5), wherever the machine keeps its accounts.
    private static String[] passwd(String name) throws IOException {
        Process asked = new ProcessBuilder("getent", "passwd", name).start();
        try {
            if (!asked.waitFor(FOUND_WITHIN_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("lookup of account " + name + " timed out");
            }
            return new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(":", -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            asked.destroyForcibly();
        }
    }
}
