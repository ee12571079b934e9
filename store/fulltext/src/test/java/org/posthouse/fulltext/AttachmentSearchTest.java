package org.posthouse.fulltext;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.fulltext.AttachmentSearch.Answer.ABSENT;
import static org.posthouse.fulltext.AttachmentSearch.Answer.FOUND;
import static org.posthouse.fulltext.AttachmentSearch.Answer.PENDING;
import static org.posthouse.testkit.SampleDocuments.file;
import static org.posthouse.testkit.SampleDocuments.message;
import static org.posthouse.testkit.SampleDocuments.part;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.fulltext.documents.DocumentParser;
import org.posthouse.fulltext.documents.TestParsers;
import org.posthouse.mail.UidSet;
import org.posthouse.testkit.Wait;

/// The index of attachments on a real store.
class AttachmentSearchTest {
    private final AtomicInteger starts = new AtomicInteger();
    private volatile boolean broken;
    private volatile boolean off;
    private final DocumentParser parser = TestParsers.failingWhile(() -> starts.incrementAndGet() > 0 && broken);
    private Path folder;
    private IndexedStore mail;
    private FullText texts;

    @BeforeEach
    void open(@TempDir Path temporary) {
        folder = temporary;
        mail = new IndexedStore(folder.resolve("store"));
        keep();
    }

    private void keep() {
        texts = new FullText("test", folder.resolve("vs1"), mail.store, Duration.ZERO, Duration.ZERO)
                .withAttachments(parser, () -> off);
        texts.begin();
    }

    @AfterEach
    void close() {
        texts.close();
        mail.close();
        TestParsers.end(parser);
    }

    private AttachmentSearch.Answer now(String term, long body) {
        return new AttachmentSearch(Needle.anySpelling(term), Optional.of(texts), () -> {}).in(body);
    }

    private AttachmentSearch.Answer search(String term, long body) throws InterruptedException {
        Wait.until(
                "it is indexed",
                () -> texts.attachments()
                        .flatMap(FullText::lookup)
                        .map(index -> index.apply(body))
                        .isPresent());
        IndexedStore.awaitCaughtUp(texts.attachments().orElseThrow());
        return now(term, body);
    }

    @Test
    void findsWordsAndPhrasesThatImapDoesNot() throws Exception {
        long plain = mail.append(message("Plain", part("application/pdf; name=a.pdf", "crane".getBytes(UTF_8))));
        assertThat(search("crane", plain)).isEqualTo(ABSENT);
        assertThat(starts).as("children started without a document").hasValue(0);

        long body = mail.append(message("Offer", part("encrypted.odt"), part("letter.odt")));
        for (String term : List.of("CRANE", "arbou", "zurich", "crane in Zürich", ".")) {
            assertThat(search(term, body)).as(term).isEqualTo(FOUND);
        }
        for (String term : List.of("cranes", "crane harbour", "enclosure", "?")) {
            assertThat(search(term, body)).as(term).isEqualTo(ABSENT);
        }
        IndexedStore.awaitCaughtUp(texts);
        assertThat(mail.search(Optional.of(texts), new Needle("harbour"), Where.TEXT, body))
                .isZero();
    }

    @Test
    void aWipeTakesTheWordsOfRemovedDocuments() throws Exception {
        long gone = mail.append(message("One", part("letter.odt")));
        assertThat(search("harbour", gone)).isEqualTo(FOUND);
        Path index = folder.resolve("vs1+attachments");
        assertThat(IndexWipeTest.filesWith(index, "harbour")).isNotEmpty();

        mail.expunge(UidSet.of(gone));
        texts.wipe();

        assertThat(IndexWipeTest.filesWith(index, "harbour")).isEmpty();
        assertThat(FullText.namesIn(folder)).contains("vs1").doesNotContain("vs1+attachments");
    }

    @Test
    void aDocumentIsKnownByItsContent() throws Exception {
        for (String message : List.of(
                message("Picture", part("image/png; name=a.png", file("letter.odt"))),
                message("Text", part("text/plain; name=a.txt", file("letter.odt"))),
                message("Forward", "Content-Type: message/rfc822\n\n" + message("Inner", part("sheet.ods"))),
                "Subject: Bare\n" + part("application/pdf", file("slides.odp")))) {
            assertThat(search("crane", mail.append(message))).isEqualTo(FOUND);
        }
    }

    @Test
    void filesOfTextAreReadUnlessTheTextIndexHasThem() throws Exception {
        byte[] csv = "1;Müller;見積\n書".getBytes(UTF_8);
        for (String type : List.of("text/csv; name=a.csv", "application/pgp-signature; name=a.asc", "image/svg+xml")) {
            assertThat(search("Mueller", mail.append(message("Other", part(type, csv)))))
                    .isEqualTo(ABSENT);
        }
        assertThat(starts).as("children started without a document").hasValue(0);
        for (String file : List.of(
                part("application/vnd.ms-excel", csv),
                part("application/octet-stream; name=A.CSV", csv),
                part("text/plain; name=a.txt", new String(csv, UTF_8).getBytes(UTF_16)),
                part("application/xml", "<a>M&#252;ller 見積 書</a>".getBytes(UTF_8)))) {
            long body = mail.append(message("File", file));
            assertThat(search("Mueller", body)).as(file).isEqualTo(FOUND);
            assertThat(search("見積書", body)).as(file).isEqualTo(FOUND);
        }
    }

    @Test
    void anEarlierReleasesIndexIsRebuilt() throws Exception {
        long body = mail.append(message("Invoice", part("application/xml", "<a>crane</a>".getBytes(UTF_8))));
        assertThat(search("crane", body)).isEqualTo(FOUND);
        texts.close();
        Path attachments = folder.resolve("vs1+attachments");
        TextIndex.delete(attachments);
        try (TextIndex earlier = TextIndex.open(attachments, "3", IndexedStore.ROOMY)) {
            long mark = WordRecord.mark(mail.store.bodies().find(body).orElseThrow());
            earlier.add(body, mark, new Tokens(), new Tokens());
            earlier.commit(Map.of());
        }
        keep();
        assertThat(search("crane", body)).isEqualTo(FOUND);
    }

    @Test
    void textAndFilesAreLimited() throws Exception {
        String words = IntStream.range(0, 200_000).mapToObj(i -> "w" + i).collect(Collectors.joining(" "));
        byte[] huge = TestParsers.edited("letter.odt", "content.xml", xml -> xml.replace("The har", words));
        long body = mail.append(message("Long", part("application/zip", huge), part("sheet.ods")));
        assertThat(search("w120000", body)).isEqualTo(FOUND);
        assertThat(search("w199999", body)).isEqualTo(ABSENT);
        assertThat(search("harbour", body)).as("in the next file").isEqualTo(FOUND);
        Snippet snippet = AttachmentSearch.snippet(Optional.of(texts), body, List.of("w120000"))
                .orElseThrow();
        assertThat(snippet.text().substring(snippet.start(), snippet.start() + 80))
                .contains("w119999 w120000 w120001");

        String[] parts = new String[AttachmentIndexer.FILES_MAX + 1];
        Arrays.fill(parts, part("encrypted.odt"));
        parts[parts.length - 1] = part("letter.odt");
        assertThat(search("crane", mail.append(message("Many", parts)))).isEqualTo(ABSENT);
        assertThat(search("crane", mail.append(message("Fewer", Arrays.copyOfRange(parts, 1, parts.length)))))
                .isEqualTo(FOUND);
    }

    @Test
    void mailWaitsForAChildThatDoesNotStart() throws Exception {
        broken = true;
        long body = mail.append(message("Offer", part("letter.odt")));
        Wait.until("several attempts", () -> starts.get() > 2);
        assertThat(now("crane", body)).isEqualTo(PENDING);
        broken = false;
        assertThat(search("crane", body)).isEqualTo(FOUND);
    }

    @Test
    void aSlowFileDelaysNeitherMailNorItsIndexNorTheSwitch() throws Exception {
        long slow = mail.append(message("Slow", part("application/pdf", TestParsers.endlessPdf())));
        Wait.until("the child runs", () -> parser.process().isPresent());
        long next = mail.append(message("Next"));
        Wait.until(
                "the next is indexed",
                () -> texts.lookup().map(index -> index.apply(next)).isPresent());
        assertThat(now("crane", slow)).isEqualTo(PENDING);
        off = true;
        texts.review();
        Wait.until("the child has ended", () -> parser.process().isEmpty());
    }

    @Test
    void theSwitchDeletesTheIndexAndEarlierMailIsIndexedOnce() throws Exception {
        Wait.until("the index exists", () -> Files.exists(folder.resolve("vs1+attachments")));
        off = true;
        texts.review();
        Wait.until("the index is deleted", () -> Files.notExists(folder.resolve("vs1+attachments")));
        long body = mail.append(message("Offer", part("letter.odt")));
        assertThat(now("crane", body)).isEqualTo(ABSENT);
        off = false;
        texts.review();
        assertThat(search("crane", body)).isEqualTo(FOUND);

        texts.close();
        TestParsers.end(parser);
        keep();
        assertThat(search("harbour crane", body)).isEqualTo(FOUND);
        assertThat(starts).hasValue(1);
    }

    @Test
    void theTextGoesWithItsRecord() throws IOException {
        try (TextIndex index = IndexedStore.open(folder.resolve("other"))) {
            for (long body = 1; body <= 3; body++) {
                index.addWithText(body, 0, new Tokens(), AttachmentText.encode(List.of("a", "b")));
            }
            index.remove(1);
            index.add(2, 1, new Tokens(), new Tokens());
            index.refresh();
            assertThat(index.textCursor().get(1)).isNull();
            assertThat(index.textCursor().get(2)).isNull();
            assertThat(AttachmentText.decode(index.textCursor().get(3))).containsExactly("a", "b");
        }
    }
}
