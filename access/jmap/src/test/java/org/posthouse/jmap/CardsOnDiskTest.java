package org.posthouse.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.calendars.CalendarRecords;
import org.posthouse.calendars.CollectionChange;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.CollectionSettings;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.UserCollections;
import org.posthouse.calendars.format.ContactCards;
import org.posthouse.jmap.JmapFixture.User;
import org.posthouse.jmap.server.JmapSummaries;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.derived.AccountIndexer.Step;
import org.posthouse.mailstore.service.MailStore;

/// A new owner answers from the cards' index on disk as it would from the cards.
class CardsOnDiskTest {
    static final CollectionId FIRST = CollectionId.Type.ADDRESS_BOOK.first();
    private static final CollectionId OTHER = new CollectionId(FIRST.type(), "club");
    private static final String BY_NAME = "sort: [{property: 'name'}]";
    private static final List<String> NAMES =
            List.of("Al", "Al B", "Ål", "Zoë", "Яна", "\ue000", "😀", "a".repeat(1_999) + "😀");

    private final JmapFixture fixture = JmapFixture.shared();
    private final MailStore store = fixture.store();
    private final User user = fixture.newUser();
    private final String ann = user.address();
    private final JmapSummaries indexer = new JmapSummaries();

    static StoredItem card(String uid, String name, long seconds) {
        String text = "BEGIN:VCARD\r\nVERSION:4.0\r\nUID:%s\r\nFN:%s\r\nREV:202%d0101T000000Z\r\n%sEND:VCARD\r\n"
                .formatted(uid, name, seconds, seconds == 1 ? "KIND:group\r\nMEMBER:urn:uuid:m\r\n" : "");
        return StoredItem.of(text, ContactCards.check(text), Instant.ofEpochSecond(seconds));
    }

    static int rows(MailStore store, String user) throws IOException {
        List<byte[]> keys = new ArrayList<>();
        return store.accountRows().ofCards().read(user, snapshot -> {
            snapshot.scan(new byte[0], new byte[0], (key, _) -> keys.add(key));
            return keys.size() + (snapshot.header() == null ? 0 : 1);
        });
    }

    private void change(Consumer<CollectionChange> make) {
        UserCollections.open(store, ann, InstantSource.system()).change(make);
    }

    private void fill(int from, int to) {
        change(change ->
                IntStream.range(from, to).forEach(n -> change.put(FIRST, n + ".vcf", card("u" + n, "Name " + n, 0))));
    }

    /// Returns the index rows and the cards that a new owner reads.
    private List<Integer> cost(String query) {
        CountingStore counting = new CountingStore(store);
        assertThat(ContactsTest.at(ann).through(counting).query("ContactCard", query))
                .isNotEmpty();
        return List.of(counting.takeReads(), counting.cardsRead());
    }

    @Test
    void aFirstPageReadsTheSameWithTenTimesTheCardsAndASearchReadsNoCard() throws IOException {
        String page = "{" + BY_NAME + ", limit: 50, calculateTotal: true}";
        fill(0, 210);
        assertThat(cost(page)).as("without the index").endsWith(210);
        user.index();
        assertThat(cost(page)).containsExactly(101, 0);
        fill(210, 2_100);
        user.index();
        assertThat(cost(page)).containsExactly(101, 0);
        assertThat(cost("{filter: {text: '999'}, limit: 5, " + BY_NAME + "}")).endsWith(0);
        fill(2_100, 2_101);
        assertThat(cost(page)).containsExactly(102, 1);
        assertThat(cost("{position: 2100, calculateTotal: true}")).endsWith(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void answersAsTheCardsDoHoweverFarTheIndexIsBehind(int seed) throws IOException {
        Random random = new Random(seed);
        change(change -> change.configure(OTHER, CollectionSettings.defaults(OTHER.type())));
        for (int round = 1; round <= 150; round++) {
            CollectionId book = random.nextBoolean() ? FIRST : OTHER;
            int number = random.nextInt(12);
            // A name with an id makes copies of one card, and a long one a hashed id.
            String name = (number < 6 ? "id-J" : number == 6 ? "x".repeat(200) : "") + number + ".vcf";
            StoredItem card =
                    card(number + "-" + random.nextInt(2), NAMES.get(random.nextInt(NAMES.size())), random.nextInt(3));
            change(change -> change.put(book, name, card));
            if (random.nextInt(8) == 0) {
                assertThat(indexer.step(store, ann)).isNotEqualTo(Step.BLOCKED);
            }
            if (random.nextInt(4) == 0) {
                change(change -> change.remove(book, name));
            }
            if (round % 25 == 0) {
                assertSameAnswers();
            }
        }
        user.index();
        assertSameAnswers();
        change(change -> change.delete(OTHER)); // which leaves its cards until the next change
        assertSameAnswers();
    }

    private void assertSameAnswers() {
        User expected = ContactsTest.at(ann)
                .through(ContactsTest.at(ann).withoutDiskIndex().caller().store());
        List<String> filters =
                new ArrayList<>(List.of("null", "{name: 'al'}", "{kind: 'group', hasMember: 'm'}", "{uid: '1-1'}"));
        for (JsonNode book : expected.list("AddressBook", "{}")) {
            filters.add("{inAddressBook: " + book.get("id") + "}");
        }
        for (String filter : filters) {
            for (String rest : List.of(
                    BY_NAME + ", position: 2, limit: 12, calculateTotal: true",
                    "limit: 3",
                    "sort: [{property: 'updated'}]")) {
                String query = "{filter: " + filter + ", " + rest + "}";
                assertThat(ContactsTest.at(ann).call("ContactCard/query", query))
                        .as(query)
                        .isEqualTo(expected.call("ContactCard/query", query));
            }
        }
    }

    @Test
    void aCardThatChangesWhileTheIndexIsBuiltIsIndexedAgain() throws IOException {
        fill(0, 300);
        assertThat(indexer.step(store, ann)).isEqualTo(Step.MORE);
        assertThat(cost("{}")).as("half an index is not used").endsWith(300);
        change(change -> {
            change.remove(FIRST, "0.vcf");
            change.put(FIRST, "99.vcf", card("u99", "Al", 0));
        });
        user.index();
        assertSameAnswers();
    }

    @Test
    void rowsFollowARestoreAndGoWithTheUser() throws IOException {
        fill(0, 3);
        String key = FIRST.key() + "0.vcf";
        Map<String, String> restored = new HashMap<>();
        restored.put(
                CalendarRecords.ITEMS.storedKey(key),
                CalendarRecords.ITEMS.text(store, ann, key).orElseThrow());
        change(change -> change.remove(FIRST, "0.vcf"));
        user.index();
        long state = CalendarRecords.ITEMS.in(store, ann).state() + 1;
        restored.put(CalendarRecords.ITEMS.storedKey(""), state + " " + state);
        fixture.execute(new Action.Remember(store.memos().tableOf(ann), new TreeMap<>(restored)));
        assertSameAnswers();
        user.index();
        assertThat(rows(store, ann)).isEqualTo(1 + 2 * 3);
        fixture.execute(new Action.DropUser(ann));
        user.index();
        assertThat(rows(store, ann)).isZero();
    }
}
