/// The resources of a virtual server on one node: opening them, bringing them online in the order of their
/// dependencies, watching and ending them. Here are also the types that serve no mail: [GenericService], [IpAddress]
/// and [SystemAttendant]. The mail protocols' types are wired in `app`.
///
/// On disk: what outside programs print ([BoundedLog]).
///
/// Promises: what two nodes must never have online at once is online only under the node lease. A resource that hangs
/// for good ends the process, so that another node takes over.
///
/// Read first: [Services], [ServiceContext].
package org.posthouse.resources;
