package org.posthouse.mailsim.model;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.posthouse.mailsim.model.BrokenPromise.Promise;

/// The whole model: the accounts, the settings that decide where mail goes, and every id that a client has seen.
public final class Expectations {
    public static final String DOMAIN = "example.org";

    /// The sender whom users block. He writes again and again; every other stranger writes once.
    public static final String PEST = "pest@far.example";

    /// Those whom the story renames, converts and removes.
    public static final List<String> PEOPLE = List.of("ann", "bob", "cat", "dan");

    /// She has no rules, is a member of every team mailbox, and shares her folder Work with anyone.
    public final Persona zoe = new Persona("zoe");

    public final Persona archive = new Persona("archive");
    public final Persona board = new Persona("board");

    /// What other servers get. The folders are the recipients.
    public final ExpectedMail outside = new ExpectedMail();

    /// The recipients of each acknowledged message that is withheld.
    public final Map<Letter, List<Persona>> quarantine = new LinkedHashMap<>();

    /// The messages that an engine must have seen.
    public final SortedSet<String> toBeScanned = new TreeSet<>();

    /// Whom the alias `sales` and the list `all` reach.
    public final Map<String, List<Persona>> groups = new TreeMap<>();

    public Optional<VirusAction> scanning = Optional.empty();
    public boolean listRefusesCustomers;
    public boolean journaling;
    public boolean discardsSecrets;
    public boolean trashExpires;

    /// The most that a clock has been ahead. What is filed meanwhile bears that date, and may expire so much later.
    public int daysAhead;

    /// Whether a recovery is going to lose the newest changes.
    public boolean atRisk;

    private final SortedMap<String, Persona> accounts = new TreeMap<>();
    private final Map<String, String> meanings = new HashMap<>();

    public enum VirusAction {
        REFUSE,
        QUARANTINE,
        REMOVE,
        SUBJECT
    }

    public Expectations() {
        board.standing = Persona.Standing.PUBLIC_FOLDER;
        Stream.concat(Stream.of(zoe, archive, board), PEOPLE.stream().map(Persona::new))
                .forEach(this::put);
    }

    public void put(Persona account) {
        accounts.put(account.name, account);
    }

    public Persona account(String name) {
        return accounts.get(name);
    }

    public List<Persona> accounts() {
        return List.copyOf(accounts.values());
    }

    /// A release goes by the forwards of the time of arrival, so the model drops what is withheld for the user.
    public void forward(Persona user, Persona.Forwarding forwarding) {
        user.forwarding = forwarding;
        quarantine.values().removeIf(recipients -> recipients.contains(user));
    }

    /// Notes what an id meant to a client. It must never mean anything else.
    public void saw(String id, Object meaning) {
        String first = meanings.computeIfAbsent(id, _ -> meaning.toString());
        if (!first.equals(meaning.toString())) {
            throw new BrokenPromise(Promise.IDS_MEAN_ONE_THING, id + " was " + first + ", and is " + meaning + " now");
        }
    }
}
