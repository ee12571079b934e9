package org.posthouse.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.wire.WireReader;

/// An old server with one account, as plain as Exchange unless a test says otherwise: no CONDSTORE, no special uses,
/// one UIDVALIDITY for all folders, the UID behind the body, and a size that is a guess.
final class FakeImap implements AutoCloseable {
    static final String DATE = "03-Feb-2011 04:05:06 +0130";

    /// At the end of a scripted answer: the connection ends.
    static final String HANG_UP = "<hang up>";

    final Map<String, Folder> folders = new ConcurrentSkipListMap<>();
    final List<String> commands = new CopyOnWriteArrayList<>();
    final AtomicInteger bodiesSent = new AtomicInteger();

    /// Whether a command came while bodies were still to be sent; Dovecot would mix the answers.
    volatile boolean overlapped;

    volatile String extensions = "";
    volatile String separator = "/";
    volatile String password = "secret";

    /// Given a command and its usual answer, with `$` for the tag; returns what is sent.
    volatile BinaryOperator<String> script = (_, usual) -> usual;

    private final ServerSocket listener;

    static final class Folder {
        final NavigableMap<Long, Mail> mail = new ConcurrentSkipListMap<>();
        volatile String attributes = "";
        volatile long validity = 14;
        final AtomicLong next = new AtomicLong(1);
        final AtomicLong modSeq = new AtomicLong(500);

        Folder put(long uid, String text, String... flags) {
            mail.put(uid, new Mail(text, Flags.ofNames(List.of(flags)), modSeq.incrementAndGet()));
            next.accumulateAndGet(uid + 1, Math::max);
            return this;
        }
    }

    record Mail(String text, Flags flags, long modSeq) {}

    FakeImap(ServerSocketFactory sockets) throws IOException {
        listener = sockets.createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        folder("INBOX");
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.startVirtualThread(() -> new Session(client).serve());
                }
            } catch (IOException _) {
                // closed
            }
        });
    }

    String url() {
        return "imap://127.0.0.1:" + listener.getLocalPort();
    }

    Folder folder(String name) {
        return folders.computeIfAbsent(name, _ -> new Folder());
    }

    /// As [LocalMail#all].
    List<String> all() {
        List<String> lines = new ArrayList<>();
        folders.forEach((name, folder) ->
                folder.mail.forEach((uid, mail) -> lines.add(LocalMail.line(name, uid, mail.text, mail.flags))));
        return lines;
    }

    /// Changes the answer to the next command that has a text in it.
    void once(String text, UnaryOperator<String> answer) {
        AtomicBoolean used = new AtomicBoolean();
        script = (command, usual) -> command.contains(text) && !used.getAndSet(true) ? answer.apply(usual) : usual;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private final class Session {
        private final Socket socket;
        private WireReader in;
        private Folder open;

        Session(Socket socket) {
            this.socket = socket;
        }

        void serve() {
            try (socket) {
                socket.setTcpNoDelay(true);
                in = new WireReader(socket.getInputStream());
                say("* OK ready\r\n");
                for (String answer = ""; !answer.endsWith(HANG_UP); ) {
                    String[] line = line().split(" ", 2);
                    commands.add(line[1]);
                    String usual = answer(line[1]);
                    if (line[1].contains("BODY.PEEK")
                            && in.buffered() + socket.getInputStream().available() > 0) {
                        overlapped = true;
                    }
                    answer = script.apply(line[1], usual.startsWith("$ ") ? usual : usual + "$ OK done\r\n");
                    say(answer.replace("$ ", line[0] + " ").replace(HANG_UP, ""));
                }
                socket.shutdownOutput(); // A reset could overtake what was said.
                socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException _) {
                // The client has gone.
            }
        }

        private String line() throws IOException {
            return new String(in.readLine(10_240), ISO_8859_1);
        }

        private void say(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        }

        private String answer(String command) throws IOException {
            List<String> quoted = Pattern.compile("\"([^\"]*)\"")
                    .matcher(command)
                    .results()
                    .map(each -> each.group(1))
                    .toList();
            StringBuilder out = new StringBuilder();
            boolean condstore = extensions.contains("CONDSTORE");
            switch (command.split(" ", 2)[0]) {
                case "CAPABILITY" -> out.append("* CAPABILITY IMAP4rev1 UIDPLUS" + extensions + "\r\n");
                case "LOGIN" ->
                    out.append(
                            password.equals(quoted.size() > 1 ? quoted.get(1) : new String(literal(command), UTF_8))
                                    ? ""
                                    : "$ NO LOGIN failed.\r\n");
                case "AUTHENTICATE" -> out.append(xoauth2(command));
                case "LIST" ->
                    folders.forEach((name, folder) -> out.append("* LIST (%s) \"%s\" {%d}\r\n%s\r\n"
                            .formatted(folder.attributes, separator, name.length(), name)));
                case "STATUS" -> {
                    Folder its = folders.get(quoted.getFirst());
                    out.append("* STATUS \"%s\" (MESSAGES %d UIDNEXT %s UIDVALIDITY %d%s) \r\n"
                            .formatted(
                                    quoted.getFirst(),
                                    its.mail.size(),
                                    its.next,
                                    its.validity,
                                    condstore ? " HIGHESTMODSEQ " + its.modSeq : ""));
                }
                case "SELECT", "EXAMINE" -> {
                    open = folders.get(quoted.getFirst());
                    out.append("* %d EXISTS\r\n* OK [UIDVALIDITY %d]\r\n* OK [UIDNEXT %s] next\r\n"
                            .formatted(open.mail.size(), open.validity, open.next));
                    out.append(condstore ? "* OK [HIGHESTMODSEQ " + open.modSeq + "]\r\n" : "");
                }
                case "CREATE" -> folder(quoted.getFirst());
                case "DELETE" -> folders.remove(quoted.getFirst());
                case "RENAME" -> folders.put(quoted.get(1), folders.remove(quoted.getFirst()));
                case "APPEND" -> {
                    Folder its = folders.get(quoted.getFirst());
                    long uid = its.next.get();
                    its.put(
                            uid,
                            new String(literal(command), ISO_8859_1),
                            flags(command).names().toArray(String[]::new));
                    out.append("$ OK [APPENDUID 14 " + uid + "] done\r\n");
                }
                case "UID" -> {
                    UidSet set = UidSet.parse(command.split(" ", 4)[2].replace("*", "999999"));
                    open.mail.forEach((uid, mail) -> out.append(set.contains(uid) ? one(command, uid, mail) : ""));
                }
                default -> {}
            }
            return out.toString();
        }

        /// Takes [#password] as the token, and refuses as Gmail does.
        private String xoauth2(String command) throws IOException {
            String[] words = command.split(" ", 3);
            say(words.length == 3 ? "" : "+\r\n");
            String response = new String(Base64.getDecoder().decode(words.length == 3 ? words[2] : line()), UTF_8);
            if (response.matches("user=[^\1]+\1auth=Bearer " + password + "\1\1")) {
                return "";
            }
            say("+ eyJzdGF0dXMiOiI0MDEifQ==\r\n");
            return line().isEmpty() ? "$ NO Invalid credentials\r\n" : "$ BAD\r\n";
        }

        private byte[] literal(String command) throws IOException {
            say("+ go on\r\n");
            byte[] bytes = in.readFully(Integer.parseInt(command.replaceAll(".*\\{|}", "")));
            line();
            return bytes;
        }

        private static Flags flags(String command) {
            return Flags.ofNames(Stream.of(command.replaceAll(".*\\(|\\).*", "").split(" "))
                    .filter(name -> !name.isEmpty())
                    .toList());
        }

        private String one(String command, long uid, Mail mail) {
            if (command.contains("STORE")) {
                Flags now =
                        command.contains("+FLAGS") ? mail.flags.plus(flags(command)) : mail.flags.minus(flags(command));
                open.put(uid, mail.text, now.names().toArray(String[]::new));
            } else if (command.contains("EXPUNGE")) {
                open.mail.compute(uid, (_, _) -> mail.flags.has(Flags.DELETED) ? null : mail);
            } else if (command.contains("BODY.PEEK[]")) {
                bodiesSent.incrementAndGet();
                return "* 1 FETCH (RFC822.SIZE 9999 BODY[] {%d}\r\n%s INTERNALDATE \"%s\" UID %d)\r\n"
                        .formatted(mail.text.length(), mail.text, DATE, uid);
            } else if (!command.contains("CHANGEDSINCE")
                    || mail.modSeq > Long.parseLong(command.replaceAll(".* |\\)", ""))) {
                return "* 1 FETCH (UID " + uid + (command.contains("X-GM") ? labels(mail) : "") + " FLAGS "
                        + RemoteImap.list(mail.flags) + ")\r\n";
            }
            return "";
        }

        private String labels(Mail mail) {
            return folders.entrySet().stream()
                    .filter(each -> each.getValue() != open
                            && each.getValue().attributes.isEmpty()
                            && each.getValue().mail.values().stream().anyMatch(other -> other.text.equals(mail.text)))
                    .map(each -> RemoteImap.quote(each.getKey().replace("INBOX", "\\Inbox")))
                    .collect(Collectors.joining(
                            " ",
                            " X-GM-MSGID " + Integer.toUnsignedString(mail.text.hashCode()) + " X-GM-LABELS (",
                            ")"));
        }
    }
}
