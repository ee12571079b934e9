package org.posthouse.calendars;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.calendars.format.ContactCards;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.calendars.format.VComponent;
import org.posthouse.calendars.format.VProperty;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.LdapAccount;
import org.posthouse.cluster.directory.LdapEntry;
import org.posthouse.cluster.directory.Photos;
import org.posthouse.cluster.directory.Profile;

class DirectoryBooksTest {
    private final DirectoryBooks books = new DirectoryBooks(Photos.NONE);

    private ItemSource book(long quotaBytes, String... addresses) {
        SortedMap<String, DirectoryImage.User> users = new TreeMap<>();
        Stream.of(addresses)
                .forEach(each -> users.put(each, new DirectoryImage.User(each, "", "vs1", true, quotaBytes)));
        return books.of(DirectoryImage.EMPTY.users(users), "ann@example.org");
    }

    @Test
    void onlyCardsThatChangeAreMadeAgain() {
        ItemSource alone = book(0, "ann@example.org");
        String ann = alone.list(TimeRange.ALWAYS).keySet().iterator().next();
        assertThat(book(5, "ann@example.org", "bob@example.net")).isSameAs(alone);

        ItemSource two = book(5, "ann@example.org", "carl@example.org");
        assertThat(two.list(TimeRange.ALWAYS)).hasSize(2);
        assertThat(two.item(ann)).containsSame(alone.item(ann).orElseThrow());
        assertThat(book(5, "carl@example.org").list(TimeRange.ALWAYS))
                .hasSize(1)
                .doesNotContainKey(ann);
    }

    private static DirectoryImage.User fromLdap(String address, Profile profile) {
        var account = new LdapAccount("id=" + address, LdapEntry.State.ACTIVE, 0, List.of(), false, "", "");
        return new DirectoryImage.User(address, "", "vs1", true, 0)
                .linked(account)
                .withProfile(profile);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 53, 54, 55, 108, 10_000})
    void cardHasProfileAndPhotoAndHiddenUsersHaveNone(int photoBytes) {
        byte[] bytes = new byte[photoBytes];
        new Random(1).nextBytes(bytes);
        AtomicReference<Map<String, Photos.Photo>> known = new AtomicReference<>(Map.of());
        var withPhotos = new DirectoryBooks(new Photos() {
            @Override
            public Map<String, Photo> byUser() {
                return known.get();
            }

            @Override
            public Optional<byte[]> read(Photo photo) {
                return Optional.of(bytes);
            }
        });
        DirectoryImage directory = DirectoryImage.EMPTY.users(new TreeMap<>(Map.of(
                "ann@example.org",
                fromLdap("ann@example.org", new Profile("Head; Sales", "+1 555 0100", "", false, false)),
                "bob@example.org",
                fromLdap("bob@example.org", Profile.NONE.withHidden(true)))));
        ItemSource before = withPhotos.of(directory, "bob@example.org");
        known.set(Map.of("ann@example.org", new Photos.Photo("d", "JPEG", photoBytes)));

        ItemSource book = withPhotos.of(directory, "bob@example.org");

        assertThat(book.tag()).isNotEqualTo(before.tag());
        assertThat(book.list(TimeRange.ALWAYS)).hasSize(1).allSatisfy((name, summary) -> {
            StoredItem item = book.item(name).orElseThrow();
            VComponent card = ContactCards.parse(item.text());
            assertThat(item.summary()).isEqualTo(summary);
            assertThat(item.text()).hasSize(summary.bytes());
            assertThat(card.first("TITLE").orElseThrow().text()).isEqualTo("Head; Sales");
            assertThat(card.all("TEL")).extracting(VProperty::text).containsExactly("+1 555 0100");
            assertThat(Base64.getDecoder().decode(card.value("PHOTO").orElseThrow()))
                    .isEqualTo(bytes);
            assertThat(book.searchable(name).orElseThrow().text()).doesNotContain("PHOTO");
        });
    }
}
