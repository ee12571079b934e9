/// The scan engines on a node: the resource type `content-scanner` ([ContentScanners]), and the trials and scans that
/// operators ask for.
package org.posthouse.delivery.engines;
