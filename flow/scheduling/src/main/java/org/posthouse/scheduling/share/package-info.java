/// Shared calendars, delegates and secret links. Grants are the owner's records and are checked there at each request;
/// a reader's records only say whom to ask. Start at [org.posthouse.scheduling.share.Grants].
package org.posthouse.scheduling.share;
