/// Moves of users and folders between virtual servers, as the cluster records and decides them (docs/design/moves.md).
/// Read [MailMove] first, then [MoveSteps].
package org.posthouse.cluster.moves;
