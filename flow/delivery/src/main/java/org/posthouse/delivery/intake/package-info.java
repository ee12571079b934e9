/// Takes a message in at the owner of its mailboxes: [Delivery] scans and uploads it, and [DeliverySteps] does the
/// rest. Other processes send messages with [HandOver], and [DeliverService] receives them.
package org.posthouse.delivery.intake;
