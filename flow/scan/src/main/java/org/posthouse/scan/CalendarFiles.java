package org.posthouse.scan;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.posthouse.budget.Computing;
import org.posthouse.mail.Charsets;
import org.posthouse.mail.FieldText;
import org.posthouse.mail.MimePart;
import org.posthouse.mail.NewField;
import org.posthouse.mail.NewPart;

/// Makes attachments of the files inside events (RFC 5545 section 3.8.1.1), since no engine looks there. It reads
/// line by line and refuses nothing: a calendar that we find malformed may open in another program.
public final class CalendarFiles {
    /// Files beyond these are only counted.
    public static final int FILES_MAX = 5_000;

    /// As much as any event that is stored.
    private static final int HEAD_CHARS_MAX = 4 << 20;

    private static final int NAME_CHARS_MAX = 255;
    private static final String BOUNDARY = "\r\n--=_file";
    private static final String HEADER = """
            Return-Path: <>\r
            MIME-Version: 1.0\r
            Subject: Files of an event\r
            Content-Type: multipart/mixed; boundary="=_file"\r
            """;
    private static final String BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final Pattern CALENDAR_TYPE = Pattern.compile("(?i)text/(x-v)?calendar|application/(x-)?ics");
    private static final List<String> CALENDAR_ENDINGS = List.of(".ics", ".ical", ".icalendar", ".vcs");

    /// Each program reads a file's name from a parameter of its own.
    private static final List<String> NAMES =
            List.of("FILENAME", "X-FILENAME", "X-APPLE-FILENAME", "X-ORACLE-FILENAME", "X-LABEL", "LABEL");

    private final OutputStream out;
    private int files;

    private CalendarFiles(OutputStream out) {
        this.out = out;
    }

    /// Writes a message that has the files of a message's calendars attached, or nothing if there are none.
    ///
    /// @return how many there are
    public static int write(Body message, Duration within, OutputStream out) throws IOException {
        if (message.length() <= Body.SMALL_BYTES_MAX) {
            return search(message, within, out);
        }
        try (Deadline deadline = new Deadline(within)) {
            Body inTurns = new Body(message.length(), (at, into) -> {
                Computing.giveWay();
                deadline.check();
                return message.read(at, into);
            });
            // Virtual threads are not preempted.
            return Computing.MAIL.run(within.multipliedBy(2), () -> search(inTurns, within, out));
        }
    }

    private static int search(Body message, Duration within, OutputStream out) throws IOException {
        List<MimePart> calendars = message.structure().all().stream()
                .filter(CalendarFiles::isCalendar)
                .toList();
        if (calendars.isEmpty()) {
            return 0;
        }
        CalendarFiles writer = new CalendarFiles(out);
        try (Deadline deadline = new Deadline(within)) {
            for (MimePart part : calendars) {
                Charset charset = Charsets.of(part.type().parameter("charset"));
                writer.read(new InputStreamReader(message.decoded(part, deadline), charset));
            }
        }
        if (writer.files > 0) {
            out.write((BOUNDARY + "--\r\n").getBytes(US_ASCII));
        }
        return writer.files;
    }

    /// Returns a text for each file of a calendar, which is the same wherever its names and content are.
    public static Set<String> of(String calendar) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CalendarFiles writer = new CalendarFiles(bytes);
        try {
            writer.read(new StringReader(calendar));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (writer.files > FILES_MAX) {
            return Set.of(calendar);
        }
        return writer.files == 0
                ? Set.of()
                : Pattern.compile(BOUNDARY)
                        .splitAsStream(bytes.toString(US_ASCII))
                        .skip(1)
                        .collect(Collectors.toSet());
    }

    private static boolean isCalendar(MimePart part) {
        return part.children().isEmpty()
                && (CALENDAR_TYPE.matcher(part.type().value()).matches()
                        || CALENDAR_ENDINGS.stream().anyMatch(FileRules.plain(FieldText.fileName(part))::endsWith));
    }

    private void read(Reader calendar) throws IOException {
        UnfoldedLines lines = new UnfoldedLines(calendar);
        while (lines.nextLine()) {
            String name = lines.until(";:", HEAD_CHARS_MAX);
            if (name.substring(name.lastIndexOf('.') + 1).strip().equalsIgnoreCase("ATTACH")) {
                attachment(lines, parameters(lines));
            }
        }
    }

    /// Of those that matter, the last value counts.
    private static Map<String, String> parameters(UnfoldedLines line) throws IOException {
        Map<String, String> parameters = new HashMap<>();
        while (line.stop() == ';') {
            String key = line.until("=;:", NAME_CHARS_MAX).strip().toUpperCase(Locale.ROOT);
            String value = line.stop() == '=' ? line.until(";:", HEAD_CHARS_MAX) : "";
            if (NAMES.contains(key) || List.of("ENCODING", "VALUE", "BASE64").contains(key)) {
                parameters.put(key, value);
            }
        }
        return parameters;
    }

    private void attachment(UnfoldedLines line, Map<String, String> parameters) throws IOException {
        boolean binary = parameters.getOrDefault("ENCODING", "").matches("(?i) *B(ASE64)? *")
                || parameters.getOrDefault("VALUE", "").strip().equalsIgnoreCase("BINARY")
                || parameters.containsKey("BASE64");
        if (!binary && !line.until(":", NAME_CHARS_MAX).strip().equalsIgnoreCase("data")) {
            return; // a link
        }
        boolean base64 = binary
                || line.until(",", HEAD_CHARS_MAX).toLowerCase(Locale.ROOT).contains("base64"); // RFC 2397
        if (++files > FILES_MAX) {
            return;
        }
        List<NewField> names = NAMES.stream()
                .map(parameters::get)
                .filter(Objects::nonNull)
                .map(name -> name.replaceAll("\\p{Cc}", " ").strip())
                .map(name -> name.substring(Math.max(0, name.length() - NAME_CHARS_MAX)))
                .distinct()
                .map(name ->
                        NewField.content("Content-Disposition", "attachment", List.of(Map.entry("filename", name))))
                .toList();
        out.write(((files == 1 ? HEADER : "") + BOUNDARY + "\r\n").getBytes(US_ASCII));
        NewPart.bytes("application/octet-stream", List.of(), to -> content(line, base64, to))
                .with(names)
                .writeMessage(List.of(), out);
    }

    /// A browser takes the value as part of a URL, so percent signs are decoded first.
    private static void content(UnfoldedLines line, boolean base64, OutputStream to) throws IOException {
        OutputStream buffered = new BufferedOutputStream(to);
        int bits = 0;
        int count = 0;
        for (int read = line.read(); read >= 0; read = line.read()) {
            int octet = read == '%' ? (hexDigit(line.read()) << 4) | hexDigit(line.read()) : read;
            int digit = BASE64.indexOf(octet);
            if (!base64) {
                buffered.write(octet);
            } else if (digit >= 0) {
                bits = (bits << 6) | digit;
                count += 6;
                if (count >= 8) {
                    count -= 8;
                    buffered.write(bits >> count);
                }
            }
        }
        buffered.flush();
    }

    private static int hexDigit(int character) {
        return HexFormat.isHexDigit(character) ? HexFormat.fromHexDigit(character) : 0;
    }
}
