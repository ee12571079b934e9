package org.posthouse.activesync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.posthouse.activesync.protocol.PhoneRequest;
import org.posthouse.activesync.wbxml.WbxmlReader;
import org.posthouse.testkit.DavAnswer;
import org.posthouse.testkit.DavClient;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.phone.Phone;
import org.posthouse.testkit.phone.PhoneCodec;
import org.posthouse.testkit.phone.PhoneXml;
import org.posthouse.testkit.phone.SecondDecoder;

/// HTTP, versions, and requests that are broken.
class PhoneRequestTest {
    private static final byte[] FOLDER_SYNC = PhoneCodec.encode(
            PhoneXml.parse("<FolderHierarchy:FolderSync><SyncKey>0</SyncKey></FolderHierarchy:FolderSync>"));

    private final PhoneFixture fixture = PhoneFixture.SHARED;
    private final String user = fixture.web.user();
    private final Phone phone = fixture.phone(user);
    private final DavClient http = fixture.http(user);

    private int status(String command, byte[] body) throws IOException {
        return phone.read(phone.post(command, body)).status();
    }

    @Test
    void debiansDecoderReadsTheAnswersOfTheseTests() throws IOException {
        assumeTrue(Installed.program("wbxml2xml").isPresent(), "needs wbxml2xml from libwbxml2-utils");
        byte[] answer = phone.post("FolderSync", FOLDER_SYNC).body();

        SecondDecoder.check(answer, PhoneCodec.decode(answer));

        assertThatThrownBy(() -> SecondDecoder.check(answer, PhoneCodec.decode(FOLDER_SYNC)))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void optionsNamesTheVersionsAndCommands() throws IOException {
        DavAnswer answer = http.send("OPTIONS", Phone.PATH, "").require(200);

        assertThat(answer.headers())
                .containsEntry("MS-ASProtocolVersions", "16.0,16.1")
                .containsKey("X-AspNet-Version");
        assertThat(answer.headers().get("MS-ASProtocolCommands").split(","))
                .contains("Sync", "Ping", "Find", "SmartForward");
    }

    @Test
    void aWrongPasswordIsAskedForAgain() throws IOException {
        try (DavClient stranger = new DavClient(fixture.web.uri("/"), user, "wrong")) {
            assertThat(stranger.send("OPTIONS", Phone.PATH, "")
                            .require(401)
                            .headers()
                            .get("WWW-Authenticate"))
                    .startsWith("Basic ");
        }
    }

    @Test
    void aQueryInBase64IsUnderstood() throws IOException {
        byte[] query = HexFormat.of().parseHex("a1090904" + "04fbff00fe" + "0400000000" + "044e696e65" + "080175");
        String target =
                Phone.PATH.toLowerCase(Locale.ROOT) + "?" + Base64.getEncoder().encodeToString(query);

        assertThat(phone.read(http.exchange("POST", target, "application/vnd.ms-sync", FOLDER_SYNC, List.of()))
                        .texts("Type"))
                .contains("2");
    }

    @Test
    void theExampleOfTheSpecificationIsRead() {
        assertThat(PhoneRequest.of("jAAJBAp2MTQwRGV2aWNlAApTbWFydFBob25l", _ -> Optional.empty()))
                .contains(
                        new PhoneRequest("Sync", "14.0", "v140Device", "SmartPhone", "0", false, "", Optional.empty()));
        assertThat(PhoneRequest.of("jAAJBAp2", _ -> Optional.empty())).isEmpty();
        assertThat(PhoneRequest.of("Cmd=%zz", _ -> Optional.empty())).isEmpty();
    }

    @Test
    void anUnknownVersionCommandOrDeviceIsRefused() throws IOException {
        assertThat(phone.version("16.0").folderSync().status()).isEqualTo(1);
        assertThat(phone.version("14.1").folderSync().status()).isEqualTo(138);
        assertThat(phone.version("17.0").folderSync().status()).isEqualTo(138);
        DavClient.Raw old = phone.version("12.1").post("FolderSync", FOLDER_SYNC);
        assertThat(old.status()).isEqualTo(400);
        assertThat(old.headers()).containsKey("MS-ASProtocolVersions");
        assertThat(phone.version("16.1").post("ValidateCert", new byte[0]).status())
                .isEqualTo(501);
        assertThat(fixture.phone(user, "a%2Fb").folderSync().status()).isEqualTo(108);
        assertThat(http.send("POST", Phone.PATH + "?what", "").status()).isEqualTo(400);
    }

    @Test
    void brokenWbxmlGetsTheProtocolsStatus() throws IOException {
        for (int length = 1; length < FOLDER_SYNC.length; length++) {
            assertThat(status("FolderSync", Arrays.copyOf(FOLDER_SYNC, length)))
                    .as("%d bytes", length)
                    .isEqualTo(102);
        }
        assertThat(status("FolderSync", "<FolderSync/>".getBytes(UTF_8))).isEqualTo(102);
        assertThat(status("Sync", HexFormat.of().parseHex("03016a0045c387ffffff7f01")))
                .as("a length that lies")
                .isEqualTo(102);
        assertThat(status("Sync", FOLDER_SYNC)).isEqualTo(101);
        assertThat(status("FolderSync", new byte[0])).isEqualTo(10);
        assertThat(status("SendMail", new byte[0])).isEqualTo(103);
    }

    @Test
    void oversizedWbxmlGetsTheProtocolsStatus() throws IOException {
        assertThat(status("Sync", HexFormat.of().parseHex("03016a00" + "45".repeat(100_000))))
                .isEqualTo(102);
        assertThat(status("Sync", HexFormat.of().parseHex("03016a0045" + "0f".repeat(WbxmlReader.ELEMENTS_MAX) + "01")))
                .isEqualTo(102);
    }

    @Test
    void anUnknownTagIsIgnored() throws IOException {
        byte[] body = HexFormat.of().parseHex("03016a00" + "000756" + "5203300001" + "00637f03780001" + "01");

        assertThat(status("FolderSync", body)).isEqualTo(1);
    }
}
