package org.posthouse.bench;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.posthouse.testkit.Dovecot;
import org.posthouse.testkit.Installed;

/// The relays that a front end is measured beside, as far as they are installed: each takes clients in TLS, with the
/// front end's certificate, and brings them to the same node.
final class OtherRelays implements AutoCloseable {
    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final Path NGINX_MAIL = Path.of("/usr/lib/nginx/modules/ngx_mail_module.so");
    private static final Path DOVECOT = Path.of("/usr/sbin/dovecot");
    private static final Path DOVECOT_LOGIN = Path.of("/usr/lib/dovecot/imap-login");

    private final Path folder;
    private final BackEnd backEnd;
    private final PrintWriter out;
    private final List<RelayCosts.Relay> relays = new ArrayList<>();
    private final List<RelayProcess> running = new ArrayList<>();
    private HttpServer authentication;

    /// The node that all bring their clients to.
    ///
    /// @param imap in clear
    /// @param imaps in TLS from the first byte
    /// @param certificates PEM, shown to clients
    /// @param key PEM, belongs to them
    /// @param user who can log in
    record BackEnd(
            InetSocketAddress imap, InetSocketAddress imaps, Path certificates, Path key, RelayCosts.User user) {}

    private OtherRelays(Path folder, BackEnd backEnd, PrintWriter out) {
        this.folder = folder;
        this.backEnd = backEnd;
        this.out = out;
    }

    /// Starts those that are installed, and says of the others why they are left out.
    static OtherRelays start(Path folder, BackEnd backEnd, PrintWriter out) throws IOException {
        OtherRelays others = new OtherRelays(folder, backEnd, out);
        try {
            others.haproxy();
            others.nginx();
            others.dovecot();
            return others;
        } catch (IOException e) {
            others.close();
            throw e;
        }
    }

    /// What was started.
    List<RelayCosts.Relay> relays() {
        return List.copyOf(relays);
    }

    private static Optional<String> missing(Path program, String packages) {
        return Installed.has(program) ? Optional.empty() : Optional.of("is not installed (Debian: " + packages + ")");
    }

    private boolean skipped(String name, Optional<String> reason) {
        reason.ifPresent(why -> out.printf("  %-10s skipped: it %s%n", name, why));
        return reason.isPresent();
    }

    private Path own(String name) throws IOException {
        Path own = Files.createDirectory(folder.resolve(name));
        // Some of their processes run as users of their own.
        return Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void add(String name, String about, Path own, InetSocketAddress address, String... command)
            throws IOException {
        RelayProcess process;
        try {
            process = RelayProcess.start(own, address, backEnd.user(), List.of(command));
        } catch (IOException e) {
            throw new IOException(name + " does not relay: " + e.getMessage(), e);
        }
        running.add(process);
        relays.add(new RelayCosts.Relay(name, address, process::processes));
        out.printf("  %-10s %s%n", name, about);
    }

    private void haproxy() throws IOException {
        String name = "haproxy";
        if (skipped(name, missing(HAPROXY, "haproxy"))) {
            return;
        }
        Path own = own(name);
        InetSocketAddress address = RelayProcess.freeAddress();
        Path both = Files.writeString(
                own.resolve("server.pem"), Files.readString(backEnd.certificates()) + Files.readString(backEnd.key()));
        Path configuration = Files.writeString(own.resolve("haproxy.cfg"), """
                global
                  maxconn 8000
                defaults
                  mode tcp
                  timeout connect 10s
                  timeout client 1h
                  timeout server 1h
                frontend imaps
                  bind 127.0.0.1:%d ssl crt %s
                  default_backend node
                backend node
                  server n1 %s:%d ssl verify none
                """.formatted(
                address.getPort(), both, host(backEnd.imaps()), backEnd.imaps().getPort()));
        add(
                name,
                version(HAPROXY.toString(), "-v") + "; mode tcp, TLS to clients and to the node",
                own,
                address,
                HAPROXY.toString(),
                "-db",
                "-f",
                configuration.toString());
    }

    private void nginx() throws IOException {
        String name = "nginx";
        if (skipped(name, missing(NGINX, "nginx-light").or(() -> missing(NGINX_MAIL, "libnginx-mod-mail")))) {
            return;
        }
        Path own = own(name);
        InetSocketAddress address = RelayProcess.freeAddress();
        authentication = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        // Everybody is let through: the node checks the password that comes with the log-in.
        authentication.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Auth-Status", "OK");
                exchange.getResponseHeaders().set("Auth-Server", host(backEnd.imap()));
                exchange.getResponseHeaders()
                        .set("Auth-Port", Integer.toString(backEnd.imap().getPort()));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        authentication.start();
        Path configuration = Files.writeString(own.resolve("nginx.conf"), """
                load_module %1$s;
                user root;
                worker_processes auto;
                worker_rlimit_nofile 16000;
                error_log %2$s/error.log;
                pid %2$s/nginx.pid;
                daemon off;
                events {
                  worker_connections 8000;
                }
                mail {
                  server_name localhost;
                  auth_http 127.0.0.1:%3$d/;
                  server {
                    listen 127.0.0.1:%4$d ssl;
                    protocol imap;
                    imap_auth login plain;
                    ssl_protocols TLSv1.2 TLSv1.3;
                    ssl_certificate %5$s;
                    ssl_certificate_key %6$s;
                  }
                }
                """.formatted(
                        NGINX_MAIL,
                        own,
                        authentication.getAddress().getPort(),
                        address.getPort(),
                        backEnd.certificates(),
                        backEnd.key()));
        add(
                name,
                version(NGINX.toString(), "-v") + "; mail proxy, TLS to clients only: it has none towards the node",
                own,
                address,
                NGINX.toString(),
                "-p",
                own.toString(),
                "-c",
                configuration.toString());
    }

    private void dovecot() throws IOException {
        String name = "dovecot";
        Optional<String> user = System.getProperty("user.name").equals("root")
                ? Optional.empty()
                : Optional.of("is started here as root only");
        if (skipped(name, missing(DOVECOT_LOGIN, "dovecot-imapd").or(() -> user))) {
            return;
        }
        Path own = own(name);
        InetSocketAddress address = RelayProcess.freeAddress();
        Path configuration = Files.writeString(own.resolve("dovecot.conf"), """
                base_dir = %1$s/run
                state_dir = %1$s/state
                log_path = %1$s/dovecot.log
                protocols = imap
                listen = 127.0.0.1
                ssl = required
                ssl_cert = <%2$s
                ssl_key = <%3$s
                passdb {
                  driver = static
                  args = nopassword=y proxy=y host=%4$s port=%5$d ssl=any-cert
                }
                # As its manual advises for proxies: few processes with many connections each.
                service imap-login {
                  service_count = 0
                  process_min_avail = %6$d
                  client_limit = 4000
                  inet_listener imap {
                    port = 0
                  }
                  inet_listener imaps {
                    port = %7$d
                    ssl = yes
                  }
                }
                service anvil {
                  client_limit = 16000
                }
                service auth {
                  client_limit = 16000
                }
                """.formatted(
                        own,
                        backEnd.certificates(),
                        backEnd.key(),
                        host(backEnd.imaps()),
                        backEnd.imaps().getPort(),
                        Runtime.getRuntime().availableProcessors(),
                        address.getPort()));
        add(
                name,
                "Dovecot " + Dovecot.version() + "; IMAP proxy, TLS to clients and to the node",
                own,
                address,
                DOVECOT.toString(),
                "-F",
                "-c",
                configuration.toString());
    }

    private static String host(InetSocketAddress address) {
        return address.getAddress().getHostAddress();
    }

    /// The first line of what a program says of itself, up to where it begins to tell when it was built.
    private static String version(String... command) throws IOException {
        Process asked = new ProcessBuilder(command).redirectErrorStream(true).start();
        String answer = new String(asked.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        return answer.lines().findFirst().orElse("").replaceFirst(" 20\\d\\d/.*", "");
    }

    @Override
    public void close() {
        running.forEach(RelayProcess::close);
        if (authentication != null) {
            authentication.stop(0);
        }
    }
}
