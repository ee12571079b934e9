package org.posthouse.fulltext;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One index answers searches that mind accents and those that do not.
class AccentsTest {
    @TempDir
    private Path folder;

    private static void add(TextIndex index, int body, String text) throws IOException {
        Tokens tokens = new Tokens();
        char[] folded = Folding.of(text);
        tokens.add(folded, 0, folded.length);
        tokens.end();
        index.add(body, body, new Tokens(), tokens);
    }

    private static int known(TextIndex index, Needle needle, int body) throws IOException {
        return IndexedStore.find(index, needle.query(), () -> {}).relevance(Where.TEXT, body);
    }

    @Test
    void accentsCountOnlyWhereTheyAreMinded() throws IOException {
        String text = "Müller re\u0301union Straße Łódź Søren cœur Nguyễn Αθήνα Zurich がき";
        try (TextIndex index = IndexedStore.open(folder)) {
            add(index, 1, text);
            index.refresh();
            for (String term : "muller,reunion strasse,lodz,soren,coeur,nguyen,αθηνα,zürich".split(",")) {
                assertThat(known(index, Needle.ignoringAccents(term), 1))
                        .as(term)
                        .isEqualTo(100);
                assertThat(TextSearch.in(text, Needle.ignoringAccents(term)))
                        .as(term)
                        .isEqualTo(100);
                assertThat(new Snippet(text, List.of(term)).found()).as(term).isTrue();
                assertThat(known(index, new Needle(term), 1)).as(term).isZero();
                assertThat(TextSearch.in(text, new Needle(term))).as(term).isZero();
            }
            for (String term : List.of("miller", "かき", "\u030a")) {
                assertThat(known(index, Needle.ignoringAccents(term), 1))
                        .as(term)
                        .isZero();
                assertThat(new Snippet(text, List.of(term)).found()).as(term).isFalse();
            }
        }
    }

    @Test
    void theIndexAgreesWithReadingAlsoInLongWords() throws IOException {
        Random random = new Random(1);
        List<String> texts = new ArrayList<>();
        try (TextIndex index = IndexedStore.open(folder)) {
            for (int body = 1; body <= 100; body++) {
                StringBuilder text = new StringBuilder();
                while (text.length() < 200) {
                    text.append(random.nextInt(body + 2) == 0 ? ' ' : "sebßẞéễ中".charAt(random.nextInt(8)));
                }
                texts.add(text.toString());
                add(index, body, text.toString());
            }
            index.refresh();
            for (int round = 0; round < 3_000; round++) {
                int at = random.nextInt(100);
                int from = random.nextInt(100);
                String term = texts.get((at + round % 2) % 100)
                        .substring(from, from + 1 + random.nextInt(1 + random.nextInt(99)));
                Needle needle = Needle.ignoringAccents(term);
                int known = term.isBlank() ? Matches.UNKNOWN : known(index, needle, at + 1);
                if (known == 0 || (known > 0 && needle.query().decides())) {
                    assertThat(known).as(term).isEqualTo(TextSearch.in(texts.get(at), needle));
                }
            }
        }
    }
}
