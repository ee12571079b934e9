package org.posthouse.calendars.files;

import java.io.IOException;
import org.posthouse.calendars.format.VComponent;

/// Takes the events, tasks and contacts that a reader finds.
public interface ItemSink {
    /// Begins the collection of the items that follow.
    void collection(SourceCollection collection) throws IOException;

    /// @param item a VCALENDAR or VCARD with a UID
    void item(String where, VComponent item) throws IOException;

    /// Something is left out.
    void skipped(String where, String why);
}
