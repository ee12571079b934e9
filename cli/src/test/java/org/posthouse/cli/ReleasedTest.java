package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.agent.FormatHold;
import org.posthouse.app.ClusterFolder;
import org.posthouse.app.DetachedProcesses;
import org.posthouse.app.FrontEndProcess;
import org.posthouse.app.FrontEndSetup;
import org.posthouse.app.NodeProcess;
import org.posthouse.app.NodeSetup;
import org.posthouse.app.Reports;
import org.posthouse.app.Subprocess;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.frontend.FrontEndSettings.Port;
import org.posthouse.testkit.FreePorts;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.HttpConnection;
import org.posthouse.wire.ServerTrust;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Folders of sample clusters that earlier releases wrote open with the whole program, and the first release's
/// commands, options and JSON fields are still there. Certificates that have expired are renewed at the start, as
/// those of 79f4dc9 are already. The nodes' ports are part of what is stored.
@Timeout(600)
class ReleasedTest {
    private static final Path RELEASED =
            Path.of(System.getProperty("posthouse.root"), "cli/src/test/resources/released");
    private static final String FIRST = "05828d2";
    private static final CommandLine POSTHOUSE = Main.commandLine();

    @TempDir
    private Path top;

    private final List<AutoCloseable> running = new ArrayList<>();
    private InetSocketAddress imap;
    private InetSocketAddress https;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : running.reversed()) {
            each.close();
        }
    }

    @Test
    void theFirstReleaseOpensAndAnswersWithItsFields() throws Exception {
        ClusterFolder folder = unpack(FIRST);
        ClusterControl control = start(folder);
        control.await(
                Wait.PATIENCE,
                "the new format",
                status -> ClusterStatusCommand.well(status)
                        && control.image().featureLevel() == ClusterImage.FEATURE_LEVEL);
        assertMail(FIRST);
        for (String line : Files.readAllLines(RELEASED.resolve(FIRST + ".fields"))) {
            String[] parts = line.split(": ");
            if (line.startsWith("front-end address")) {
                // No machine has that interface, so the address is only listed.
                Typed.on(POSTHOUSE, folder.dir(), "front-end address add 192.0.2.10/24 --interface nowhere0 --no-wait")
                        .done();
            }
            Typed typed = Typed.on(
                    POSTHOUSE,
                    Stream.of((parts[0] + (line.startsWith("plan") ? "" : " --dir DIR")).split(" "))
                            .map(word -> word.equals("DIR")
                                    ? folder.dir().toString()
                                    : word.replace("RELEASED", RELEASED.toString())));
            Set<String> fields = new TreeSet<>();
            addFields("", Reports.JSON.readTree(typed.out()), fields);
            assertThat(fields).as(parts[0] + typed.err()).contains(parts[1].split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource({"d518196, 6, false", "c30f4f6, 9, true", "79f4dc9, 10, true"})
    void aLaterFormatOpensAndStaysUntilTheUpgradeIsFinished(String commit, int level, boolean queued) throws Exception {
        ClusterFolder folder = unpack(commit);
        FormatHold.write(folder.process("n1"), level);
        ClusterControl control = start(folder);
        assertMail(commit);
        assertThat(Typed.on(POSTHOUSE, folder.dir(), "upgrade --check").done()).contains("uses format " + level + ".");
        Typed.on(POSTHOUSE, folder.dir(), "upgrade --finish").done();
        assertThat(control.image().featureLevel()).isEqualTo(ClusterImage.FEATURE_LEVEL);
        assertMail(commit);
        if (queued) {
            Wait.until(
                    "the queue is shown",
                    () -> Typed.on(POSTHOUSE, folder.dir(), "queue list").out().contains("example.net"));
        }
    }

    @Test
    void mailDeletedAtStoreLevel5ComesBack() throws Exception {
        ClusterFolder folder = unpack("397cc3a");
        var _ = start(folder);
        assertMail("397cc3a");
        assertThat(Typed.on(POSTHOUSE, folder.dir(), "undelete restore user1 --all")
                        .done())
                .contains("2 messages restored");
    }

    /// JMAP clients keep ids for good, so they are part of the format.
    @Test
    void publicFoldersAndWhatJmapKeepsAreThere() throws Exception {
        String commit = "4200d19";
        ClusterFolder folder = unpack(commit);
        var _ = start(folder);
        assertMail(commit);
        assertThat(Typed.on(POSTHOUSE, folder.dir(), "folder list --json").done())
                .contains("firm.talk", "talk@example.org", "author");
        for (JsonNode call :
                Reports.JSON.readTree(RELEASED.resolve(commit + ".jmap").toFile())) {
            assertThat(jmap(call.get("request")).at("/methodResponses/0/1/list"))
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(call.get("list"));
        }
    }

    /// A line has a command, its least and most parameters, and its options: `=` takes a value, `!` is required.
    @Test
    void commandsAndOptionsAreStillThere() throws IOException {
        for (String line : Files.readAllLines(RELEASED.resolve(FIRST + ".commands"))) {
            String[] parts = line.split(":", -1);
            CommandLine command = POSTHOUSE;
            for (String word : parts[0].split(" ")) {
                assertThat(command.getSubcommands()).as(line).containsKey(word);
                command = command.getSubcommands().get(word);
            }
            CommandSpec spec = command.getCommandSpec();
            assertThat(spec.positionalParameters().stream()
                            .mapToLong(one -> one.arity().min())
                            .sum())
                    .as(line)
                    .isLessThanOrEqualTo(Long.parseLong(parts[1]));
            assertThat(spec.positionalParameters().stream()
                            .mapToLong(one -> one.arity().max())
                            .sum())
                    .as(line)
                    .isGreaterThanOrEqualTo(Long.parseLong(parts[2]));
            for (String word : parts[3].split(" ")) {
                OptionSpec option = spec.optionsMap().get(word.replaceAll("[=!]", ""));
                assertThat(option).as(parts[0] + " " + word).isNotNull();
                assertThat(
                                word.contains("=")
                                        ? option.arity().max() > 0
                                        : option.arity().min() == 0)
                        .as(parts[0] + " " + word)
                        .isTrue();
            }
            spec.options().stream()
                    .filter(option -> option.required() && option.group() == null)
                    .forEach(option -> assertThat(line).containsPattern(option.longestName() + "=?!"));
        }
    }

    private static void addFields(String path, JsonNode value, Set<String> fields) {
        fields.add(path + "=" + value.getNodeType().name().toLowerCase(Locale.ROOT));
        if (value.isArray()) {
            value.forEach(item -> addFields(path + "[]", item, fields));
        }
        value.forEachEntry((name, item) -> addFields(path + "." + name, item, fields));
    }

    private ClusterFolder unpack(String commit) throws IOException {
        Subprocess.run(
                List.of("tar", "-xof", RELEASED.resolve(commit + ".tar.xz").toString(), "-C", top.toString()));
        return ClusterFolder.find(top.resolve("data")).orElseThrow();
    }

    private ClusterControl start(ClusterFolder folder) throws IOException {
        for (String node : folder.sample().nodeNames()) {
            NodeSetup setup = folder.node(node);
            Wait.until("the stored ports are free", () -> folder.listening().stream()
                    .filter(at -> at.getHostString().equals(setup.address()))
                    .allMatch(at ->
                            SetupNetwork.obstacle(setup.address(), at.getPort()).isEmpty()));
            running.add(NodeProcess.start(setup, RemoteCommands::new));
        }
        imap = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
        https = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
        FrontEndSetup f1 = folder.frontEnd("f1");
        running.add(FrontEndProcess.start(new FrontEndSetup(
                f1.name(),
                f1.folder(),
                f1.authority(),
                f1.nodes(),
                new TreeMap<>(Map.of(Port.IMAP, imap, Port.HTTPS, https)),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                f1.hostName(),
                f1.domain(),
                true)));
        for (String name : folder.processes()) {
            DetachedProcesses.note(folder.process(name), ProcessHandle.current());
        }
        ClusterControl control = ClusterControl.open(folder);
        running.add(control);
        control.awaitReport(Wait.PATIENCE);
        control.await(Wait.PATIENCE, "the start of f1", status -> FrontEndCommand.heard(status, "f1"));
        return control;
    }

    private void assertMail(String commit) throws Exception {
        JsonNode users =
                Reports.JSON.readTree(RELEASED.resolve(commit + ".json").toFile());
        for (var user : users.properties()) {
            try (ImapClient client = ImapClient.login(imap, user.getKey(), "secret", Wait.PATIENCE)) {
                for (var box : user.getValue().get("boxes").properties()) {
                    assertThat(mailbox(client, box.getKey()))
                            .as(user.getKey() + " " + box.getKey())
                            .isEqualTo(box.getValue());
                }
                assertThat(client.command("LSUB \"\" *"))
                        .filteredOn(response -> response.text().contains("LSUB ("))
                        .hasSize(user.getValue().get("subscribed").asInt());
            }
        }
    }

    private JsonNode jmap(JsonNode request) throws IOException {
        String login = Base64.getEncoder().encodeToString("user1@example.org:secret".getBytes(UTF_8));
        Map<String, String> headers = Map.of("Authorization", "Basic " + login, "Content-Type", "application/json");
        try (Socket socket =
                ServerTrust.unchecked().getSocketFactory().createSocket(https.getAddress(), https.getPort())) {
            socket.setSoTimeout((int) Wait.PATIENCE.toMillis());
            return Reports.JSON.readTree(new HttpConnection(socket, 1 << 20)
                    .send(
                            "POST",
                            URI.create("https://127.0.0.1/jmap/api"),
                            headers,
                            Reports.JSON.writeValueAsBytes(request))
                    .body());
        }
    }

    private static JsonNode mailbox(ImapClient client, String name) throws IOException, NoSuchAlgorithmException {
        ObjectNode box = Reports.JSON.createObjectNode();
        box.put(
                "uidvalidity",
                part("UIDVALIDITY (\\d+)", client.command("EXAMINE " + name).toString()));
        ObjectNode messages = box.putObject("messages");
        MessageDigest sha = MessageDigest.getInstance("SHA-256");
        client.fetch(true, "1:*", "(FLAGS INTERNALDATE BODY.PEEK[])", one -> {
            Set<String> flags =
                    new TreeSet<>(List.of(part("FLAGS \\((.*?)\\)", one.text()).split(" ")));
            flags.remove("\\Recent");
            messages.putArray(part("UID (\\d+)", one.text()))
                    .add(String.join(" ", flags))
                    .add(part("INTERNALDATE \"(.*?)\"", one.text()))
                    .add(HexFormat.of().formatHex(sha.digest(one.literals().getFirst())));
        });
        return box;
    }

    private static String part(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
