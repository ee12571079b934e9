package org.posthouse.transport.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.posthouse.link.Opening;
import org.posthouse.transport.QueueView;

class QueueCallTest {
    private static void assertTravelsAs(QueueCall.Request request, Map<String, String> fields) throws IOException {
        var encoded = QueueCall.CALL.request().encode(request);
        assertThat(encoded.fields()).isEqualTo(fields);
        assertThat(encoded.body()).isEmpty();
        assertThat(QueueCall.CALL.request().decode(new Opening("queue", new TreeMap<>(fields)), new byte[0]))
                .isEqualTo(request);
    }

    @Test
    void theCallTravelsAsReleased() throws IOException {
        var filter = new QueueView.Filter(Optional.of("a"), Optional.of("b"), Optional.of("c"), Optional.of("d"));
        assertTravelsAs(QueueCall.Request.list(QueueView.Filter.ALL, 7), Map.of("max", "7"));
        assertTravelsAs(
                QueueCall.Request.order(filter, QueueView.Order.RETRY),
                Map.of("order", "RETRY", "id", "a", "sender", "b", "recipient", "c", "destination", "d"));
        assertThat(QueueCall.CALL.result().encode(new QueueCall.Result(List.of(), 2)))
                .asString(UTF_8)
                .isEqualTo("{\"messages\":[],\"count\":2}");
    }
}
