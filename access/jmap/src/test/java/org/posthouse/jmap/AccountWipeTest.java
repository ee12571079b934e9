package org.posthouse.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.calendars.UserCollections;
import org.posthouse.jmap.server.JmapSummaries;
import org.posthouse.mail.Flags;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.derived.AccountIndexer;
import org.posthouse.mailstore.derived.AccountWipe;
import org.posthouse.mailstore.index.StoreMemory;
import org.posthouse.mailstore.replica.Gate;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.mailstore.replica.StoreSettings;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.mailstore.service.StoreService;
import org.posthouse.replication.LocalLog;

/// A wipe leaves no row of deleted mail, cards or users in JMAP's indexes.
class AccountWipeTest {
    private static final String ANN = "ann@example.org";
    private static final Duration SOON = Duration.ofSeconds(60);

    private final JmapSummaries indexer = new JmapSummaries();

    /// Each row of a table as text, in lower case.
    private static List<String> rows(StorageGroup group, char table) {
        List<String> rows = new ArrayList<>();
        group.index()
                .forEach(
                        new byte[] {(byte) table},
                        (key, value) -> rows.add((new String(key, StandardCharsets.ISO_8859_1)
                                        + new String(value, StandardCharsets.ISO_8859_1))
                                .toLowerCase(Locale.ROOT)));
        return rows;
    }

    private static Action.Appended append(MailStore store, String subject) throws IOException {
        try (MailStore.Upload upload = store.upload()) {
            upload.write(("Subject: " + subject + "\r\n\r\ntext\r\n").getBytes(StandardCharsets.UTF_8));
            var message = new Action.NewMessage(upload.finish(), Flags.NONE, new Action.Stamp(1_000, 0));
            return store.execute(CommandId.NONE, new Action.Append(ANN, "INBOX", List.of(message)), SOON);
        }
    }

    @Test
    void theRowsOfAnExpungedMessageGoAndThenAllOfARemovedUser(@TempDir Path folder) throws IOException {
        try (var memory = new StoreMemory();
                var group = new StorageGroup(folder, memory, StoreSettings.defaults(), new Gate("n1.1"))) {
            var store = StoreService.openAlone(group, new LocalLog(group));
            long inbox = append(store, "one").mailboxId();
            append(store, "two");
            UserCollections.open(store, ANN, InstantSource.system())
                    .change(change ->
                            change.put(CardsOnDiskTest.FIRST, "1.vcf", CardsOnDiskTest.card("u1", "Zebrafinch", 0)));
            for (int i = 0; i < 10 && indexer.step(store, ANN) == AccountIndexer.Step.MORE; i++) {
                assertThat(i).isLessThan(9);
            }
            assertThat(rows(group, 'j'))
                    .filteredOn(row -> row.startsWith("j" + ANN + "\0e"))
                    .hasSize(2);
            assertThat(rows(group, 'p')).anyMatch(row -> row.contains("zebrafinch"));

            var _ = store.execute(CommandId.NONE, new Action.Remove(inbox, UidSet.of(1), false), SOON);
            AccountWipe.run(group, indexer);
            assertThat(rows(group, 'j'))
                    .filteredOn(row -> row.startsWith("j" + ANN + "\0e"))
                    .hasSize(1);

            var _ = store.execute(CommandId.NONE, new Action.DropUser(ANN), SOON);
            AccountWipe.run(group, indexer);
            for (char table : "jkpq".toCharArray()) {
                assertThat(rows(group, table)).as("table " + table).isEmpty();
            }
        }
    }
}
