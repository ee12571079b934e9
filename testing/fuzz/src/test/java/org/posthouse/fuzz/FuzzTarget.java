package org.posthouse.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import org.posthouse.account.mime.Wrapper;
import org.posthouse.account.smime.keys.Decryption.UndecryptedException;
import org.posthouse.account.smime.keys.Pkcs12File;
import org.posthouse.account.values.SetError;
import org.posthouse.activesync.wbxml.WbxmlException;
import org.posthouse.activesync.wbxml.WbxmlReader;
import org.posthouse.activesync.wbxml.WbxmlWriter;
import org.posthouse.admin.scim.ScimTarget;
import org.posthouse.budget.Budget;
import org.posthouse.budget.BudgetException;
import org.posthouse.calendars.format.InvalidItemException;
import org.posthouse.dav.XmlTarget;
import org.posthouse.http.RelayedNode;
import org.posthouse.imap.CommandTarget;
import org.posthouse.imap.ImapException;
import org.posthouse.jmap.JsonTargets;
import org.posthouse.jmap.RequestException;
import org.posthouse.languages.InputRefusal;
import org.posthouse.mail.RtfBody;
import org.posthouse.migration.ews.EwsTarget;
import org.posthouse.migration.files.ImportedFiles;
import org.posthouse.migration.files.OutlookTarget;
import org.posthouse.migration.google.GmailReading;
import org.posthouse.migration.graph.GraphReading;
import org.posthouse.sieve.SieveException;
import org.posthouse.testkit.growth.Growth;
import org.posthouse.transport.received.ReportsInMail;
import org.posthouse.webmail.HtmlTarget;
import org.posthouse.webmail.SignedMailTarget;

/// The parsers that are fuzzed, each with the exceptions by which it may refuse an input. Any other is a finding.
@SuppressWarnings("ImmutableEnumChecker") // The parsers have no state.
enum FuzzTarget {
    MIME(MailTargets::message),
    HTML(HtmlTarget::read),
    TNEF(input -> MailTargets.open(Wrapper.TNEF, input), NoSuchElementException.class),
    SIGNATURE(input -> MailTargets.open(Wrapper.SIGNED_DATA, input), NoSuchElementException.class),
    SMIME(SignedMailTarget::read, NoSuchElementException.class),
    DECRYPTION(EncryptedMailTarget::decrypt, UndecryptedException.class),
    PKCS12(input -> Pkcs12File.read(input, "a"), InputRefusal.class),
    RTF(input -> RtfBody.of(new String(input, ISO_8859_1)), IllegalArgumentException.class),
    SIEVE(MailTargets::script, SieveException.class),
    IMAP(CommandTarget::read, ImapException.class, IOException.class),
    MBOX(ImportedFiles::mbox),
    CSV(ImportedFiles::contacts, IOException.class),
    // PstReader reports any exception as a damaged item, so only hangs and exhausted memory count.
    PST(OutlookTarget::read, IOException.class, RuntimeException.class),
    ICALENDAR(ItemTargets::calendar, InvalidItemException.class, IOException.class),
    RECURRENCE(ItemTargets::rule, InvalidItemException.class),
    VCARD(ItemTargets::card, InvalidItemException.class, SetError.class, IOException.class),
    JSCONTACT(JsonTargets::card, RequestException.class, SetError.class, InvalidItemException.class),
    JSON(JsonTargets::request, RequestException.class),
    XML(XmlTarget::read, XmlTarget.REFUSAL),
    REPORT(input -> ReportsInMail.read(new ByteArrayInputStream(input)), IOException.class),
    SCIM(ScimTarget::read, ScimTarget.REFUSAL),
    // GraphFolder too reports any exception as a damaged item.
    GRAPH(GraphReading::read, IOException.class, RuntimeException.class),
    GMAIL(GmailReading::read, IOException.class),
    // It fails unless the front end and the node agree on where each request ends.
    HTTP(RelayedNode::send),
    WBXML(input -> WbxmlWriter.bytes(WbxmlReader.read(input)), WbxmlException.class),
    EWS(EwsTarget::read, IOException.class);

    private final Growth.Reading<byte[]> parser;
    private final List<Class<?>> refusals;

    FuzzTarget(Growth.Reading<byte[]> parser, Class<?>... refusals) {
        this.parser = parser;
        this.refusals = List.of(refusals);
    }

    /// @return false if the input is refused
    boolean read(byte[] input) throws Exception {
        try {
            return Budget.part(Budget.STEPS_MAX, () -> {
                parser.read(input);
                return true;
            });
        } catch (Exception e) {
            if (e instanceof BudgetException || refusals.stream().anyMatch(type -> type.isInstance(e))) {
                return false;
            }
            throw e;
        }
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the folder of its samples, and of the inputs that once failed.
    Path folder() {
        return Path.of(System.getProperty("posthouse.root"), "testing/fuzz/inputs", word());
    }

    List<Path> inputs() throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.sorted().toList();
        }
    }
}
