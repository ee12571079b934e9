/// Lists what each login has changed in an account, and takes it back (docs/design/undo.md).
///
/// It stores nothing itself: the store writes the history, also of an undo's own changes. An undo loses nothing that
/// others did, deletes nothing for good, and can be repeated after any failure. Start at `AccountUndo`, then `Trail`.
package org.posthouse.undo;
