package org.posthouse.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Debian's rsyslog on loopback, which takes syslog over TLS from a client with a certificate.
public final class Rsyslog implements AutoCloseable {
    private static final String PROGRAM = "/usr/sbin/rsyslogd";

    private final int port = FreePorts.one();
    private final Path folder;
    private Daemon daemon;

    /// @param certificate and `key`: its own, in PEM
    /// @param authority of the client's certificate, in PEM
    /// @param client the name that this certificate must have
    public Rsyslog(Path folder, String certificate, String key, String authority, String client) throws IOException {
        this.folder = Files.createDirectories(folder);
        Files.writeString(folder.resolve("cert.pem"), certificate);
        Files.writeString(folder.resolve("key.pem"), key);
        Files.writeString(folder.resolve("ca.pem"), authority);
        Files.writeString(folder.resolve("received"), "");
        Files.writeString(folder.resolve("rsyslog.conf"), """
                global(workDirectory="FOLDER" DefaultNetstreamDriverCAFile="FOLDER/ca.pem"
                       DefaultNetstreamDriverCertFile="FOLDER/cert.pem" DefaultNetstreamDriverKeyFile="FOLDER/key.pem")
                module(load="imtcp" StreamDriver.Name="gtls" StreamDriver.Mode="1"
                       StreamDriver.AuthMode="x509/name" PermittedPeer="CLIENT")
                template(name="fields" type="string"
                         string="%syslogfacility% %syslogseverity-text% %hostname% %app-name% %msgid% %msg%\\n")
                ruleset(name="remote") { action(type="omfile" file="FOLDER/received" template="fields") }
                input(type="imtcp" address="127.0.0.1" port="PORT" ruleset="remote")
                action(type="omfile" file="FOLDER/own.log")
                """.replace("PORT", Integer.toString(port))
                .replace("CLIENT", client)
                .replace("FOLDER", folder.toString()));
        start();
    }

    /// Why it cannot run here; empty if it can.
    public static Optional<String> missing() {
        return Installed.has(PROGRAM, "/usr/share/doc/rsyslog-gnutls")
                ? Optional.empty()
                : Optional.of("needs rsyslog and rsyslog-gnutls");
    }

    /// Starts it again after [#kill].
    public void start() throws IOException {
        daemon = new Daemon(folder.resolve("output"), PROGRAM, "-n", "-iNONE", "-f", folder + "/rsyslog.conf")
                .awaitPort(port);
    }

    public int port() {
        return port;
    }

    /// Returns each message as it has parsed it: facility, severity, host, application, id and text, between blanks.
    public List<String> received() {
        try {
            String all = Files.readString(folder.resolve("received"));
            return all.substring(0, all.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns once the port is closed. The process counts as ended while its other threads may still hold that.
    public void kill() {
        daemon.close();
        Wait.until("rsyslog's port is closed", () -> {
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return false;
            } catch (SocketException e) {
                return e instanceof ConnectException;
            }
        });
    }

    @Override
    public void close() {
        kill();
    }
}
