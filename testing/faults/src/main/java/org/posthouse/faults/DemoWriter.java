package org.posthouse.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.testkit.RunningCluster;
import org.posthouse.testkit.TlsClient;

/// Somebody who uses the webmail in the [Demo]: makes the requests that the page makes, and never repeats one. JSON is
/// written with `'` for `"`.
final class DemoWriter {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ANSWER_WITHIN_MILLIS = 90_000;
    private static final Pattern SET_COOKIE = Pattern.compile("(?im)^Set-Cookie: ([^;]+)");

    private final int port;
    private final String user;
    private final String account;
    private String cookie = ""; // the whole header line

    /// @param port of a front end's HTTPS on this machine
    DemoWriter(int port, String user) throws IOException {
        this.port = port;
        this.user = user;
        String credentials = JSON.writeValueAsString(Map.of("address", user, "password", RunningCluster.PASSWORD));
        Matcher session = SET_COOKIE.matcher(exchange("POST /mail/api/sign-in", credentials, () -> {}));
        if (!session.find()) {
            throw new IOException("signing in to the webmail set no cookie");
        }
        this.cookie = "Cookie: " + session.group(1) + "\r\n";
        this.account = request("GET /jmap/session", "", () -> {})
                .at("/primaryAccounts/urn:ietf:params:jmap:mail")
                .asText();
    }

    /// The id of the folder for drafts, which is made if there is none.
    String drafts() throws IOException {
        JsonNode known = call("Mailbox/query", "'filter':{'role':'drafts'}").path("ids");
        return known.isEmpty()
                ? created(call("Mailbox/set", "'create':{'new':{'name':'Drafts','role':'drafts'}}"))
                : known.get(0).asText();
    }

    String identity() throws IOException {
        return call("Identity/get", "'ids':null").at("/list/0/id").asText();
    }

    /// Saves a draft in place of its earlier version.
    ///
    /// @param earlier `""` for none
    /// @return its id
    String save(String drafts, String earlier, String to, String subject, String text) throws IOException {
        String replaced = earlier.isEmpty() ? "" : "'" + earlier + "'";
        return created(call("Email/set", """
                'create':{'new':{'mailboxIds':{'%s':true},'keywords':{'$draft':true},'from':[{'email':'%s'}],
                'to':[{'email':'%s'}],'subject':'%s','bodyValues':{'1':{'value':'%s'}},
                'textBody':[{'partId':'1','type':'text/plain'}]}},
                'destroy':[%s]""".formatted(drafts, user, to, subject, text, replaced)));
    }

    /// @param underWay run when the request has left, before its answer is awaited
    void send(String identity, String draft, Runnable underWay) throws IOException {
        String arguments = "'create':{'new':{'identityId':'%s','emailId':'%s'}},'onSuccessDestroyEmail':['#new']"
                .formatted(identity, draft);
        var _ = created(call("EmailSubmission/set", arguments, underWay));
    }

    /// The ids of the messages with a subject.
    JsonNode find(String subject) throws IOException {
        return call("Email/query", "'filter':{'subject':'" + subject + "'}").path("ids");
    }

    String text(String email) throws IOException {
        JsonNode values = call(
                        "Email/get", "'ids':['" + email + "'],'properties':['bodyValues'],'fetchTextBodyValues':true")
                .at("/list/0/bodyValues");
        return values.isEmpty()
                ? ""
                : values.elements().next().path("value").asText().strip();
    }

    void delete(JsonNode ids) throws IOException {
        var _ = call("Email/set", "'destroy':" + ids);
    }

    private static String created(JsonNode answer) throws IOException {
        JsonNode id = answer.at("/created/new/id");
        if (!id.isTextual()) {
            throw new IOException("the webmail is refused: " + answer);
        }
        return id.asText();
    }

    private JsonNode call(String method, String arguments) throws IOException {
        return call(method, arguments, () -> {});
    }

    private JsonNode call(String method, String arguments, Runnable underWay) throws IOException {
        String body = """
                {'using':['urn:ietf:params:jmap:core','urn:ietf:params:jmap:mail','urn:ietf:params:jmap:submission'],
                'methodCalls':[['%s',{'accountId':'%s',%s},'0']]}""".formatted(method, account, arguments);
        JsonNode answer =
                request("POST /jmap/api", body.replace('\'', '"'), underWay).at("/methodResponses/0");
        if (!answer.path(0).asText().equals(method)) {
            throw new IOException(method + " has failed: " + answer);
        }
        return answer.path(1);
    }

    private JsonNode request(String line, String body, Runnable underWay) throws IOException {
        String response = exchange(line, body, underWay);
        return JSON.readTree(response.substring(response.indexOf("\r\n\r\n")));
    }

    private String exchange(String line, String body, Runnable underWay) throws IOException {
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port)) {
            plain.setSoTimeout(ANSWER_WITHIN_MILLIS);
            plain.setTcpNoDelay(true);
            Socket socket = TlsClient.over(plain, "TLSv1.3").socket();
            socket.getOutputStream()
                    .write((line + " HTTP/1.0\r\nSec-Fetch-Site: same-origin\r\n" + cookie
                                    + "Content-Type: application/json\r\nContent-Length: " + body.getBytes(UTF_8).length
                                    + "\r\n\r\n" + body)
                            .getBytes(UTF_8));
            underWay.run();
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (!response.startsWith("HTTP/1.1 200")) {
                throw new IOException("the webmail is answered: " + response);
            }
            return response;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
