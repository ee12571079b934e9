/// Finds damage to a Raft group's files, and keeps what its repair needs. `GroupStartup` does the repair.
package org.posthouse.replication.damage;
