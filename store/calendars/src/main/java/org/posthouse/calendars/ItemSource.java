package org.posthouse.calendars;

import java.util.Map;
import java.util.Optional;
import org.posthouse.calendars.format.TimeRange;

/// Reads one calendar or address book.
public interface ItemSource {
    /// Changes whenever an item does.
    String tag();

    Optional<StoredItem> item(String name);

    /// Returns an item for a search, which may lack its photo.
    default Optional<StoredItem> searchable(String name) {
        return item(name);
    }

    /// By name, the items that may have an occurrence in a range, as of one moment.
    Map<String, ItemSummary> list(TimeRange range);
}
