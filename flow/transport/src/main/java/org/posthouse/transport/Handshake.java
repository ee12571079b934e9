package org.posthouse.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.posthouse.delivery.Answer;
import org.posthouse.directory.OAuthClient;
import org.posthouse.transport.route.WayOut;
import org.posthouse.transport.tls.TlsException;
import org.posthouse.transport.tls.TlsException.Result;
import org.posthouse.wire.tls.TlsProfile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// From a connection to a conversation in which MAIL may be said: greeting, EHLO, TLS, log-in.
record Handshake(SmtpConversation server, Connections.Place place, String name, TlsProfile profile) {
    private static final Logger LOG = LoggerFactory.getLogger(Handshake.class);
    private static final int CHALLENGE = 334;
    private static final int COMMAND_CHARS_MAX = 510;

    /// A smart host does not let us in.
    static final class LoginException extends IOException {
        private final transient Answer answer;

        LoginException(Answer answer) {
            super(answer.line());
            this.answer = answer;
        }

        Answer answer() {
            return answer;
        }
    }

    /// Where TLS breaks and nobody requires it, a second connection is made at once, in clear.
    ///
    /// @throws Conversation.RefusedException if the server does not want to talk
    /// @throws TlsException if TLS is required, and not to be had as it must be
    static SmtpConversation open(
            Dialer dialer, String name, Connections.Place place, SmtpConversation.Times times, Deadlines deadlines)
            throws IOException {
        Optional<TlsException> broken = Optional.empty();
        while (true) {
            Dialer.Line dialed = dialer.open(place.address(), times.connect());
            try {
                SmtpConversation server = new SmtpConversation(dialed.socket(), times, deadlines);
                broken.ifPresent(server::tlsFailure);
                new Handshake(server, place, dialed.helo().orElse(name), dialed.tls()).run(broken.isEmpty());
                return server;
            } catch (IOException | RuntimeException e) {
                dialed.socket().close();
                if (!(e instanceof TlsException failure) || place.manner().tls().required() || broken.isPresent()) {
                    throw e;
                }
                LOG.info(
                        "TLS handshake with {} failed, falling back to plaintext: {}",
                        place.host(),
                        failure.getMessage());
                broken = Optional.of(failure);
            }
        }
    }

    private void run(boolean withTls) throws IOException {
        if (place.manner().tls().implicit()) {
            encrypt();
        }
        server.greeting();
        server.hello(name);
        if (withTls && !server.secure()) {
            startTls();
        }
        if (place.manner().login().isPresent()) {
            logIn(place.manner().login().get());
        }
    }

    private void startTls() throws IOException {
        try {
            if (server.offers("STARTTLS") && server.ask("STARTTLS").open().positive()) {
                encrypt();
                server.hello(name);
            } else {
                fallShort(new TlsException(Result.STARTTLS_NOT_SUPPORTED, "it offers no TLS"));
            }
        } catch (TlsException | SmtpConversation.RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new TlsException(Result.VALIDATION_FAILURE, "TLS fails: " + e.getMessage(), e).from(server.from());
        }
    }

    private void encrypt() throws IOException {
        List<X509Certificate> chain = server.encrypt(place.host(), profile);
        try {
            place.manner().tls().proof().check(chain);
        } catch (TlsException e) {
            fallShort(e);
        }
    }

    private void fallShort(TlsException failure) throws TlsException {
        if (place.manner().tls().required()) {
            throw failure.from(server.from());
        }
        server.tlsFailure(failure.from(server.from()));
    }

    /// By XOAUTH2, by PLAIN (RFC 4616), or by LOGIN, which is all that Exchange offers for passwords.
    private void logIn(WayOut.Login login) throws IOException {
        if (!server.secure()) {
            throw new LoginException(
                    new Answer(451, "4.7.11", "it offers no TLS, and our password is not sent in clear"));
        }
        List<String> offered =
                List.of(server.parameter("AUTH").toUpperCase(Locale.ROOT).split(" +"));
        SmtpReply reply;
        if (login.oauth().isPresent()) {
            if (!offered.contains("XOAUTH2")) {
                throw new LoginException(new Answer(451, "4.7.0", "it does not offer OAuth (AUTH XOAUTH2)"));
            }
            reply = xoauth2(login.user(), login.oauth().get());
        } else if (offered.contains("LOGIN") && !offered.contains("PLAIN")) {
            reply = server.ask("AUTH LOGIN");
            for (String word : List.of(login.user(), login.password())) {
                reply = reply.code() == CHALLENGE ? server.ask(base64(word)) : reply;
            }
        } else {
            reply = server.ask("AUTH PLAIN " + base64("\0" + login.user() + "\0" + login.password()));
        }
        if (reply.open().code() / 100 != 2) {
            throw new LoginException(reply.answer());
        }
    }

    private SmtpReply xoauth2(String user, OAuthClient tokens) throws IOException {
        String response;
        try {
            response = tokens.xoauth2(user);
        } catch (OAuthClient.DeniedException e) {
            throw new LoginException(new Answer(451, "4.7.8", Postmaster.printable(e.getMessage())));
        }
        String command = "AUTH XOAUTH2 " + response;
        boolean fits = command.length() <= COMMAND_CHARS_MAX; // RFC 4954 section 4
        SmtpReply reply = server.ask(fits ? command : "AUTH XOAUTH2");
        if (!fits && reply.code() == CHALLENGE) {
            reply = server.ask(response);
        }
        if (reply.code() == CHALLENGE) {
            reply = server.ask(""); // Google sends its error as a challenge
        }
        if (!reply.positive()) {
            tokens.rejected(user);
        }
        return reply;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
