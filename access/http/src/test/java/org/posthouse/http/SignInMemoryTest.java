package org.posthouse.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.posthouse.link.call.RequestCodec;

class SignInMemoryTest {
    @Test
    void newsTravelsAsReleased() throws IOException {
        RequestCodec.Encoded sent =
                SignInMemory.SHARE.request().encode(new SignInMemory.Item(SignInMemory.News.SPENT, "k", "9"));
        assertThat(SignInMemory.SHARE.name()).isEqualTo("sign-in-memory");
        assertThat(sent.fields()).isEqualTo(Map.of("news", "SPENT", "key", "k", "value", "9"));
        assertThat(sent.body()).isEmpty();
    }
}
