package org.posthouse.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TotpTest {
    private static final Totp KEY = new Totp("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");

    @Test
    void codesAreThoseOfRfc6238() {
        assertThat(Stream.of(59L, 1111111109L, 1111111111L, 1234567890L, 2000000000L, 20000000000L)
                        .map(seconds -> KEY.code(seconds * 1000)))
                .containsExactly("287082", "081804", "050471", "005924", "279037", "353130");
        assertThat(KEY.step("287 082", 89_000)).hasValue(1);
        assertThat(KEY.step("287082", 90_000)).isEmpty();
    }
}
