package org.posthouse.calendars;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.cluster.directory.DirectoryImage;

class DirectoryBooksTest {
    private final DirectoryBooks books = new DirectoryBooks();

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
}
