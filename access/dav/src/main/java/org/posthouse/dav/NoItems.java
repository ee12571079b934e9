package org.posthouse.dav;

import java.util.Map;
import java.util.Optional;
import org.posthouse.calendars.ItemSource;
import org.posthouse.calendars.ItemSummary;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.format.TimeRange;

/// For the outbox, and for a collection that is only listed in its home.
record NoItems(String tag) implements ItemSource {
    @Override
    public Optional<StoredItem> item(String name) {
        return Optional.empty();
    }

    @Override
    public Map<String, ItemSummary> list(TimeRange range) {
        return Map.of();
    }
}
