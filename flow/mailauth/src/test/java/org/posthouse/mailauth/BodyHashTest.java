package org.posthouse.mailauth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BodyHashTest {
    private static final List<String> PARTS =
            List.of(" ", " ", "\t", "\r\n", "\r", "\n", "a", "?", "\1", "ä", "a word ".repeat(90));

    /// Single bytes never take the shortcut for runs of text.
    @Test
    void blocksHashLikeSingleBytes() {
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            byte[] body = random.ints(60, 0, PARTS.size())
                    .mapToObj(PARTS::get)
                    .collect(Collectors.joining())
                    .getBytes(ISO_8859_1);
            boolean relaxed = random.nextBoolean();
            long limit = random.nextBoolean() ? Long.MAX_VALUE : random.nextInt(body.length);
            BodyHash single = new BodyHash(relaxed, limit);
            IntStream.range(0, body.length).forEach(at -> single.update(body, at, 1));
            BodyHash blocks = new BodyHash(relaxed, limit);
            int cut = random.nextInt(body.length);
            blocks.update(body, 0, cut);
            blocks.update(body, cut, body.length - cut);
            assertThat(blocks.hash()).as("round %d", round).isEqualTo(single.hash());
            assertThat(blocks.length()).isEqualTo(single.length());
        }
    }
}
