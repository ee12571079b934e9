/// What nodes report in their heartbeats, and the table in which the coordinator keeps them. Read [Facts] first.
package org.posthouse.cluster.heartbeat;
