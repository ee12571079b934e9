package org.posthouse.faults.neighbours;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.account.values.Ids;
import org.posthouse.activesync.protocol.StatusException;
import org.posthouse.faults.neighbours.CostlyCase.Outcome;
import org.posthouse.formats.JsonMappers;
import org.posthouse.jmap.Jmap;
import org.posthouse.testkit.DavAnswer;
import org.posthouse.testkit.DavClient;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.RefusedException;
import org.posthouse.testkit.RunningSample;
import org.posthouse.testkit.SieveClient;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.phone.Phone;
import org.posthouse.testkit.phone.PhoneCodec;

/// One client of a user. It tells answers and clear refusals from failures, for which it throws.
final class Neighbour implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int KEPT_BYTES = 256 << 10;
    private static final Pattern JMAP_ERROR = Pattern.compile("\\[\"error\",\\{\"type\":\"(\\w+)");
    private static final Pattern DAV_LIMIT = Pattern.compile("max-|within-limits|too (much|many|large)|more than");

    final String address;
    final DavClient web;
    private final RunningSample cluster;
    private final URI https;
    private ImapClient imap; // null until it is used
    private SmtpClient smtp; // the same

    Neighbour(RunningSample cluster, String address) throws IOException {
        this(cluster, cluster.https(), address);
    }

    private Neighbour(RunningSample cluster, URI https, String address) {
        this.https = https;
        this.cluster = cluster;
        this.address = address;
        // Collecting whole answers would pause this JVM, and with it the ordinary users that it times.
        this.web = new DavClient(https, address, RunningSample.PASSWORD).keeping(KEPT_BYTES);
    }

    /// Adds a user to the virtual server that everybody shares.
    static String add(RunningSample cluster, String name) throws IOException {
        String address = name + "@example.org";
        cluster.command("user", "add", address, "--weak", "--password=" + RunningSample.PASSWORD);
        return address;
    }

    /// Does not ask `status` for the port again, which would count against the ordinary users.
    Neighbour anotherConnection() {
        return new Neighbour(cluster, https, address);
    }

    Neighbour newColleague() throws IOException {
        return new Neighbour(cluster, add(cluster, "guest-of-" + address.split("@")[0]));
    }

    String calendar() {
        return "/dav/calendars/" + address + "/default/";
    }

    String book() {
        return "/dav/addressbooks/" + address + "/default/";
    }

    String account() {
        return Ids.account(address);
    }

    Outcome http(String method, String path, String body, String... headers) throws IOException {
        return outcome(web.send(method, path, body, headers));
    }

    /// @param arguments without braces and the account, and with `'` for `"`
    DavAnswer call(String method, String arguments) throws IOException {
        String request = "{'using':['%s','%s','%s'],'methodCalls':[['%s',{'accountId':'%s',%s},'a']]}"
                .formatted(Jmap.CORE, Jmap.MAIL, Jmap.CONTACTS, method, account(), arguments);
        return web.send("POST", "/jmap/api", request.replace('\'', '"'));
    }

    Outcome jmap(String method, String arguments) throws IOException {
        DavAnswer answer = call(method, arguments);
        Matcher error = JMAP_ERROR.matcher(start(answer.body()));
        return !error.find()
                ? outcome(answer)
                : switch (error.group(1)) {
                    case "requestTooLarge" -> Outcome.TOO_LARGE;
                    case "serverUnavailable" -> Outcome.TRY_LATER;
                    default -> throw new IOException(start(answer.body()));
                };
    }

    /// Returns a text from a JMAP method's answer.
    String find(String method, String arguments, String pointer) throws IOException {
        return JsonMappers.DATA
                .readTree(call(method, arguments).require(200).body())
                .requiredAt("/methodResponses/0/1" + pointer)
                .asText();
    }

    /// Returns a phone on this client's connection.
    Phone phone(String deviceId) {
        return new Phone(Phone.line(web, Phone.PATH, address), deviceId);
    }

    /// Sends an ActiveSync command. Only a long answer can have been cut short, and that is no refusal.
    Outcome activeSync(String deviceId, String command, byte[] body) throws IOException {
        DavClient.Raw answer = phone(deviceId).post(command, body);
        if (answer.status() != 200) {
            return outcome(new DavAnswer(answer.status(), answer.headers(), new String(answer.body(), UTF_8)));
        }
        int status = answer.body().length == KEPT_BYTES
                ? 1
                : PhoneCodec.decode(answer.body()).status();
        return switch (status) {
            case 1 -> Outcome.ANSWERED;
            case StatusException.TOO_LARGE -> Outcome.TOO_LARGE;
            case StatusException.RETRY_LATER -> Outcome.TRY_LATER;
            default -> throw new IOException(command + " has the status " + status);
        };
    }

    private static Outcome outcome(DavAnswer answer) throws IOException {
        String text = start(answer.body());
        int status = answer.status();
        if (status < 300) {
            return Outcome.ANSWERED;
        } else if (status == 429
                || (status == 503 && answer.headers().containsKey("Retry-After"))
                || text.contains("maxConcurrentRequests")) {
            return Outcome.TRY_LATER;
        } else if (status == 413
                || ((status == 400 || status == 403 || status == 507)
                        && DAV_LIMIT.matcher(text).find())) {
            return Outcome.TOO_LARGE;
        }
        throw new IOException(status + " " + text);
    }

    private static String start(String text) {
        return text.substring(0, Math.min(text.length(), 600));
    }

    ImapClient imap() throws IOException {
        if (imap == null) {
            imap = ImapClient.login(cluster.imap(1), address, RunningSample.PASSWORD, PATIENCE);
            var _ = imap.select("INBOX");
        }
        return imap;
    }

    Outcome imap(String command) throws IOException {
        try {
            var _ = imap().command(command);
            return Outcome.ANSWERED;
        } catch (RefusedException e) {
            if (e.getMessage().contains("[LIMIT]")) {
                return Outcome.TOO_LARGE;
            } else if (e.getMessage().contains("try again")) {
                return Outcome.TRY_LATER;
            }
            throw e;
        }
    }

    /// Puts a message into the inbox, and returns the JMAP id of the newest.
    String store(String message) throws IOException {
        var _ = imap().append("INBOX", "", message.getBytes(UTF_8));
        return find("Email/query", "'limit':1", "/ids/0");
    }

    void activate(String script) throws IOException {
        try (SieveClient sieve = SieveClient.login(cluster.sieve(1), address, RunningSample.PASSWORD, PATIENCE)) {
            sieve.ok("PUTSCRIPT \"worst\" " + SieveClient.literal(script));
            sieve.ok("SETACTIVE \"worst\"");
        }
    }

    /// Has a stranger send the user a message.
    Outcome receive(String message) throws IOException {
        if (smtp == null) {
            smtp = SmtpClient.connect(cluster.smtp(1), PATIENCE);
        }
        return send(MailCases.STRANGER, address, message);
    }

    Outcome submit(String to, String message) throws IOException {
        if (smtp == null) {
            smtp = SmtpClient.connect(cluster.submission(1), PATIENCE);
            smtp.startTls();
            smtp.login(address, RunningSample.PASSWORD);
        }
        return send(address, to, message);
    }

    private Outcome send(String from, String to, String message) throws IOException {
        String id = "Message-ID: <" + UUID.randomUUID() + "@far.example>\r\n";
        try {
            var _ = smtp.deliver(from, to, (id + message).getBytes(UTF_8));
            return Outcome.ANSWERED;
        } catch (RefusedException e) {
            if (e.getMessage().contains("451 4.3.2")) {
                return Outcome.TRY_LATER;
            }
            if (e.getMessage().contains("550 5.7.1 refused by the content filter: unscanned (too-deep)")) {
                return Outcome.TOO_LARGE;
            }
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        if (imap != null) {
            imap.close();
        }
        if (smtp != null) {
            smtp.close();
        }
        web.close();
    }
}
