package org.posthouse.webmail;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.webmail.WebmailFixture.WEB;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.posthouse.cluster.change.Command;
import org.posthouse.jmap.web.FixtureCluster;
import org.posthouse.jmap.web.WebClient;
import org.posthouse.jmap.web.WebFixture;
import org.posthouse.testkit.DavClient;

class CollectionRoutesTest {
    private static final String INTO = "/jmap/calendar-file?name=default";

    private final WebClient client = WebClient.of(WEB);
    private final String calendar = "/dav/calendars/" + client.user() + "/default/";

    private static byte[] events(int count, String more) {
        return IntStream.range(0, count)
                .mapToObj(n -> "BEGIN:VEVENT\nUID:e" + n + "\nDTSTART:20270104T100000Z\n" + more + "END:VEVENT\n")
                .collect(Collectors.joining("", "BEGIN:VCALENDAR\nX-WR-CALNAME:Other\n", "END:VCALENDAR\n"))
                .getBytes(UTF_8);
    }

    private static String post(WebClient from, String target, byte[] file, int status) {
        var answer = from.post(target, "application/octet-stream", HttpRequest.BodyPublishers.ofByteArray(file));
        String body = new String(answer.body(), UTF_8);
        assertThat(answer.statusCode()).as(body).isEqualTo(status);
        return body.replace("\"", "");
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatStoresNothingTwiceAndHasTheSameReport(WebFixture.Loss loss) {
        int owners = WEB.owners();
        assertThat(post(client.doomed(loss, 20), INTO, events(600, ""), 200)).contains("added:600,updated:0,known:0");
        assertThat(WEB.owners()).isEqualTo(owners + 1);
        assertThat(post(client, INTO, events(601, ""), 200)).contains("added:1,updated:0,known:600");
        assertThat(client.doomed(loss, 1000).dav("GET", calendar, "").body().split("BEGIN:VEVENT"))
                .hasSize(602);
    }

    @Test
    void aMeetingArrivesWithoutInvitationsAndCanBeDownloaded() throws IOException {
        WebClient guest = WebClient.of(WEB);
        String people = "ORGANIZER:mailto:" + client.user() + "\nATTENDEE:mailto:" + guest.user() + "\nSUMMARY:Café\n";
        post(client, INTO, new String(events(1, people), UTF_8).getBytes(UTF_16), 200);
        var file = client.dav("GET", calendar, "");
        assertThat(file.body()).contains("SUMMARY:Café").doesNotContain("SCHEDULE-STATUS", "Other");
        assertThat(file.headers().firstValue("Content-Disposition").orElseThrow())
                .startsWith("attachment; filename=\"Calendar.ics\"");
        try (DavClient dav = new DavClient(WEB.uri(""), client.user(), FixtureCluster.PASSWORD)) {
            assertThat(dav.send("HEAD", calendar, "").headers())
                    .containsEntry("Content-Length", "" + file.body().getBytes(UTF_8).length);
        }
        assertThat(post(guest, INTO, file.body().getBytes(UTF_8), 200)).contains("added:1");
    }

    @Test
    void whatDoesNotFitTheQuotaIsCounted() {
        WEB.cluster.run(new Command.SetQuota(client.user(), 2500));
        assertThat(post(client, INTO, events(5, "SUMMARY:" + "x".repeat(900) + "\n"), 200))
                .contains("added:2", "why:3 items: the mailbox is full}");
    }

    @Test
    void nothingIsStoredOfAFileThatIsRefused() {
        post(client, INTO, "BEGIN:VCARD\nFN:A\nEND:VCARD\n".getBytes(UTF_8), 415);
        post(client, INTO, new byte[0], 415);
        post(client, INTO + "x", events(1, ""), 404);
        post(client, "/jmap/contacts-file?id=directory", events(1, ""), 404);
        assertThat(post(client, INTO, events(50_001, ""), 400)).contains("more than 50000 entries");
        assertThat(client.dav("GET", calendar, "").body()).doesNotContain("VEVENT");
    }

    @Test
    void anEventThatTheScanRefusesIsSkippedWithTheReason() {
        byte[] file = events(1, "ATTACH;ENCODING=BASE64;VALUE=BINARY;FILENAME=setup.exe:QQ==\n");
        assertThat(post(client, INTO, file, 200)).contains("added:0", "why:a blocked file");
    }
}
