package org.posthouse.services.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.posthouse.link.Opening;
import org.posthouse.transport.ConnectorCheck;

class ProbeCallTest {
    private static void assertTravelsAs(ProbeCall.Request request, Map<String, String> fields) throws IOException {
        assertThat(ProbeCall.CALL.request().encode(request).fields()).isEqualTo(fields);
        assertThat(ProbeCall.CALL.request().decode(new Opening("probe", new TreeMap<>(fields)), new byte[0]))
                .isEqualTo(request);
    }

    @Test
    void requestsTravelAsReleased() throws IOException {
        assertTravelsAs(new ProbeCall.Request.Chains(), Map.of("do", "certificates"));
        assertTravelsAs(new ProbeCall.Request.Steps("c", "d"), Map.of("do", "connector", "name", "c", "domain", "d"));
        assertTravelsAs(
                new ProbeCall.Request.Checks("c", new ConnectorCheck.Request("d", "s", "r", true)),
                Map.of(
                        "do",
                        "connector-checks",
                        "name",
                        "c",
                        "domain",
                        "d",
                        "sender",
                        "s",
                        "recipient",
                        "r",
                        "send",
                        "true"));
    }
}
