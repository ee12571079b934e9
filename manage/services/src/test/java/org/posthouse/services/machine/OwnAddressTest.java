package org.posthouse.services.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressTest {
    private static List<InetAddress> addresses(String texts) {
        return Stream.of(texts.split(" "))
                .filter(text -> !text.isEmpty())
                .map(InetAddress::ofLiteral)
                .toList();
    }

    /// The node was started as `n1.example`, and listens on 192.0.2.1.
    @ParameterizedTest
    @CsvSource({
        "n1.example, '',                    192.0.2.1,           ''",
        "n1.example, 192.0.2.9,             192.0.2.1,           ''",
        "n1.example, 127.0.1.1,             192.0.2.1 127.0.1.1, ''",
        "n1.example, 192.0.2.1,             192.0.2.2,           ''",
        "n1.example, 192.0.2.2 192.0.2.1,   192.0.2.1 192.0.2.2, ''",
        "192.0.2.9,  192.0.2.9,             192.0.2.1,           ''",
        "n1.example, 192.0.2.2,             192.0.2.2,           n1.example is 192.0.2.2 now",
        "n1.example, 192.0.2.2,             192.0.2.1 192.0.2.2, n1.example is 192.0.2.2 now",
        "192.0.2.2,  192.0.2.2,             192.0.2.2,           its address was changed from n1.example to 192.0.2.2",
    })
    void aNodeRestartsOnlyForAnAddressThatItsMachineHas(String wanted, String resolved, String here, String reason) {
        assertThat(OwnAddress.reasonToRestart(
                                "n1.example",
                                wanted,
                                InetAddress.ofLiteral("192.0.2.1"),
                                addresses(resolved),
                                addresses(here)::contains)
                        .orElse(""))
                .isEqualTo(reason);
    }

    @Test
    void aMissingAddressNamesTheCommand() {
        assertThat(OwnAddress.trouble("n2", "127.0.0.1")).isEmpty();
        assertThat(OwnAddress.trouble("n2", "192.0.2.77").orElseThrow())
                .contains("does not have 192.0.2.77", "posthouse node address n2=ADDRESS");
    }
}
