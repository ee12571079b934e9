package org.posthouse.migration.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.posthouse.calendars.files.ContactTable;

/// What a file is, by its first bytes.

enum FileKind {
    MBOX,
    MESSAGE,
    PST,
    ZIP,
    CALENDAR,
    CARDS,
    /// Contacts as CSV.
    TABLE,
    /// Of an export; those of earlier releases have events and contacts.
    RECORDS,
    /// Indexes and settings of mail programs.
    HOUSEKEEPING;

    static final String OLM = "Outlook for Mac's .olm format is not supported; drag each folder from Outlook to the"
            + " Finder, which saves it as mbox, or use 'posthouse import imap'";

    private static final String COMPOUND_FILE = "\u00d0\u00cf\u0011\u00e0";
    /// The message's length, then its header.
    private static final Pattern EMLX = Pattern.compile("\\d{1,10} *\r?\n" + MboxReader.FIELD.pattern());
    private static final Pattern BEGIN = Pattern.compile("(?im)^\\W*BEGIN: ?V(CARD|CALENDAR|EVENT)\\s*$");
    private static final int HEAD_BYTES = 32 << 10;
    static final Pattern MAIL_FIELD =
            Pattern.compile("(?im)^(from|to|date|subject|received|message-id|return-path|mime-version) ?:");
    private static final Pattern HOUSEKEEPING_NAME =
            Pattern.compile("(?i)\\.?dovecot[-.].*|\\.?subscriptions|maildir(folder|size)|courier(imap|pop3).*"
                    + "|.*\\.(msf|lock)|(msgFilterRules|popstate)\\.dat|(filter|junk)log\\.html"
                    + "|table_of_contents|Info\\.plist|archive_browser\\.html|.*\\.posthouse\\.json"
                    + "|\\.(DS_Store|_.*|uidvalidity|mbsyncstate.*|mh_sequences)|Thumbs\\.db|desktop\\.ini");

    /// @throws IOException if it is none of these
    static FileKind of(Path file) throws IOException {
        String name = FileNames.of(file);
        String head;
        try (OctetLines in = PackedFile.open(file)) {
            in.skipPreamble();
            head = in.peek(0, HEAD_BYTES);
        }
        if (head.startsWith("!BDN")) {
            return PST;
        }
        refuseUnsupported(name.toLowerCase(Locale.ROOT), head);
        if (head.startsWith("PK\3\4")) {
            return ZIP;
        }
        Matcher begin = BEGIN.matcher(head.replace("\0", ""));
        boolean items = name.matches("(?i).*\\.(ics|vcf)");
        if (items ? begin.find() : begin.lookingAt()) {
            return begin.group(1).equalsIgnoreCase("CARD") ? CARDS : CALENDAR;
        } else if (items && head.isEmpty() && name.endsWith(".vcf")) {
            return CARDS;
        } else if (name.matches("(?i).*\\.[ct]sv")) {
            return TABLE;
        } else if (name.equals(RecordFile.NAME)) {
            return RECORDS;
        }
        boolean text = head.contains("\n");
        if (text
                && head.startsWith(FromLine.START)
                && MboxReader.FIELD
                        .matcher(FromLine.withoutLeftOvers(head.substring(head.indexOf('\n') + 1)))
                        .lookingAt()) {
            return eml(name) ? MESSAGE : MBOX;
        }
        if (text
                && MboxReader.FIELD.matcher(FromLine.withoutLeftOvers(head)).lookingAt()
                && MAIL_FIELD.matcher(head.split("\n\r?\n|\nFrom (?!:)", 2)[0]).find()) {
            return MESSAGE;
        }
        if (HOUSEKEEPING_NAME.matcher(name).matches()) {
            return HOUSEKEEPING;
        }
        if (!eml(name)
                && !items
                && (head.isEmpty()
                        || (text
                                && head.lines()
                                        .anyMatch(line -> FromLine.date(line).isPresent())))) {
            return MBOX;
        }
        if (items) {
            throw new IOException("no line says BEGIN:VCALENDAR or BEGIN:VCARD");
        } else if (ContactTable.recognises(() -> PackedFile.open(file))) {
            return TABLE;
        }
        throw new IOException(
                ScriptFiles.SOURCE.matcher(name).matches()
                        ? "a Sieve script; use 'posthouse import sieve'"
                        : whyNot(head));
    }

    static boolean eml(String name) {
        return FileNames.withoutEnding(name).toLowerCase(Locale.ROOT).endsWith(".eml");
    }

    private static void refuseUnsupported(String name, String head) throws IOException {
        if (head.startsWith("PK\3\4") && name.endsWith(".olm")) {
            throw new IOException(OLM);
        }
        if (head.startsWith(COMPOUND_FILE)
                && (name.endsWith(".msg") || head.replace("\0", "").contains("__substg1.0_"))) {
            throw new IOException("Outlook's .msg format is not supported; drag the messages into a folder in Outlook"
                    + " and export it as PST");
        }
        if (EMLX.matcher(head).lookingAt() && (name.endsWith(".emlx") || head.contains("<plist"))) {
            throw new IOException("Apple Mail's .emlx format is not supported; choose Mailbox > Export Mailbox in Mail"
                    + " and import the result");
        }
    }

    private static String whyNot(String head) {
        if (head.startsWith("ustar", 257)) {
            return "a tar archive; unpack it first";
        }
        if (head.matches("(?s)(\u00ff\u00fe|\u00fe\u00ff|\0?(\\w\0+){4}).*")) {
            return "line 1 is UTF-16 or UTF-32, which mail never is; save the file as UTF-8";
        }
        if (head.contains("\r") && !head.contains("\n")) {
            return "line 1 ends with CR alone; convert the line ends";
        }
        return head.isEmpty()
                ? "the file is empty"
                : "line 1 is neither a mail header nor an mbox's 'From ' line, and this is no PST or zip file";
    }
}
