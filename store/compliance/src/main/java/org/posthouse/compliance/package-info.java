/// Retention, legal holds, and administrators' search and removal of mail, at a virtual server's owner. It also
/// deletes or hands over the mail of removed users.
///
/// Rules and holds are stored in the registry, removals in records of the virtual server. The store itself enforces
/// holds, so nothing here can delete held mail except the end of its hold. Start with `ComplianceFeature` and
/// `ComplianceRequest`.
package org.posthouse.compliance;
