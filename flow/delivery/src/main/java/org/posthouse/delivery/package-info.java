/// The one way into a mailbox. [DeliveryStep.Stage] lists what happens to incoming mail, and [DeliveryPlan] commits it.
/// The sub-packages build on this one; a message enters through `intake`.
///
/// Promises: each recipient gets a delivery id once (P2), and a clean message is one log entry.
///
/// Stores scan decisions and vacation replies as records, and spools large messages while they are scanned.
///
/// Read first: [DeliveryStep], [DeliveryPlan].
package org.posthouse.delivery;
