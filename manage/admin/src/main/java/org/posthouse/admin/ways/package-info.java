/// The ways into and out of accounts: lists them, keeps their origins, and tells users of new ones.
///
/// A way is never stored as such. [ImageWays] and [StoredWays] read it from the data that makes it work, so the list
/// cannot be out of date. Only its origin is stored, by the way's id: in the registry ([ImageOrigins]) or with the
/// user's mail ([StoredOrigins]). Start with [WayService].
package org.posthouse.admin.ways;
