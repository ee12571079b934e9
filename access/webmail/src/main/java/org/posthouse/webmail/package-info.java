/// Webmail, and JMAP over HTTP: what a node serves to browsers and JMAP clients through a front end. The pages and
/// their sign-in come from any node, all under `/jmap/` from the owner of the user's mail (docs/design/web.md).
///
/// On disk: nothing.
///
/// Promises: the owner checks the credentials of every request itself. Each request may be repeated at the next owner.
/// Nothing of a stranger's mail runs in a browser.
///
/// Read first: [org.posthouse.jmap.web.JmapService] (the owner's routes), [org.posthouse.webmail.WebmailPages] and
/// [org.posthouse.webmail.AccountApi] (any node's).
package org.posthouse.webmail;
