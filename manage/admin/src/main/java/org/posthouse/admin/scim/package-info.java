/// SCIM 2.0 (RFC 7643 and 7644), by which an identity provider manages users and groups.
///
/// It stores what the provider sent in the registry; see `ScimTables`. A request changes that and the directory
/// together, or nothing.
///
/// Read first: [ScimRoutes], [ScimWriter] and [ScimUserChange].
package org.posthouse.admin.scim;
