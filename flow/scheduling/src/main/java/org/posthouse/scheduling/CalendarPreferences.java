package org.posthouse.scheduling;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.posthouse.calendars.CollectionChange;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.StoredCollection;
import org.posthouse.calendars.UserCollections;
import org.posthouse.cluster.OperatorWord;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.RecordRole;

/// What a user has chosen for all calendars.
///
/// @param calendar the name of the one that takes invitations; `""` for the first
/// @param properties what clients have set on the calendar home, as in [CollectionSettings]; also [WorkingHours]
public record CalendarPreferences(Filing filing, String calendar, SortedMap<String, String> properties) {
    static final RecordKind<CalendarPreferences> KIND = RecordKind.<CalendarPreferences>ofUser(
                    "dav/preferences",
                    RecordCodec.json(CalendarPreferences.class),
                    RecordLifetime.PERMANENT,
                    new RecordRole.Choice<>("calendar preferences"))
            .limit(UserCollections.SETTINGS_CHARS_MAX);

    /// Whose invitations are put into the calendar unasked, from most to least.
    public enum Filing implements OperatorWord {
        ALL,
        /// Colleagues, and the user's contacts.
        KNOWN,
        NONE;

        public static Optional<Filing> named(String word) {
            return Stream.of(values()).filter(each -> each.text().equals(word)).findFirst();
        }
    }

    public static CalendarPreferences of(UserCollections user) {
        return user.records(KIND).get("").orElse(new CalendarPreferences(Filing.ALL, "", new TreeMap<>()));
    }

    public void store(CollectionChange change) {
        change.write(KIND.putting("", this));
    }

    /// Returns the calendar that takes invitations.
    public StoredCollection calendar(UserCollections user) {
        return user.find(new CollectionId(CollectionId.Type.CALENDAR, calendar))
                .or(() -> user.find(CollectionId.Type.CALENDAR.first()))
                .orElseThrow();
    }
}
