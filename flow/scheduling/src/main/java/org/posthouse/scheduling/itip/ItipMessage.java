package org.posthouse.scheduling.itip;

import java.util.List;

/// An invitation, update, cancellation or reply that a change causes.
///
/// @param text iCalendar with a METHOD
/// @param recipients identities
/// @param news what the recipients are told
public record ItipMessage(String text, List<String> recipients, News news) {
    public enum News {
        INVITATION,
        UPDATE,
        /// Only the list of attendees has changed, which is not worth a mail.
        ATTENDEES,
        CANCELLATION,
        REPLY
    }
}
