package org.posthouse.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.posthouse.app.HostNames;
import org.posthouse.app.Keyring;
import org.posthouse.app.ProbeService;
import org.posthouse.app.Secrets;
import org.posthouse.app.TextTable;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Connector;
import org.posthouse.cluster.Connector.Kind;
import org.posthouse.cluster.Connector.Tls;
import org.posthouse.cluster.MailFlowCommand;
import org.posthouse.transport.Probe;
import org.posthouse.wire.LogText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `posthouse connector`: how mail for a domain leaves, and on which terms it comes in.
@Command(
        name = "connector",
        mixinStandardHelpOptions = true,
        description = "Manage smart hosts, partners that must use TLS, and migration routes.")
final class ConnectorCommand extends OperatorCommand {
    private static final String BETWEEN = "[,;\\s]+";

    /// What `add` is told.
    static final class Wanted {
        @Parameters(paramLabel = "NAME", description = "E.g. provider.")
        private String name;

        @Option(
                names = "--domain",
                paramLabel = "DOMAIN",
                description = "example.com, or *.example.com for its subdomains (default: all domains).")
        private List<String> domains = new ArrayList<>();

        @Option(
                names = "--host",
                paramLabel = "HOST[:PORT]",
                description =
                        "The relay hosts, tried in order (default: the domain's MX). Port 25, or 587 with" + " --user.")
        private List<String> hosts = new ArrayList<>();

        @Option(
                names = "--tls",
                paramLabel = "HOW",
                description = "offered, required (any certificate), verified, or implicit (default: verified;"
                        + " implicit on port 465; offered for --migration and for MX delivery without --partner).")
        private Optional<Tls> tls = Optional.empty();

        @Option(
                names = "--user",
                description = "The SMTP AUTH user. The password is prompted for, or read from standard input.")
        private String user = "";

        @Option(
                names = "--network",
                paramLabel = "NETWORK",
                description = "Allow these domains' MX hosts to be in this private network.")
        private List<String> networks = new ArrayList<>();

        @Option(names = "--partner", description = "Also require TLS for mail from these domains.")
        private boolean partner;

        @Option(
                names = "--migration",
                description = "Relay mail for unknown addresses in these local domains to the old server.")
        private boolean migration;

        @Option(
                names = "--from",
                paramLabel = "NETWORK",
                description = "The other side's sending addresses. A partner's mail is accepted only from there; an"
                        + " old server's skips the incoming checks. Neither may relay.")
        private List<String> from = new ArrayList<>();

        /// @param password encrypted
        /// @throws IllegalArgumentException if something is typed wrong
        Connector connector(ClusterImage image, String password) {
            Kind kind = kind();
            int usualPort = tls.equals(Optional.of(Tls.IMPLICIT)) ? 465 : user.isEmpty() ? 25 : 587;
            List<HostNames.Server> servers = each(hosts, host -> HostNames.server(host, usualPort));
            return new Connector(
                    name.toLowerCase(Locale.ROOT),
                    kind,
                    domains(image),
                    servers.stream().map(HostNames.Server::address).toList(),
                    tls(servers),
                    user,
                    password,
                    each(networks, HostNames::network),
                    each(from, HostNames::network));
        }

        private Kind kind() {
            if (partner && migration) {
                throw new IllegalArgumentException("a connector is for a --partner or for a --migration, not for both");
            }
            if (domains.isEmpty() && (migration || (hosts.isEmpty() && tls.isEmpty() && networks.isEmpty()))) {
                throw new IllegalArgumentException("say for which --domain it is, and to which --host its mail goes");
            }
            return partner ? Kind.PARTNER : migration ? Kind.MIGRATION : Kind.SEND;
        }

        private List<String> domains(ClusterImage image) {
            if (migration) {
                return each(domains, domain -> HostNames.ownInAscii(image, domain));
            }
            List<String> patterns = domains.isEmpty() ? List.of(Connector.ALL) : each(domains, HostNames::pattern);
            for (String domain : patterns) {
                if (HostNames.own(image, domain).isPresent()) {
                    throw new IllegalArgumentException("mail for " + domain
                            + " is delivered here; with --migration, that for its unknown addresses goes to the"
                            + " host");
                }
            }
            return patterns;
        }

        private Tls tls(List<HostNames.Server> servers) {
            if (servers.stream().noneMatch(HostNames.Server::implicitTls)) {
                boolean proven = partner || !user.isEmpty() || !(migration || servers.isEmpty());
                return tls.orElse(proven ? Tls.VERIFIED : Tls.OFFERED);
            }
            if (tls.orElse(Tls.IMPLICIT) != Tls.IMPLICIT || !servers.stream().allMatch(HostNames.Server::implicitTls)) {
                throw new IllegalArgumentException(
                        "port 465 and smtps:// mean '--tls implicit', for all hosts of a connector");
            }
            return Tls.IMPLICIT;
        }

        private static <T> List<T> each(List<String> typed, Function<String, T> read) {
            return typed.stream()
                    .flatMap(words -> Stream.of(words.strip().split(BETWEEN)))
                    .map(read)
                    .distinct()
                    .toList();
        }
    }

    /// A connector without its password.
    record Shown(
            String name,
            String kind,
            List<String> domains,
            List<String> hosts,
            String tls,
            String user,
            List<String> networks,
            List<String> from) {
        static Shown of(Connector one) {
            return new Shown(
                    one.name(),
                    one.kind().text(),
                    one.domains(),
                    one.hosts(),
                    one.tls().text(),
                    one.user(),
                    one.networks(),
                    one.from());
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Add a connector. The most specific domain match wins.")
    int add(
            @Mixin DirOption dir,
            @Mixin JsonOption json,
            @Mixin Wanted wanted,
            @Option(names = "--replace", description = "Replace an existing connector of this name.") boolean replace)
            throws IOException {
        try (ClusterControl control = ClusterControl.open(dir.open())) {
            ClusterImage image = control.image();
            Connector connector = wanted.connector(image, ""); // mistakes are told before a password is asked for
            String password = connector.user().isEmpty() ? "" : UserCommand.askPassword();
            if (password.chars().anyMatch(Character::isISOControl)) {
                throw new IOException("a password is one line of text");
            }
            if (!password.isEmpty()) {
                connector = wanted.connector(
                        image, control.call(node -> Secrets.seal(node, Keyring.Purpose.PASSWORD, password)));
            }
            return done(
                    json,
                    control.submit(new MailFlowCommand.AddConnector(connector, replace))
                            .message());
        }
    }

    @Command(name = "remove", mixinStandardHelpOptions = true, description = "Remove a connector.")
    int remove(@Mixin DirOption dir, @Mixin JsonOption json, @Parameters(paramLabel = "NAME") String name)
            throws IOException {
        return submit(dir, json, new MailFlowCommand.RemoveConnector(name.toLowerCase(Locale.ROOT)));
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "List the connectors.")
    int list(@Mixin DirOption dir, @Mixin JsonOption json) throws IOException {
        Collection<Connector> all;
        try (ClusterControl control = ClusterControl.open(dir.open())) {
            all = control.image().mailFlow().connectors().values();
        }
        if (json.wanted()) {
            return sayJson(all.stream().map(Shown::of).toList());
        }
        TextTable table = new TextTable("CONNECTOR", "KIND", "WHAT IT DOES");
        all.forEach(one -> table.row(one.name(), one.kind().text(), one.summary()));
        return say(table);
    }

    /// @param ok whether some server would be given mail
    record Tested(String connector, boolean ok, List<Probe.Step> servers) {}

    @Command(
            name = "test",
            mixinStandardHelpOptions = true,
            description = "Test the connection, TLS and login without sending mail. Exit status 1 if no server is"
                    + " usable.")
    int test(
            @Mixin DirOption dir,
            @Mixin JsonOption json,
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--domain",
                            paramLabel = "DOMAIN",
                            description = "The domain whose MX to test, if the connector has no host (default: its"
                                    + " first).")
                    Optional<String> domain)
            throws IOException {
        try (ClusterControl control = ClusterControl.open(dir.open())) {
            Map<String, Connector> all = control.image().mailFlow().connectors();
            Connector connector = all.get(name.toLowerCase(Locale.ROOT));
            if (connector == null) {
                throw new IOException("no connector " + name + "; there are " + all.keySet());
            }
            String to = domain.map(HostNames::ascii).orElse(connector.domains().getFirst());
            if (connector.hosts().isEmpty() && to.startsWith("*")) {
                throw wrong("say whose MX to try: --domain DOMAIN");
            }
            List<Probe.Step> steps = control.call(node -> ProbeService.test(node, connector.name(), to));
            boolean ok = steps.stream().anyMatch(Probe.Step::ok);
            if (json.wanted()) {
                sayJson(new Tested(connector.name(), ok, steps));
            } else {
                steps.forEach(step -> say((step.ok() ? "ok      " : "failed  ") + LogText.plain(step.text())));
            }
            return ok ? 0 : 1;
        }
    }
}
