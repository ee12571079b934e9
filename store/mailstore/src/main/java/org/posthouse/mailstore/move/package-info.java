/// Copies a user or a folder into another store while it is in use (docs/design/moves.md). [MoveSource] reads and
/// sends, [MoveTarget] answers, and [MoveEnding] does what follows the switch. Both stores change only by [MoveStep]s.
package org.posthouse.mailstore.move;
