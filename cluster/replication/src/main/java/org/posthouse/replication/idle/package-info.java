/// Sends the heartbeats of idle groups in one message for each peer. Start at [HeartbeatBatcher].
package org.posthouse.replication.idle;
