package org.posthouse.mailsim.phone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.posthouse.mailsim.model.Expectations;
import org.posthouse.mailsim.model.ExpectedItems;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.model.SeenItem;

/// An account that a phone and a desktop share, and the names that they give to what they write.
public final class PhoneAccount {
    private static final Pattern LABEL = Pattern.compile("\\bof-[a-z]+-\\d+\\b");
    private static final Pattern VALUE = Pattern.compile("\\bby-[a-z]+-\\d+\\b");

    public final Persona user;
    public final ExpectedItems expected;
    final Expectations story;

    /// Held by the desktop, and by the phone while it changes folders, which would make the desktop's commands fail.
    final Lock folders = new ReentrantLock(true);

    /// Drafts whose sending has failed, and how often the user has sent one with that label since.
    final Map<String, Integer> sendsAfterFailure = new TreeMap<>();

    private int names;

    public PhoneAccount(Persona user, Expectations story) {
        this.user = user;
        this.story = story;
        this.expected = new ExpectedItems(story);
    }

    String newLabel() {
        return "of-" + user.name + "-" + ++names;
    }

    String newValue() {
        return "by-" + user.name + "-" + ++names;
    }

    static boolean isLabel(String text) {
        return LABEL.matcher(text).matches();
    }

    /// Returns the label in a subject; the cluster's own notices have none.
    static String labelIn(String text) {
        return first(LABEL, text).orElse("a notice");
    }

    static String valueIn(String text) {
        return first(VALUE, text).orElse("");
    }

    /// A folder that a client has made has a label and a value in its name.
    static SeenItem folder(String name) {
        return new SeenItem(
                first(LABEL, name).orElse(name.toUpperCase(Locale.ROOT)),
                new TreeMap<>(Map.of(SeenItem.PLACE, SeenItem.FOLDERS, SeenItem.TEXT, valueIn(name))));
    }

    private static Optional<String> first(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(MatchResult::group);
    }

    /// Returns the fields of a new message.
    static SortedMap<String, String> newMail(String place, String text) {
        return new TreeMap<>(Map.of(SeenItem.PLACE, place, SeenItem.TEXT, text, SeenItem.FLAGGED, "0"));
    }

    static byte[] message(String from, Persona to, String label, String text) {
        return "From: %s\r\nTo: %s\r\nSubject: %s\r\nMessage-ID: <%s@mail.example>\r\n\r\n%s\r\n"
                .formatted(from, to, label, label, text)
                .getBytes(UTF_8);
    }

    static String bit(boolean set) {
        return set ? "1" : "0";
    }

    static <T> Optional<T> pick(RandomGenerator random, List<T> things) {
        return things.isEmpty() ? Optional.empty() : Optional.of(things.get(random.nextInt(things.size())));
    }
}
