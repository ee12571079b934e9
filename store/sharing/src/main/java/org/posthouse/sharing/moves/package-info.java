/// Carries out moves of mail between virtual servers (docs/design/moves.md). Start at [NodeMoves].
package org.posthouse.sharing.moves;
