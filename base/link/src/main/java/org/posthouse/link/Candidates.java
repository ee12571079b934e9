package org.posthouse.link;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The addresses at which a peer may be, and which of them is tried next. May be used by many threads.
final class Candidates {
    private List<InetSocketAddress> given;
    private List<InetSocketAddress> tried;
    private int next;

    /// @param addresses the preferred one first
    Candidates(List<InetSocketAddress> addresses) {
        given = List.copyOf(addresses);
        tried = given.stream().distinct().toList();
    }

    /// @return the first address that differs from the list before; it is tried next
    synchronized Optional<InetSocketAddress> replace(List<InetSocketAddress> addresses) {
        List<InetSocketAddress> before = given;
        if (addresses.equals(before)) {
            return Optional.empty();
        }
        given = List.copyOf(addresses);
        tried = given.stream().distinct().toList();
        Optional<InetSocketAddress> news = IntStream.range(0, addresses.size())
                .filter(i -> i >= before.size() || !before.get(i).equals(addresses.get(i)))
                .mapToObj(addresses::get)
                .findFirst();
        next = news.map(tried::indexOf).orElse(0);
        return news;
    }

    synchronized InetSocketAddress preferred() {
        return tried.getFirst();
    }

    synchronized InetSocketAddress next() {
        InetSocketAddress address = tried.get(next);
        next = (next + 1) % tried.size();
        return address;
    }

    /// The peer has answered there, so that address comes next. If it is the preferred one, the others are outdated.
    synchronized void found(InetSocketAddress address) {
        next = Math.max(0, tried.indexOf(address));
        if (address.equals(preferred())) {
            tried = List.of(address);
        }
    }
}
