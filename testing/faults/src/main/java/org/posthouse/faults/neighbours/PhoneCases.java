package org.posthouse.faults.neighbours;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.posthouse.activesync.wbxml.WbxmlReader;
import org.posthouse.faults.neighbours.CostlyCase.Attempt;
import org.posthouse.testkit.CostlyMail;
import org.posthouse.testkit.phone.PhoneCodec;
import org.posthouse.testkit.phone.PhoneFolder;
import org.posthouse.testkit.phone.PhoneXml;

/// The worst cases of ActiveSync: of WBXML, and of mail in a Sync.
final class PhoneCases {
    static final List<CostlyCase> ALL = List.of(
            new CostlyCase("wbxml-elements", user -> folderSync(user, elements())),
            new CostlyCase("wbxml-pieces", user -> folderSync(user, pieces())),
            new CostlyCase(
                    "phone-mime",
                    user -> sync(user, 2, CostlyMail.PARTS, CostlyMail.BOUNDARIES, CostlyMail.PARAMETERS)),
            new CostlyCase(
                    "phone-html",
                    user -> sync(user, 1, CostlyMail.HTML_ATTRIBUTES, CostlyMail.HTML_LINKS, CostlyMail.HTML_STYLES)),
            new CostlyCase(
                    "phone-tnef",
                    user -> sync(user, 2, CostlyMail.TNEF_PACKED, CostlyMail.RTF_GROUPS, CostlyMail.TNEF_FILE)));

    /// One device's requests wait for each other, so a user has several.
    private static final int DEVICES = 10;

    private static final int PIECES_BYTES = 16 << 20;
    private static final String START =
            "<FolderHierarchy:FolderSync><SyncKey>0</SyncKey>%s</FolderHierarchy:FolderSync>";

    private PhoneCases() {}

    /// As many elements as the reader takes, as deep as it takes them, and each with a value. Nothing asks for them.
    private static byte[] elements() {
        int levels = WbxmlReader.DEPTH_MAX - 2;
        String leaves = "<Count>1</Count>".repeat(WbxmlReader.ELEMENTS_MAX - levels - 2);
        return PhoneCodec.encode(
                PhoneXml.parse(START.formatted("<Add>".repeat(levels) + leaves + "</Add>".repeat(levels))));
    }

    /// One value in millions of pieces of one byte.
    private static byte[] pieces() {
        byte[] small = PhoneCodec.encode(PhoneXml.parse(START.formatted("<Count>1</Count>")));
        int ends = small.length - 2;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(small, 0, ends);
        out.writeBytes("\u0003a\0".repeat(PIECES_BYTES / 3).getBytes(UTF_8));
        out.writeBytes(Arrays.copyOfRange(small, ends, small.length));
        return out.toByteArray();
    }

    private static String device(int number) {
        return "PHONE" + number % DEVICES;
    }

    private static Attempt folderSync(Neighbour user, byte[] request) throws IOException {
        for (int n = 0; n < DEVICES; n++) {
            var _ = user.phone(device(n)).folderSync();
        }
        AtomicInteger next = new AtomicInteger();
        return each -> each.activeSync(device(next.getAndIncrement()), "FolderSync", request);
    }

    /// Asks for the first download again and again, with whole bodies.
    ///
    /// @param bodyType 1 for text, 2 for HTML
    private static Attempt sync(Neighbour user, int bodyType, CostlyMail... mail) throws IOException {
        for (CostlyMail each : mail) {
            var _ = user.imap().append("INBOX", "", each.message().getBytes(UTF_8));
        }
        List<byte[]> requests = new ArrayList<>();
        for (int n = 0; n < DEVICES; n++) {
            PhoneFolder inbox = user.phone(device(n))
                    .folder(2)
                    .options("<AirSyncBase:BodyPreference><Type>" + bodyType
                            + "</Type><Preview>255</Preview></AirSyncBase:BodyPreference>");
            inbox.take(inbox.ask(""));
            requests.add(PhoneCodec.encode(PhoneXml.parse(
                    "<AirSync:Sync><Collections>" + inbox.collection("") + "</Collections></AirSync:Sync>")));
        }
        AtomicInteger next = new AtomicInteger();
        return each -> {
            int number = next.getAndIncrement() % DEVICES;
            return each.activeSync(device(number), "Sync", requests.get(number));
        };
    }
}
