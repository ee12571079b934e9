package org.posthouse.cluster.node;

import java.util.SortedMap;
import java.util.SortedSet;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.heartbeat.Facts;

/// What a node knows at one instant.
///
/// @param incarnation the node's own, see [Node#incarnation]
/// @param image as applied on the node: may be old
/// @param replicas what it hosts or remembers, the cluster group included, by group
/// @param peers see [HeartbeatExchange#peers]
/// @param seenOpen see [HeartbeatExchange#seenOpen]
/// @param acknowledged see [NodeLease#acknowledged]
/// @param imageInDoubt whether the image differs from the majority's, and has not been replaced yet
public record NodeView(
        String node,
        int incarnation,
        long processAgeMillis,
        ClusterImage image,
        SortedMap<String, ReplicaView> replicas,
        SortedMap<String, Facts.Heartbeat> peers,
        SortedSet<String> seenOpen,
        boolean acknowledged,
        boolean imageInDoubt) {}
