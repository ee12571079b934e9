package org.posthouse.link.call;

import java.util.function.Predicate;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;

/// Something that a process serves to its peers: a [LinkCall], a [LinkNotice] or a kind of stream, with its handler.
@FunctionalInterface
public interface Offer {
    void register(LinkServices services);

    static Offer streams(String kind, Predicate<String> callers, LinkService service) {
        return services -> services.register(kind, callers, service);
    }
}
