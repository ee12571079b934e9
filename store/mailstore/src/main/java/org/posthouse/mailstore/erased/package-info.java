/// The ledger of what was erased, by which restores, salvages and rescues leave it out (docs/design/erased-mail.md).
/// It holds only hashes and times. Start at `Tombstone`.
package org.posthouse.mailstore.erased;
