/// The layer around a mail protocol: log-in, limits, and what lets a client's session survive the loss of its owner.
/// Nothing on disk; keys and the records of commands are the store's.
///
/// IMAP, POP3 and news run at the owner. A protocol gives its [Conversation], keeps what its commands share in a
/// [ClientSession], and says with what it sends how the session's token changes ([ResumableSession#send]). SMTP runs in
/// the front end, so there is no token: it repeats a request at the next owner ([OwnerWatch]), as the log-ins of the
/// others do. All three pass the same [LoginGate].
///
/// Promises:
/// - A command changes mail once, however many owners try it ([ClientSession#change]).
/// - A front end goes on only with sessions that began through it, until the user is signed out ([Tickets]).
///
/// Read first: [SessionServer], then [ResumableSession]. The other end is `SessionRelay` in `frontend`.
package org.posthouse.session;
