package org.posthouse.scan;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.mail.FieldText;
import org.posthouse.mail.MimeScanner;
import org.posthouse.testkit.Wait;
import org.posthouse.testkit.growth.Growth;
import org.posthouse.testkit.growth.Shapes;

/// In texts, `|` ends a line.
class CalendarFilesTest {
    private static final String FILE = "ATTACH;ENCODING=BASE64;FILENAME=a.exe:U291cA==";

    /// The name and content of each file.
    private static List<String> files(String message) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int count = CalendarFiles.write(Body.of(message.replace("|", "\r\n").getBytes(UTF_8)), Wait.PATIENCE, out);
        String text = out.toString(UTF_8);
        List<String> files = MimeScanner.scan(out.toByteArray()).children().stream()
                .map(part -> FieldText.fileName(part) + " "
                        + new String(
                                Base64.getMimeDecoder()
                                        .decode(text.substring((int) part.bodyStart(), (int) part.bodyEnd())),
                                UTF_8))
                .toList();
        assertThat(files).hasSize(count);
        return files;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FILE,
                "BEGIN:VALARM|x.att| ach;value=binary;X-A=\"a:b;c\";X-Apple-Filename=\"a.exe\":U2||\t91cA|END:VALARM",
                "no line of a calendar\nATTACH;ENCODING=b;X-FILENAME=a.exe:%55291 cA==\nATTACH:https://docs.example/a",
                "ATTACH;FILENAME=a.exe:data:application/pdf;base64,U291cA==",
                "ATTACH;FILENAME=a.txt;FILENAME=a.exe:DATA:,S%6Fup"
            })
    void findsAFileHoweverItIsWritten(String lines) throws IOException {
        assertThat(files("Content-Type: text/calendar||" + lines)).containsExactly("a.exe Soup");
        assertThat(CalendarFiles.of(lines.replace("|", "\r\n"))).hasSize(1).isEqualTo(CalendarFiles.of(FILE));
    }

    @Test
    void largeMailIsSearchedOffTheRequestsThreadAndWithinItsTime() {
        Body large =
                Body.of(("Content-Type: text/calendar\r\n\r\n" + "X-A:b\r\n".repeat(20_000) + FILE).getBytes(UTF_8));
        Body watched = new Body(large.length(), (at, into) -> {
            assertThat(Thread.currentThread().isVirtual()).isFalse();
            return large.read(at, into);
        });
        var search = new FutureTask<>(() -> CalendarFiles.write(watched, Wait.PATIENCE, new ByteArrayOutputStream()));
        Thread.startVirtualThread(search);

        assertThat(search).succeedsWithin(Wait.PATIENCE).isEqualTo(1);
        assertThatThrownBy(() -> CalendarFiles.write(large, Duration.ZERO, new ByteArrayOutputStream()))
                .isInstanceOf(InterruptedIOException.class);
    }

    @Test
    void looksIntoEveryCalendarOfAMessageAndNothingElse() throws IOException {
        String wide = Base64.getEncoder().encodeToString(("BEGIN:VEVENT\n" + FILE).getBytes(UTF_16));
        assertThat(files("Content-Type: multipart/mixed; boundary=b||--b||" + FILE
                        + "|--b|Content-Type: message/rfc822||Content-Type: application/ics||" + FILE
                        + "|--b|Content-Disposition: attachment; filename=x.ICS|Content-Transfer-Encoding: base64||"
                        + wide + "|--b--|"))
                .containsExactly("a.exe Soup", "a.exe Soup");
        assertThat(files("Content-Type: text/calendar||SUMMARY:" + FILE)).isEmpty();
    }

    @Test
    void anEngineThatSawOnlyTheMessageDoesNotStandInForOneThatFailedOnItsFiles() {
        var clean = new Opinion("a", Purpose.VIRUS, "", ScanReport.CLEAN);
        var failed = new Opinion("b", Purpose.VIRUS, "", ScanReport.unscanned(WorstCase.TIMEOUT, ""));
        Verdict message = Judge.verdict(List.of(clean), 0, Policy.STANDARD);
        Verdict both = message.withFiles(Judge.verdict(List.of(failed), 0, Policy.STANDARD), 1, Policy.STANDARD);
        assertThat(both.under(Policy.STANDARD).action()).isEqualTo(ScanAction.DEFER);
        assertThat(message.withFiles(message, CalendarFiles.FILES_MAX + 1, Policy.STANDARD)
                        .worstCases())
                .containsExactly(WorstCase.INCOMPLETE);
    }

    @Test
    void growsWithItsInput() {
        Growth<String> reading = Growth.of((String text) -> CalendarFiles.of(text));
        Shapes.assertLinear(reading, 200, """
            «ATTACH;VALUE=BINARY;FILENAME=a:QQ==¶»
            ATTACH;VALUE=BINARY:«QUJD¶ »
            ATTACH«;FILENAME=a»;VALUE=BINARY:QQ==
            ATTACH;VALUE=BINARY;FILENAME=«a.»:QQ==
            «¶»""");
    }
}
