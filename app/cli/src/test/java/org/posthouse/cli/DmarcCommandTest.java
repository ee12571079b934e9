package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.mailauth.AggregateReport;
import org.posthouse.mailauth.ReportWriter;

/// `posthouse dmarc`.
class DmarcCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int posthouse(String... arguments) {
        return Main.commandLineFor("dmarc")
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    @Test
    void sumsReportsAndCountsARepeatedOneOnce(@TempDir Path folder) throws IOException {
        List<AggregateReport.Row> rows = List.of(
                AggregateReport.Row.of(
                        "192.0.2.7 example.org shop.example reject fail fail  spf,shop.example,,pass", 2),
                AggregateReport.Row.of("192.0.2.1 example.org example.org pass pass pass  spf,example.org,,pass", 20));
        for (String name : List.of("1", "1-again", "2")) {
            Files.writeString(
                    folder.resolve(name),
                    ReportWriter.xml(new AggregateReport(
                            "far", "", name.substring(0, 1), 0, 90_000, Map.of("domain", "example.org"), rows)));
        }
        Path other = Files.writeString(folder.resolve("other"), "Subject: hello\n\n");
        assertThat(posthouse("dmarc", folder.toString())).isZero();
        assertThat(out).hasToString("""
                MESSAGES  FROM         SOURCE     DMARC  ACTION  SPF                      DKIM
                40        example.org  192.0.2.1  pass   none    pass                     pass
                4         example.org  192.0.2.7  FAIL   reject  unaligned: shop.example  none

                40 of 44 passed, by 2 reports from 1970-01-01 to 1970-01-02 (UTC).
                """);
        assertThat(posthouse(
                        "dmarc", "--json", other.toString(), folder.resolve("2").toString()))
                .isOne();
        assertThat(out.toString()).contains("\"sourceIp\" : \"192.0.2.7\"");
        assertThat(err.toString()).contains("other: there is no DMARC aggregate report in it");
    }
}
