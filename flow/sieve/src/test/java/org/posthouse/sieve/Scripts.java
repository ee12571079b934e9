package org.posthouse.sieve;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Shorthand for tests: all extensions are required, and scripts are written as in `language.txt`.
final class Scripts {
    static final String MESSAGE =
            "Received: x\r\nTo: Sales@example.org\r\nSubject: hello\r\nMessage-ID: <1@x>\r\n\r\nHi\r\n";
    static final String REQUIRE =
            Sieve.CAPABILITIES.stream().map(SieveScript::quote).collect(Collectors.joining(",", "require [", "];"));

    private Scripts() {}

    static SieveScript compile(String script) throws SieveException {
        return SieveScript.compile("s", REQUIRE + PairGenerator.unescape(script));
    }

    static SieveResult run(FakeHost host, String message, String... scripts) throws IOException, SieveException {
        return pair(host, message, scripts).run();
    }

    static PairGenerator.Pair pair(FakeHost host, String message, String... scripts) {
        return new PairGenerator.Pair(
                Stream.of(scripts)
                        .map(script -> REQUIRE + PairGenerator.unescape(script))
                        .toList(),
                message,
                host);
    }

    /// With `#` numbered from 1.
    static String times(int count, String text) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> text.replace("#", Integer.toString(i)))
                .collect(Collectors.joining());
    }

    static String text(SieveMessage message) throws IOException {
        return new String(message.decoded(0, message.length(), null).readAllBytes(), UTF_8);
    }
}
