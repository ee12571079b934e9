package org.posthouse.replication;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeerId;

/// Replaces Ratis' table of channels, which has one for each peer id. A node has another id in each virtual server that
/// was created later, so each would cost TLS handshakes of its own, all at once when a node starts.
final class SharedChannels<V> extends AbstractMap<RaftPeerId, V> {
    private final Map<RaftPeerId, V> channels = new ConcurrentHashMap<>();
    private final UnaryOperator<RaftPeerId> channel;

    /// @param channel see [PeerLocations#channel]
    SharedChannels(UnaryOperator<RaftPeerId> channel) {
        this.channel = channel;
    }

    @Override
    public V get(Object peer) {
        return channels.get(channel.apply((RaftPeerId) peer));
    }

    @Override
    public V remove(Object peer) {
        return channels.remove(channel.apply((RaftPeerId) peer));
    }

    @Override
    public V computeIfAbsent(RaftPeerId peer, Function<? super RaftPeerId, ? extends V> create) {
        return channels.computeIfAbsent(channel.apply(peer), create);
    }

    @Override
    public Set<Map.Entry<RaftPeerId, V>> entrySet() {
        return channels.entrySet();
    }
}
