/// Takes what has been deleted out of every file of a node: within `erasure-days`, or at once when that is asked for.
///
/// Start with `Wipes`. The design is in docs/design/erasure.md.
package org.posthouse.compliance.wipe;
