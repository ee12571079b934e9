package org.posthouse.cli.sendmail;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.posthouse.cluster.MailSettings;
import org.posthouse.mail.Address;
import org.posthouse.mail.Downgrade;
import org.posthouse.mail.Headers;
import org.posthouse.mail.NewField;
import org.posthouse.mail.Octets;

/// A message as a program writes it to standard input: any line ends, perhaps with no header at all.
final class PipedMessage {
    private static final String BOM = "\357\273\277";

    private final byte[] bytes;
    private final Headers fields;

    /// @param dotEnds whether a line with a single dot ends it
    PipedMessage(InputStream input, boolean dotEnds) throws IOException, SendmailException {
        byte[] all = read(input, dotEnds);
        bytes = Octets.of(all, 0, Math.min(all.length, BOM.length())).equals(BOM)
                ? Arrays.copyOfRange(all, BOM.length(), all.length)
                : all;
        fields = Headers.of(bytes);
    }

    private static byte[] read(InputStream in, boolean dotEnds) throws IOException, SendmailException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] block = new byte[64 << 10];
        int last = '\n'; // the last four bytes
        for (int count = in.read(block); count >= 0; count = in.read(block)) {
            int before = out.size();
            out.write(block, 0, count);
            for (int i = 0; dotEnds && i < count; i++) {
                last = last << 8 | (block[i] & 0xff);
                boolean lf = (last & 0xffffff) == 0x0a2e0a;
                if (lf || last == 0x0a2e0d0a) {
                    return Arrays.copyOf(out.toByteArray(), before + i - (lf ? 1 : 2));
                }
            }
            if (out.size() > MailSettings.MESSAGE_BYTES_CEILING) {
                throw new SendmailException(
                        SendmailException.DATA,
                        "the message has more than " + (MailSettings.MESSAGE_BYTES_CEILING >> 20) + " MB");
            }
        }
        return out.toByteArray();
    }

    /// Those of To, Cc and Bcc; of a resent message, those of their `Resent-` forms.
    List<String> recipients() {
        List<String> resent = addressesIn("(?i)Resent-(To|Cc|Bcc)");
        return resent.isEmpty() ? addressesIn("(?i)To|Cc|Bcc") : resent;
    }

    private List<String> addressesIn(String names) {
        return IntStream.range(0, fields.size())
                .filter(i -> fields.name(i).matches(names))
                .mapToObj(i -> new String(Octets.bytes(fields.value(i)), UTF_8))
                .flatMap(PipedMessage::addresses)
                .toList();
    }

    /// The addresses of a list. One without a domain stays so, for the server to complete.
    static Stream<String> addresses(String list) {
        return Address.list(list).stream()
                .filter(each -> !each.groupMark())
                .map(each -> each.mailbox().equals("MISSING_MAILBOX") && each.name() != null
                        ? each.name()
                        : quoted(each.mailbox()) + (each.host().equals("MISSING_DOMAIN") ? "" : "@" + each.host()));
    }

    private static String quoted(String local) {
        return local.matches("[^ \"(),:;<>@\\\\]+") ? local : "\"" + local.replaceAll("[\"\\\\]", "\\\\$0") + "\"";
    }

    /// Without blind copies, and with From and Date.
    Downgrade.Source completed(String name, String address) {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        if (fields.first("From") == null) {
            // NewField would quote an address without a domain.
            var person = new NewField.Person(name, address.contains("@") ? address : address + "@localhost");
            head.writeBytes(NewField.addresses("From", List.of(new NewField.Group("", List.of(person))))
                    .bytes());
        }
        if (fields.first("Date") == null) {
            head.writeBytes(NewField.date("Date", OffsetDateTime.now(ZoneId.systemDefault()))
                    .bytes());
        }
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.name(i).matches("(?i)|(Resent-)?Bcc|Return-Path")) {
                head.write(bytes, fields.start(i), fields.end(i) - fields.start(i));
            }
        }
        int end = fields.size() == 0 ? 0 : fields.end(fields.size() - 1);
        if (end == bytes.length || (bytes[end] != '\n' && bytes[end] != '\r')) {
            head.writeBytes(Octets.bytes("\r\n"));
        }
        return () -> new SequenceInputStream(
                new ByteArrayInputStream(head.toByteArray()), new ByteArrayInputStream(bytes, end, bytes.length - end));
    }
}
