package org.posthouse.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.posthouse.mailauth.DkimKey;
import org.posthouse.mailauth.DkimSigner;
import org.posthouse.testkit.NameDaemon;
import org.posthouse.testkit.SmtpClient;

/// The other mail servers of `bench installed`: they send [VariedMail] with a valid signature, over STARTTLS, to each
/// user in turn.
final class InstalledLoad {
    private static final String DOMAIN = "far.example";
    private static final String SENDER = "stranger@" + DOMAIN;
    private static final int TEXTS = 500;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final DkimKey key = DkimKey.make(DOMAIN, "mail");
    private final List<byte[]> texts;
    private final List<String> users;

    InstalledLoad(List<String> users) {
        this.users = users;
        VariedMail mail = new VariedMail(1);
        texts = IntStream.range(0, TEXTS)
                .mapToObj(number -> signed(mail.message(number, users.getFirst())))
                .toList();
    }

    private byte[] signed(byte[] generated) {
        String text = new String(generated, ISO_8859_1)
                .replaceFirst("(?s)DKIM-Signature:.*?\r\n(?=Date:)", "")
                .replaceFirst("(From: [^<]*<)[^>]*", "$1" + SENDER);
        DkimSigner signer = new DkimSigner(_ -> List.of(key));
        signer.write(text.getBytes(ISO_8859_1), 0, text.length());
        return (signer.signature(Instant.now().getEpochSecond(), DOMAIN) + text).getBytes(ISO_8859_1);
    }

    long averageBytes() {
        return texts.stream().mapToLong(text -> text.length).sum() / TEXTS;
    }

    /// Publishes the sender's SPF, DKIM and DMARC records.
    NameDaemon startResolver() throws IOException {
        return NameDaemon.resolver(
                DOMAIN + " TXT \"v=spf1 ip4:127.0.0.0/8 -all\"",
                "_dmarc." + DOMAIN + " TXT \"v=DMARC1; p=reject\"",
                "mail._domainkey." + DOMAIN + " TXT" + key.published().replaceAll(".{1,200}", " \"$0\""));
    }

    /// Returns when all messages are accepted.
    ///
    /// @param sent counts this server's messages, and chooses their texts and recipients
    void send(InetSocketAddress server, AtomicLong sent, int messages, int connections, int perConnection)
            throws IOException {
        AtomicLong left = new AtomicLong(messages);
        Crowd.Member sender = new Crowd.Member() {
            @Override
            public void act() throws IOException {
                try (SmtpClient client = SmtpClient.connect(SmtpClient.Protocol.SMTP, server, LIMIT)) {
                    client.startTls();
                    for (int i = 0; i < perConnection && left.getAndDecrement() > 0; i++) {
                        long number = sent.getAndIncrement();
                        var _ = client.deliver(SENDER, users.get((int) (number % users.size())), message(number));
                    }
                    client.quit();
                }
            }

            @Override
            public void close() {}
        };
        Measured _ = Crowd.run(connections, _ -> sender, Duration.ofHours(1), Math.ceilDiv(messages, perConnection));
    }

    /// No two are alike, so that none is taken for a retry.
    private byte[] message(long number) {
        byte[] field = ("X-Number: " + number + "\r\n").getBytes(ISO_8859_1);
        byte[] text = texts.get((int) (number % TEXTS));
        return ByteBuffer.allocate(field.length + text.length)
                .put(field)
                .put(text)
                .array();
    }
}
