/// Checks the cluster as other mail servers see it: DNS records, open relays, reachability. Start at [ProbeCall].
package org.posthouse.services.checks;
