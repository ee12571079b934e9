/// The web console for administrators, and each user's account page. Pages are rendered on a node from the templates
/// in `src/main/jte`. They read the node's image, and change things only by the requests of `operations`, which
/// `admin` checks and audits.
///
/// **On disk**: nothing.
///
/// **To read first**: [Console], [PageRoutes] (where pages are registered), [Visit] (one request), [Actions] (forms),
/// [PageRequest] (operations).
package org.posthouse.console;
