/// What happens between users' calendars: invitations and replies, free/busy, rooms, and sharing. It stores records of
/// the users concerned (docs/design/calendars.md). A change and the messages that it causes are one log entry, and each
/// message takes effect once. Start at [org.posthouse.scheduling.CalendarScheduler].
package org.posthouse.scheduling;
