package org.posthouse.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.posthouse.cluster.offers.TlsOffer;
import org.posthouse.link.Link;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;

class RouteAnnouncerTest {
    @Test
    void onlyAFrontEndThatAsksIsToldTheTlsProfile() throws IOException {
        assertThat(told(Map.of(TlsOffer.WORD, "yes"))).contains("tls.offer 1 standard", "tls.offer 2 strict");
        assertThat(told(Map.of())).isNotEmpty().doesNotContain(TlsOffer.WORD);
    }

    /// One line stands when the stream opens, and one follows.
    private static String told(Map<String, String> asking) throws IOException {
        var announcer = new RouteAnnouncer(List::of);
        announcer.announce(new TlsOffer(1, "standard").line());
        var out = new ByteArrayOutputStream();
        Iterator<Boolean> up = List.of(true, false).iterator();
        Supplier<Object> changeOnce = () -> {
            announcer.announce(new TlsOffer(2, "strict").line());
            return up.next();
        };
        var opening = new Opening(RouteAnnouncer.KIND, new TreeMap<>(asking));
        announcer.stream(
                fake(Link.class, Map.of("peer", () -> "front-end:f1", "up", changeOnce)),
                fake(LinkStream.class, Map.of("opening", () -> opening, "output", () -> out, "close", () -> null)));
        return out.toString(US_ASCII);
    }

    private static <T> T fake(Class<T> type, Map<String, Supplier<Object>> methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, _) -> methods.get(method.getName()).get()));
    }
}
