package org.posthouse.transport;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.posthouse.delivery.Answer;
import org.posthouse.mail.Octets;
import org.posthouse.transport.tls.Tls;
import org.posthouse.transport.tls.TlsException;
import org.posthouse.wire.tls.TlsProfile;

/// One connection to another mail server: lines out, replies in, each within its time (RFC 5321 section 4.5.3.2).
final class SmtpConversation implements AutoCloseable {
    private static final int REPLY_LINES_MAX = 200;
    private static final int LINE_BYTES_MAX = 4096;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final Pattern REPLY = Pattern.compile("[2-5]\\d\\d(?:[ -].*)?", Pattern.DOTALL);

    private final Socket plain;
    private final InetAddress from;
    private final Times times;
    private final Deadlines deadlines;
    private final Map<String, String> extensions = new HashMap<>();
    private final byte[] heard = new byte[LINE_BYTES_MAX];
    private Socket socket;
    private InputStream in;
    private OutputStream out;
    private boolean inTransaction;
    private Optional<TlsException> tlsFailure = Optional.empty();

    /// How long a server may take.
    ///
    /// @param query a name server, to answer
    /// @param connect to take the connection
    /// @param command to greet, and to answer a command
    /// @param data to answer DATA
    /// @param block to take some kB of the message
    /// @param end to answer for the message
    record Times(Duration query, Duration connect, Duration command, Duration data, Duration block, Duration end) {
        /// 5 s, 30 s, and those of RFC 5321: 5, 2, 3 and 10 min.
        static final Times DEFAULT = new Times(
                Duration.ofSeconds(5),
                Duration.ofSeconds(30),
                Duration.ofMinutes(5),
                Duration.ofMinutes(2),
                Duration.ofMinutes(3),
                Duration.ofMinutes(10));
    }

    /// A server has refused to talk to us, or in the way that we want.
    static final class RefusedException extends IOException {
        private final transient Answer answer;

        RefusedException(Answer answer) {
            super(answer.line());
            this.answer = answer;
        }

        Answer answer() {
            return answer;
        }
    }

    SmtpConversation(Socket socket, Times times, Deadlines deadlines) throws IOException {
        this.plain = socket;
        this.from = socket.getLocalAddress();
        this.times = times;
        this.deadlines = deadlines;
        talkOver(socket);
    }

    /// Hears the server's first words.
    void greeting() throws IOException {
        SmtpReply greeting = reply(times.command());
        if (!greeting.positive()) {
            throw new RefusedException(greeting.answer());
        }
    }

    private void talkOver(Socket next) throws IOException {
        socket = next;
        in = new BufferedInputStream(next.getInputStream(), BUFFER_BYTES);
        out = new BufferedOutputStream(next.getOutputStream(), BUFFER_BYTES);
    }

    /// Says who we are: EHLO, and HELO to a server that does not know it.
    ///
    /// @throws RefusedException also if the server has our own name: then the message would come back
    void hello(String name) throws IOException {
        extensions.clear();
        SmtpReply reply = ask("EHLO " + name);
        if (!reply.positive() && !reply.closing()) {
            reply = ask("HELO " + name);
        } else {
            for (String line : reply.lines().subList(1, reply.lines().size())) {
                String[] words = line.strip().split("[ =]+", 2);
                extensions.putIfAbsent(words[0].toUpperCase(Locale.ROOT), words.length > 1 ? words[1] : "");
            }
        }
        if (!reply.positive()) {
            throw new RefusedException(reply.answer());
        }
        if (reply.lines().getFirst().strip().split(" ", 2)[0].equalsIgnoreCase(name)) {
            throw new RefusedException(new Answer(554, "5.4.6", "mail loops back to this server"));
        }
    }

    /// Whether the server has an extension.
    boolean offers(String extension) {
        return extensions.containsKey(extension);
    }

    /// What it says of an extension; `""` for nothing.
    String parameter(String extension) {
        return extensions.getOrDefault(extension, "");
    }

    /// Encrypts what follows; what the server has said ahead in clear is dropped.
    ///
    /// @return its certificates
    List<X509Certificate> encrypt(String host, TlsProfile profile) throws IOException {
        SSLSocket layered = inTime(times.data(), () -> Tls.over(plain, host, profile));
        talkOver(layered);
        return Tls.chain(layered);
    }

    /// Whether a transaction was begun and not ended: then the next one needs RSET.
    boolean inTransaction() {
        return inTransaction;
    }

    void inTransaction(boolean now) {
        inTransaction = now;
    }

    /// The address that we talk from.
    InetAddress from() {
        return from;
    }

    /// What was wrong with TLS, where the conversation goes on all the same.
    Optional<TlsException> tlsFailure() {
        return tlsFailure;
    }

    void tlsFailure(TlsException failure) {
        tlsFailure = Optional.of(failure);
    }

    @SuppressWarnings("ReferenceEquality")
    // Justification: TLS replaces the socket.
    boolean secure() {
        return socket != plain;
    }

    /// Says a line, and waits for the reply.
    SmtpReply ask(String line) throws IOException {
        say(line);
        return reply(times.command());
    }

    /// Says a line, sometime before the next reply is awaited.
    void say(String line) throws IOException {
        byte[] bytes = (line + "\r\n").getBytes(StandardCharsets.UTF_8);
        say(bytes, 0, bytes.length);
    }

    /// The same with bytes of a message.
    void say(byte[] bytes, int offset, int length) throws IOException {
        inTime(times.block(), () -> {
            out.write(bytes, offset, length);
            return length;
        });
    }

    /// Sends what was said.
    void flush() throws IOException {
        inTime(times.block(), () -> {
            out.flush();
            return 0;
        });
    }

    /// The next reply.
    SmtpReply reply(Duration within) throws IOException {
        return inTime(within, () -> {
            out.flush();
            return read();
        });
    }

    private interface Step<T> {
        T run() throws IOException;
    }

    private <T> T inTime(Duration within, Step<T> step) throws IOException {
        deadlines.begin(plain, within);
        try {
            return step.run();
        } catch (IOException e) {
            if (deadlines.end(plain)) {
                throw e;
            }
            SocketTimeoutException late = new SocketTimeoutException("no answer within " + within.toSeconds() + " s");
            late.initCause(e);
            throw late;
        } finally {
            deadlines.end(plain);
        }
    }

    private SmtpReply read() throws IOException {
        List<String> lines = new ArrayList<>();
        while (lines.size() < REPLY_LINES_MAX) {
            String line = readLine();
            if (!REPLY.matcher(line).matches()) {
                throw new IOException("invalid SMTP reply: " + line.substring(0, Math.min(line.length(), 100)));
            }
            lines.add(line.length() > 4 ? line.substring(4) : "");
            if (line.length() < 4 || line.charAt(3) == ' ') {
                return new SmtpReply(Integer.parseInt(line.substring(0, 3)), List.copyOf(lines));
            }
        }
        throw new IOException("SMTP reply has too many lines");
    }

    /// Up to a line feed, for not every server sends a carriage return before it.
    private String readLine() throws IOException {
        for (int length = 0; length < heard.length; length++) {
            int octet = in.read();
            if (octet < 0) {
                throw new EOFException("the server has closed the connection");
            }
            if (octet == '\n') {
                return new String(heard, 0, length, StandardCharsets.UTF_8).stripTrailing();
            }
            heard[length] = (byte) octet;
        }
        throw new IOException("an answer of more than " + LINE_BYTES_MAX + " bytes in a line");
    }

    Times times() {
        return times;
    }

    /// Takes leave, and waits for nothing.
    void quit() {
        try {
            inTime(Duration.ofSeconds(1), () -> {
                out.write(Octets.bytes("QUIT\r\n"));
                out.flush();
                return 0;
            });
        } catch (IOException _) {
            // it is gone already
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        try {
            plain.close(); // the one below: TLS would wait for a write that is under way
        } catch (IOException _) {
            // nothing is left to be done with it
        }
    }
}
