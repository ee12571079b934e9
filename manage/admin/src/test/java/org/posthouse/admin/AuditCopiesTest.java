package org.posthouse.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.posthouse.link.call.RequestCodec;

class AuditCopiesTest {
    @Test
    void aStepTravelsAsReleased() throws IOException {
        RequestCodec.Encoded sent =
                AuditCopies.CALL.request().encode(new AuditCopies.Step("write", "f", 4, new byte[] {1}));
        assertThat(AuditCopies.CALL.name()).isEqualTo("audit-copies");
        assertThat(sent.fields()).isEqualTo(Map.of("do", "write", "name", "f", "offset", "4"));
        assertThat(sent.body()).containsExactly(1);
    }
}
