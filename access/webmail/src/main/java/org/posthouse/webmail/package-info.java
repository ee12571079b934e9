/// Webmail: the pages, their sign-in, and the routes that only they need. The pages and the sign-in come from any node;
/// routes under `/jmap/` come from the owner of the user's mail (docs/design/web.md).
///
/// On disk: nothing.
///
/// Promises: nothing of a stranger's mail runs in a browser. Each request may be repeated at the next owner.
///
/// Read first: [Webmail] (the list of routes), then [WebmailPages] and [AccountApi].
package org.posthouse.webmail;
