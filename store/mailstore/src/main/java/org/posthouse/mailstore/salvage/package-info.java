/// Gets back the mail that only an outvoted replica holds. A rolled-back disk can make a storage group fork, so that
/// two replicas have each acknowledged mail that the other lacks (docs/design/rollbacks.md).
///
/// [Ancestry] finds the fork, [LostBranch] reads what came after it, and [Salvage] delivers that again.
package org.posthouse.mailstore.salvage;
