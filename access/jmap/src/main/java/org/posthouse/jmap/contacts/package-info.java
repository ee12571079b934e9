/// JMAP for Contacts (RFC 9610) on the vCards that CardDAV serves. Read [JmapContacts] first. It stores nothing of its
/// own but the progress of a `/set`: ids come from the cards' paths, and JSON from their text.
package org.posthouse.jmap.contacts;
