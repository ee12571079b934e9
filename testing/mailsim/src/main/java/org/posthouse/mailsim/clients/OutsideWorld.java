package org.posthouse.mailsim.clients;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.posthouse.mailsim.model.ExpectedMail.Place;
import org.posthouse.mailsim.model.Letter;
import org.posthouse.testkit.ScriptedServer;

/// The smart host that takes all mail for other domains, except for `nobody@`.
public final class OutsideWorld {
    private final List<Long> times = new ArrayList<>();
    private final ScriptedServer server;
    private List<String> deferred = List.of();

    public OutsideWorld() throws IOException {
        server = new ScriptedServer("127.0.0.99", 25, null, (line, _) -> {
            if (line.equals(".")) {
                times.add(System.nanoTime());
            }
            if (line.startsWith("EHLO")) {
                return "250-far.example|250-PIPELINING|250 8BITMIME";
            }
            if (deferred.stream().anyMatch(address -> line.startsWith("RCPT TO:<" + address + ">"))) {
                return "452 4.2.2 mailbox full";
            }
            return line.startsWith("RCPT TO:<nobody@") ? "550 5.1.1 no such user" : null;
        });
    }

    /// Answers 452 for these recipients from now on, and for no others.
    public void defer(List<String> recipients) {
        deferred = recipients;
    }

    /// Returns the texts of all that has come.
    public List<String> messages() {
        return server.received.stream().map(ScriptedServer.Mail::text).toList();
    }

    /// Returns what has come at certain times, with each recipient as a folder.
    public List<Place> received(LongPredicate when) {
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < server.received.size(); i++) {
            ScriptedServer.Mail mail = server.received.get(i);
            if (when.test(times.get(i))) {
                Letter.label(mail.text())
                        .ifPresent(label -> mail.recipients().forEach(to -> places.add(new Place(to, label))));
            }
        }
        return places;
    }
}
