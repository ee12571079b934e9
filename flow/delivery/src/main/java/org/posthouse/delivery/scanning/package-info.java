/// Content scanning at delivery: what a virtual server scans with ([ServerScanner]), what each recipient gets of a
/// verdict ([Triage]), and the stored decision that a retry replays ([ScanDecisions]).
package org.posthouse.delivery.scanning;
