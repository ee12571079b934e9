/// JMAP over HTTP, and the resource type `web` that runs it on the owner of a user's mail, beside DAV
/// (docs/design/web.md).
///
/// Promises: the owner checks the credentials of every request itself. Each request may be repeated at the next owner.
///
/// Read first: [WebType] (what the node runs), [JmapService] (the routes) and [OwnerLogins].
package org.posthouse.jmap.web;
