package org.posthouse.jmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.posthouse.jmap.JmapFixture.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cms.CMSEnvelopedData;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.KeyTransRecipientId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.account.AccountCluster;
import org.posthouse.account.smime.keys.SmimeKeys;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.RegistryUpdated;
import org.posthouse.cluster.directory.Delegation;
import org.posthouse.cluster.directory.Delegations;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.SendRight;
import org.posthouse.delivery.Incident;
import org.posthouse.delivery.IncidentSink;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.delivery.scanning.ScanPolicies;
import org.posthouse.delivery.scanning.ServerScanner;
import org.posthouse.jobs.Background;
import org.posthouse.mail.Footer;
import org.posthouse.mail.FooterWriter;
import org.posthouse.mailstore.Attributes;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.NewBody;
import org.posthouse.mailstore.actions.Queued;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.scan.Engines;
import org.posthouse.scan.KeptVerdicts;
import org.posthouse.scan.Scanner;
import org.posthouse.scan.WatchedEngine;
import org.posthouse.testkit.Exit;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.MailCertificates;
import org.posthouse.testkit.MailCertificates.Holder;
import org.posthouse.testkit.RsaKey;
import org.posthouse.testkit.Wait;

/// Ann signs and encrypts, under a filter that blocks programs. She, Bob and Cid have keys.
class SmimeSendingTest extends ScheduledFixture implements IncidentSink {
    private static final String SIGN = "smimeSign: true";
    private static final String BOTH = SIGN + ", smimeEncrypt: true";

    private final Map<String, Holder> keys = new HashMap<>();
    private final List<Incident> incidents = new ArrayList<>();
    private final String secret = UUID.randomUUID().toString().replace("-", "");
    private ClusterImage image = ClusterImage.EMPTY;
    private WatchedEngine filter;
    private SpoolSpace spools;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        String root = MailCertificates.ROOT.pem().replaceAll("-----.*-----|\n", "");
        var trusting = new DirectoryImage.Domain(domain).withSettings(new TreeMap<>(Map.of("smime-roots", root)));
        directory = new DirectoryImage(new TreeMap<>(Map.of(domain, trusting)), directory.users(), directory.aliases());
        for (String user : List.of(ann.address(), bob.address(), cid)) {
            give(user, request(user).issuedBy(MailCertificates.INTERMEDIATE));
        }
        spools = new SpoolSpace(folder.resolve("spool"), SpoolSpace.Limits.DEFAULT);
        filter = Engines.of(
                "rules",
                Map.of("engine", "filter", "blocked-types", "programs"),
                new Engines.Machine(folder, List.of(), Map.of()));
        var _ = filter.start(Background.system());
    }

    @AfterEach
    void stop() {
        filter.stop();
    }

    /// On the same key in each test, whose domain is new.
    private MailCertificates.Request request(String user) {
        return MailCertificates.request(user).keys(RsaKey.numbered(user.charAt(0)));
    }

    private void give(String user, Holder key) throws IOException {
        keys.put(user, key);
        var write = SmimeKeys.put(
                directory.users().get(user),
                key.keys().getPrivate(),
                key.chain().subList(0, 2),
                text -> text);
        image = new RegistryUpdated(List.of(write), "").applyTo(image.directory(directory), 1, 0);
    }

    private String write(String protection, String recipients, String files) {
        return draft(
                "from: [{email: '%s'}], %s, subject: 'Plan', textBody: [{partId: 't'}], bodyValues: {t: {value: '%s'}},"
                        + " attachments: [%s], %s",
                from, recipients, secret + " \\n-- \\nFrom Ann\\n.\\nend\\t", files, protection);
    }

    private String to(String field, String... addresses) {
        return field + ": "
                + Stream.of(addresses).map("{email: '%s'}"::formatted).toList();
    }

    private String file(String name, String type, String content) throws IOException {
        var bytes = new ByteArrayInputStream(content.getBytes(UTF_8));
        return "{name: '%s', type: '%s', blobId: '%s'}"
                .formatted(
                        name,
                        type,
                        writing.blobs().uploadEncrypted(ann.caller(), bytes).blobId());
    }

    private JsonNode send(String id) {
        return ann.call("EmailSubmission/set", "{create: {s: {emailId: '%s'}}}", id);
    }

    private void sendWell(String id) {
        JsonNode answer = send(id);
        assertThat(answer.at("/created/s").isObject()).as("%s", answer).isTrue();
    }

    private String text(Queued queued) throws IOException {
        try (OpenBody body = store.bodies().open(queued.bodyId())) {
            return new String(body.stream(0, body.length()).readAllBytes(), ISO_8859_1);
        }
    }

    /// Whose certificates a message names.
    private List<String> readers(String message) throws CMSException {
        var named = new CMSEnvelopedData(Base64.getMimeDecoder().decode(message.split("\r\n\r\n", 2)[1]))
                .getRecipientInfos();
        return named.getRecipients().stream()
                .map(each -> ((KeyTransRecipientId) each.getRID()).getSerialNumber())
                .flatMap(serial -> keys.keySet().stream()
                        .filter(user ->
                                keys.get(user).certificate().getSerialNumber().equals(serial)))
                .sorted()
                .toList();
    }

    /// Runs a script on a message with a footer, as it leaves the cluster, and with Cid's key and the root alone.
    private String judge(Queued queued, String script) throws IOException {
        assumeTrue(
                Installed.program("openssl").isPresent()
                        && Installed.program("gpgsm").isPresent(),
                "needs openssl and gpgsm");
        byte[] message = text(queued).getBytes(ISO_8859_1);
        Files.write(
                folder.resolve("mail"),
                new FooterWriter(new Footer("Example Ltd", ""), () -> new ByteArrayInputStream(message))
                        .open()
                        .readAllBytes());
        Files.writeString(folder.resolve("root.pem"), MailCertificates.ROOT.pem());
        Files.writeString(
                folder.resolve("own.pem"),
                keys.get(cid).keyPem() + keys.get(cid).pem());
        return Exit.run(Wait.PATIENCE, "bash", "-ec", "cd \"$0\"\n" + script, folder.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {SIGN, BOTH})
    void opensslAndGpgsmReadWhatIsSent(String protection) throws IOException {
        String attached = "Subject: Grüße\nContent-Type: text/plain; charset=utf-8\n\nGrüße \rbare\r\r\nFrom me\n"
                + "long ".repeat(300);
        String files = file("Grüße.eml", "message/rfc822", attached) + "," + file("a.bin", "a/b", "\0\n\r");
        sendWell(write(protection, to("to", cid), files));

        String said = judge(queued().getFirst(), """
                export GNUPGHOME="$PWD"
                trap 'gpgconf --kill gpg-agent' EXIT
                g() { echo a | gpgsm --batch --disable-dirmngr --disable-crl-checks --status-fd 1 \\
                  --pinentry-mode loopback --passphrase-fd 0 "$@"; }
                echo 's2k-count 65536' > gpg-agent.conf
                echo "$(openssl x509 -in root.pem -noout -fingerprint -sha1 | cut -d= -f2) S relax" > trustlist.txt
                g --import root.pem
                cp mail signed
                if grep -q enveloped-data mail; then
                  openssl cms -decrypt -in mail -recip own.pem -out signed
                  openssl pkcs12 -export -in own.pem -out own.p12 -passout pass:a \\
                    -keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1
                  g --import own.p12
                  openssl cms -cmsout -in mail -outform DER -out envelope
                  g -o other --decrypt envelope || true # It counts each key of others as an error.
                  cmp signed other
                fi
                openssl cms -verify -in signed -CAfile root.pem -out content
                openssl cms -cmsout -in signed -outform DER -out signature
                g --verify signature content""");

        assertThat(said).contains("Verification successful", "GOODSIG", "TRUST_FULLY");
        assertThat(Files.readString(folder.resolve("signed"), ISO_8859_1))
                .contains(secret + "=20\r\n=2D-=20\r\n=46rom Ann\r\n", "=C3=9Fe=20\r\nbare\r\n=46")
                .doesNotContainPattern("[^\r\n\t -~]|[ \t]\r|\r[^\n]|[^\r]\n|\nFrom |[^\r\n]{999}");
        assertThat(text(queued().getFirst())).doesNotContain("X-Posthouse-Smime");
    }

    @Test
    void ellipticKeysWorkAndASignatureNamesTheOtherKeyAndTheDate() throws Exception {
        for (int usage : List.of(KeyUsage.digitalSignature, KeyUsage.keyAgreement)) {
            for (String user : List.of(from, cid)) {
                give(
                        user,
                        request(user)
                                .keys(KeyPairGenerator.getInstance("EC").generateKeyPair())
                                .with(Extension.keyUsage, new KeyUsage(usage))
                                .valid(Instant.parse("2021-01-01T00:00:00Z"), Instant.parse("2045-01-01T00:00:00Z"))
                                .issuedBy(MailCertificates.INTERMEDIATE));
            }
        }
        sendWell(write(BOTH + ", sentAt: '2044-03-04T05:06:07+01:00'", to("to", cid), ""));

        String said = judge(queued().getFirst(), """
                openssl cms -decrypt -in mail -recip own.pem -out signed
                openssl cms -verify -in signed -CAfile root.pem
                openssl cms -cmsout -in signed -print""");

        // The last is the usage of the certificate for key agreement.
        assertThat(said).contains(secret, "ecdsa-with-SHA256", "Mar  4 04:06:07 2044", "aes-256-cbc", "03 02 03 08");
        assertThat(said).contains("id-smime-aa-encrypKeyPref", "1.3.6.1.4.1.311.16.4");
    }

    /// RFC 6979: with a random nonce the signatures would differ.
    @Test
    void anEllipticKeySignsTheSameContentTheSameWay() throws Exception {
        var pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        var later = Instant.parse("2021-01-01T00:00:00Z");
        give(
                from,
                request(from)
                        .keys(pair)
                        .valid(later, later.plus(Duration.ofDays(8000)))
                        .issuedBy(MailCertificates.INTERMEDIATE));
        List<String> signatures = new ArrayList<>();
        for (int n = 0; n < 2; n++) {
            sendWell(write(SIGN + ", sentAt: '2040-03-04T05:06:07Z'", to("to", cid), ""));
        }
        for (Queued queued : queued()) {
            signatures.add(text(queued).split("filename=\"smime.p7s\"")[1]);
        }

        assertThat(signatures).containsExactly(signatures.getFirst(), signatures.getFirst());
    }

    @Test
    void noCopyNamesABlindRecipientButTheirOwn() throws Exception {
        String id = write(BOTH, to("to", bob.address()) + ", " + to("bcc", cid), "");
        sendWell(id);

        String received = bob.query("Email", "{}").getFirst();
        assertThat(readers(text(bob, "M" + received))).containsExactly(from, bob.address());
        assertThat(text(bob, "D" + received)).contains(secret).doesNotContain(cid);
        assertThat(readers(text(queued().getFirst()))).containsExactly(from, cid);
        assertThat(readers(text(ann, "M" + id))).containsExactly(from);
        assertThat(email(id, "'header:X-Posthouse-Smime:asText'").toString()).contains("\"sign encrypt\"");
    }

    @Test
    void whatCannotBeProtectedIsRefused() throws IOException {
        assertThat(send(write(BOTH, to("to", bob.address(), "eve@far.example"), ""))
                        .at("/notCreated/s"))
                .contains(json("'smimeNoCertificate'"), json("['eve@far.example']"));
        String unopened = ann.receive("From: %s\nTo: %s\nX-Posthouse-Smime: encrypt\n\nclear".formatted(from, cid));
        assertThat(send(unopened).findValuesAsText("type")).containsExactly("invalidEmail");
        for (String protection : List.of(SIGN, "smimeEncrypt: true")) {
            assertThat(tryDraft("from: [{email: '%s'}], %s", alias, protection).findValuesAsText("type"))
                    .containsExactly("smimeNoKey");
        }
        assertThat(tryDraft("'header:x-posthouse-smime': ' sign'").findValuesAsText("type"))
                .containsExactly("invalidProperties");
        assertThat(messages(bob, "INBOX") + queued().size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"refuse", "quarantine", "remove"})
    void theContentIsScannedAndNeverHeld(String action) throws IOException {
        image = image.settings(image.settings().withMail("scan-on-file", Optional.of(action)));
        for (String protection : List.of(SIGN, BOTH)) {
            email = write(protection, to("to", cid), file("setup.exe", "a/b", "text"));
            assertThat(ann.call("EmailSubmission/set", "{create: {s: %s}}}", creation("HOLDFOR: '9'"))
                            .at("/notCreated/s"))
                    .contains(
                            json("'forbiddenToSend'"),
                            json("'refused by the content filter: file (setup.exe (type exe))'"));
        }
        assertThat(incidents)
                .extracting(Incident::outcome)
                .containsOnly(Incident.Outcome.REFUSED)
                .hasSize(2);
        assertThat(messages(bob, "INBOX") + queued().size()).isZero();
    }

    @Test
    void aTeamsMailHasItsKeyAndOneCopyForItsSentFolder() throws Exception {
        change(bob.address(), user -> user.withTeam(true));
        directory = Delegations.with(
                directory, bob.address(), new Delegation(List.of(ann.address()), SendRight.AS, new TreeMap<>()));
        from = bob.address();
        sendWell(write(BOTH, to("to", cid) + ", " + to("bcc", ann.address()), ""));

        assertThat(queued()).flatMap(Queued::onward).map(Action.Onward::user).containsExactly(cid, "sent:" + from);
        assertThat(readers(text(queued().getFirst()))).containsExactly(from, cid);
        assertThat(judge(queued().getFirst(), """
                        openssl cms -decrypt -in mail -recip own.pem | openssl cms -verify -CAfile root.pem -signer by
                        openssl x509 -in by -noout -email""")).contains(secret).endsWith(from);
    }

    /// The owner is lost after each log entry in turn, until one gets through.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachCopyLeavesOnceAcrossFailoversAndNoFileHasItsText(boolean later) throws Exception {
        email = "#d";
        String request = """
                [['Email/set', {create: {d: {mailboxIds: {%s: true}, from: [{email: '%s'}], %s, %s, attachments: [%s],
                    textBody: [{partId: 't'}], bodyValues: {t: {value: '%s'}}}}}, 'a'],
                 ['EmailSubmission/set', {create: {s: %s}}}, 'b']]""".formatted(
                        mailbox("Drafts"),
                        from,
                        to("to", bob.address()),
                        BOTH,
                        file("a.txt", "text/plain", secret),
                        secret,
                        creation(later ? "HOLDFOR: '9'" : ""));
        int losses = 0;
        for (boolean lost = true; lost && losses < 30; ) {
            var entries = new AtomicInteger(losses++ / 2);
            MailStore dying = JmapFixture.after(store, _ -> {
                if (entries.decrementAndGet() < 0) {
                    throw new StoreException(StoreException.Kind.UNKNOWN, "the owner is lost");
                }
            });
            try (Jmap owner = engine(writing(dying))) {
                JsonNode answers = fixture.user(from, owner).through(dying).request("send", request);
                assertThat(answers.at("/1/1/created/s").isObject())
                        .as("%s", answers)
                        .isTrue();
                sendDue(dying, Duration.ofSeconds(10));
            } catch (StoreException e) {
                assertThat(e.kind()).isEqualTo(StoreException.Kind.UNKNOWN);
            }
            lost = entries.get() < 0;
        }

        assertThat(losses).isBetween(3, 29);
        assertThat(messages(ann, "Drafts")).isOne();
        assertThat(messages(bob, "INBOX")).isOne();
        assertThat(queued()).flatMap(Queued::onward).map(Action.Onward::user).containsExactly(cid);
        assertThat(text(bob, "D" + bob.query("Email", "{}").getFirst()))
                .contains(secret, Base64.getEncoder().encodeToString(secret.getBytes(UTF_8)));
        assertThat(fixture.filesHave(secret)).isFalse();
        var _ = upload(secret);
        assertThat(fixture.filesHave(secret)).as("a plain upload is found").isTrue();
    }

    @Test
    void scheduledMailWhoseCertificateHasGoneComesBack() throws IOException {
        email = write(BOTH, to("to", bob.address()), "");
        String id = ann.call("EmailSubmission/set", "{create: {s: %s}}}", creation("HOLDFOR: '9'"))
                .at("/created/s/id")
                .textValue();
        var removal = SmimeKeys.remove(
                directory.users().get(cid), cluster().smimeKeys().of(cid).getFirst());
        image = new RegistryUpdated(List.of(removal), "").applyTo(image.directory(directory), 2, 0);
        sendDue();

        assertThat(status(id)).isEqualTo("canceled");
        assertThat(notice()).contains("no certificate is known for " + cid).doesNotContain(secret);
        assertThat(messages(bob, "INBOX") + queued().size()).isZero();
    }

    @Override
    AccountCluster cluster() {
        return new AccountCluster() {
            @Override
            public ClusterImage image() {
                return image.directory(directory);
            }

            @Override
            public SmimeKeys smimeKeys() {
                return new SmimeKeys(this::image, text -> text);
            }
        };
    }

    @Override
    Optional<ServerScanner> scanner() {
        return Optional.of(new ServerScanner(
                new Scanner(verdicts(), Background.system()),
                List.of(filter),
                List.of("rules"),
                new ScanPolicies(image.directory(directory)),
                this,
                spools));
    }

    @Override
    public void record(Incident incident) {
        incidents.add(incident);
    }

    @Override
    public void hold(Incident incident, NewBody body, List<Action.Onward> to, Attributes all, Action.Likeness like) {
        throw new AssertionError("nothing is held");
    }

    @Override
    public KeptVerdicts verdicts() {
        return KeptVerdicts.NONE;
    }
}
