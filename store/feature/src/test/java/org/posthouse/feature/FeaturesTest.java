package org.posthouse.feature;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.LinkCall;
import org.posthouse.link.call.Offer;
import org.posthouse.link.call.RequestCodec;

class FeaturesTest {
    private record Named(String name, Runnable onStart) implements Feature {
        @Override
        public List<Offer> calls() {
            return List.of(LinkCall.of(name, RequestCodec.NONE, Codec.TEXT).answeredBy((_, _) -> name));
        }

        @Override
        public void start() {
            onStart.run();
        }
    }

    @Test
    void aLateFeatureAnswersOnlyOnceItHasStarted() throws IOException {
        LinkServices services = new LinkServices();
        Features features = new Features(null); // Features without ticks never ask the node.
        features.add(new Named("early", () -> {}));
        features.addLate(
                new Named("late", () -> assertThat(services.service("late")).isEmpty()));

        features.offerCalls(services);
        assertThat(services.service("early")).isPresent();
        assertThat(services.service("late")).isEmpty();

        features.start(services);
        assertThat(services.service("late")).isPresent();
    }
}
