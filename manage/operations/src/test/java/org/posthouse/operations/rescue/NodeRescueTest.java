package org.posthouse.operations.rescue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.replica.WorkingCopy;

/// Damages a [KilledNode], and compares its rescue with that of the intact one.
class NodeRescueTest {
    /// A name with `old` means the live file and the snapshot's, which are one file on a real node.
    private static final Map<String, String> FILES = Map.ofEntries(
            Map.entry("log", "raft/vs1/.*/log_.*"),
            Map.entry("index", "store/vs1/index/.*"),
            Map.entry("store", "store/.*"),
            Map.entry("tables", "store/.*sst"),
            Map.entry("oldTable", ".*/000008.sst"),
            Map.entry("oldIndex", ".*/index/.*"),
            Map.entry("MANIFEST", "store/.*/MANIFEST-.*"),
            Map.entry("MANIFESTs", ".*/MANIFEST-.*"),
            Map.entry("CURRENTs", ".*/CURRENT"),
            Map.entry("segment", "store/.*1.seg"),
            Map.entry("oldSegment", ".*1.seg"),
            Map.entry("openSegment", ".*2.seg"),
            Map.entry("image", ".*/image.json"),
            Map.entry("images", ".*/image.*json"),
            Map.entry("imageSums", "raft/cluster/.*/MANIFEST"),
            Map.entry("imageLog", "raft/cluster/.*/log_.*"),
            Map.entry("cluster", "raft/cluster/.*"));

    @TempDir
    private static Path shared;

    private static KilledNode killed;
    private static Map<String, String> intact;

    @TempDir
    private Path folder;

    private Path node;
    private Path out;

    @BeforeAll
    static void kill() throws IOException {
        killed = new KilledNode(shared.resolve("node"), shared.resolve("scratch"));
        assertThat(NodeRescue.run(shared.resolve("node"), shared.resolve("out"), _ -> {})
                        .text())
                .contains("other/vs1/held:boss=acme.example#3", "other/vs1/queue", "removed users: ann@example.org")
                .contains("Left out: rights in folders: ", "boss@acme.example#3 Secret/Plans")
                .contains("Left out: link to the SCIM provider: boss@acme.example")
                .contains("Users: 4. Messages: 161. Events, tasks and contacts: 1.\nNothing was lost to damage, but")
                .doesNotContain("Lost:", "Note:");
        intact = places(shared.resolve("out"));
    }

    @Test
    void whatTheNodeKnowsToBeErasedIsLeftOut() throws IOException {
        KilledNode _ = new KilledNode(folder.resolve("erasing"), folder.resolve("scratch2"), true);
        assertThat(NodeRescue.run(folder.resolve("erasing"), out, _ -> {}).text())
                .contains("lacks 2 messages that were erased or quarantined", "Messages: 159.");
        assertThat(places(out)).containsKey("old2").doesNotContainKeys("old0", "oldRemoved");
    }

    @BeforeEach
    void copy() throws IOException {
        node = folder.resolve("node");
        out = folder.resolve("out");
        KilledNode.copy(shared.resolve("node"), node);
    }

    @Test
    void everythingHasItsPlace() throws IOException {
        Path all = shared.resolve("out");
        assertThat(intact)
                .containsEntry("old0", "users/ann@example.org/Maildir/cur/1700000000:2,Sa")
                .containsEntry("old2", "users/ann@example.org/Maildir/.\\2e\\2e.Plans/cur/1700000000:2,")
                .doesNotContainKey("lateDeleted");
        assertThat(intact.get("old1")).startsWith("other/vs1/held:boss=acme.example#3/");
        assertThat(intact.get("oldRemoved")).startsWith("other/vs1/ann@example.org#1/");
        assertThat(intact.get("oldPublic")).startsWith("other/vs1/public/Maildir/.News/");
        assertThat(intact.get("oldVirus")).startsWith("other/vs1/quarantine/");
        assertThat(all.resolve(intact.get("oldQueued").replace(".eml", ".json")))
                .content()
                .contains("eve@far.example");
        assertThat(all.resolve("users/ann@example.org/sieve/.dovecot.sieve")).hasContent("keep;");
        assertThat(all.resolve("users/ann@example.org/Maildir/posthouse-records.json"))
                .content()
                .contains("sieve-active", "export/metadata/private/vendor/posthouse/labels")
                .contains("export/folder/INBOX /shared/comment");
        assertThat(all.resolve("directory.yaml")).content().contains("tenant: acme", "sales@example.org");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(all)))
                .isEqualTo("rwx------");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "flip image ann@",
                "delete image",
                "flip imageSums file",
                "delete imageSums",
                "flip log flushed",
                "zero log 0%",
                "flip tables 10%",
                "delete index",
                "delete store",
                "cut MANIFEST 60%",
                "flip MANIFESTs 50%",
                "zero MANIFESTs 0%",
                "delete CURRENTs",
                "cut oldTable 99%",
                "delete MANIFEST, flip log flushed",
                "delete segment",
                "cut segment 50%",
                "flip oldSegment 0%",
                "flip openSegment flushed",
                "delete openSegment"
            })
    void thisDamageCostsNothing(String damages) throws IOException {
        assertThat(rescue(damages).lost()).isEmpty();
        assertThat(sums(out)).isEqualTo(sums(shared.resolve("out")));
    }

    /// The columns: messages that are gone, those in lost+found, those in another folder or with other flags.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        flip oldSegment 50%                   | oldLarge |          |      | (UID 76, 600000 bytes) is damaged
        zero oldSegment oldLarge              | oldLarge |          |      | lost+found/vs1/damaged
        cut oldSegment 50%                    | old\\D+  |          |      | to eve@far.example is unreadable
        delete oldSegment                     | old.*    |          |      | public News: the message of 2023
        flip log lateDeleted                  |          |          |      | cannot read log entry
        zero log lateKept                     |          | lateKept |      | cannot read log entry
        flip log lateKept, delete openSegment | lateKept |          |      | cannot read log entry
        flip log ../Plans                     |          |          | old2 | cannot apply log entry
        flip log lateLarge                    |          | lateLarge |     | cannot read log entry
        cut log lateLast                      |          | lateLast |      | the end of the log
        tear log lateLast                     |          | lateLast |      | user and folder are unknown: 1
        delete log                            |          | late.*   | old[02] | the end of the log
        flip oldTable 0%                      |          |          | old2 | part of the index is lost
        delete oldIndex                       |          | old.*    |      | part of the index is lost
        """)
    void onlyWhatTheDamageHeldIsLost(String damages, String gone, String found, String changed, String report)
            throws IOException {
        assertThat(rescue(damages).complete()).isFalse();
        assertThat(out.resolve("report.txt")).content().contains(report);
        Map<String, String> places = places(out);
        intact.forEach((subject, place) -> {
            var now = assertThat(places.get(subject)).as(subject);
            if (gone != null && subject.matches(gone)) {
                now.isNull();
            } else if (found != null && subject.matches(found)) {
                now.startsWith("lost+found/");
            } else if (changed != null && subject.matches(changed)) {
                now.startsWith(home(place));
            } else {
                now.isEqualTo(place);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "flip oldTable 30%",
                "flip oldTable 50%",
                "zero oldTable 40%",
                "cut oldTable 40%",
                "delete oldTable"
            })
    void lostRowsCostNoMessageAndGiveNoneToAnotherUser(String damage) throws IOException {
        assertThat(rescue(damage).text()).contains("part of the index is lost");
        Map<String, String> places = places(out);
        intact.forEach((subject, place) ->
                assertThat(home(places.get(subject))).as(subject).isIn(home(place), "lost+found/vs1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        flip images sales@             | ann boss carl dora | unverified
        flip images 0%                 | ann boss carl dora | unverified
        flip images @acme.example#3    | ann boss carl dora | matched by the address alone
        flip images boss@              | ann carl dora      | boss@acme.example: is missing
        flip images SSHA               | boss carl dora     | ann@example.org: the password hash
        cut images boss@               | ann carl dora      | boss@acme.example: is missing
        zero images 0%                 | carl dora          | acme.example: the domain's settings are lost
        delete images                  | carl dora          | ann@example.org#1: its user is unknown
        flip imageLog carl@            | ann boss dora      | cannot read log entry 10
        tear imageLog carl@            | ann boss           | carl@example.org: is missing
        delete imageLog                | ann boss           | the end of the log
        delete cluster                 | ''                 | needs a new password
        """)
    void aDamagedDirectoryCostsNoMail(String damage, String withPassword, String report) throws IOException {
        assertThat(rescue(damage).lost()).anyMatch(each -> (each.where() + ": " + each.text()).contains(report));
        assertThat(places(out)).isEqualTo(intact);
        assertThat(Files.readAllLines(out.resolve("users.csv")).stream()
                        .filter(line -> line.contains(KilledNode.HASH))
                        .map(line -> line.split("@")[0])
                        .collect(Collectors.joining(" ")))
                .isEqualTo(withPassword);
        String yaml = Files.readString(out.resolve("directory.yaml"));
        assertThat(yaml).contains("ann@example.org:", "boss@acme.example:", "carl@example.org:");
        assertThat(yaml.contains("tenant: acme")).isEqualTo(yaml.contains("  acme:"));
    }

    @Test
    void anUnfinishedWriteIsNoDamage() throws IOException {
        Files.write(node.resolve("store/vs1/index/000099.sst"), new byte[100]);
        assertThat(rescue("tear log lateLast, cut openSegment lateLast").text())
                .doesNotContain("Lost:", "Note:")
                .contains("Users: 4. Messages: 160.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void quarantinedGroupsAreRead(boolean refilling) throws IOException {
        Files.move(node.resolve("raft/cluster"), node.resolve("raft/cluster.quarantined-1"));
        KilledNode.copy(node.resolve("raft/vs1"), node.resolve("raft/vs1.quarantined-9"));
        damage("flip", "log", "flushed");
        Files.move(node.resolve("raft/vs1"), node.resolve("raft/vs1.quarantined-10"));
        if (refilling) {
            WorkingCopy.keepAsBase(node.resolve("store/vs1"), true);
        }
        assertThat(NodeRescue.run(node, out, _ -> {}).lost()).isEmpty();
        assertThat(sums(out)).containsAllEntriesOf(sums(shared.resolve("out")));
        assertThat(places(out.resolve("other/vs1.quarantined-9"))).containsOnlyKeys(intact.keySet());
    }

    @Test
    void aRunningNodeAndBadTargetsAreRefused() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), node);
        assertThatThrownBy(() -> NodeRescue.run(node, link.resolve("a/b"), _ -> {}))
                .hasMessageContaining("inside");
        assertThatThrownBy(() -> NodeRescue.run(node, folder, _ -> {})).hasMessageContaining("exists already");
        try (FileChannel file = FileChannel.open(node.resolve("store/vs1/index/LOCK"), StandardOpenOption.WRITE);
                var _ = file.lock()) {
            assertThatThrownBy(() -> NodeRescue.run(node, out, _ -> {})).hasMessageContaining("is running");
        }
        assertThat(out).doesNotExist();
    }

    private RescueReport.Summary rescue(String damages) throws IOException {
        for (String each : damages.split(", ")) {
            String[] words = (each + " 0%").split(" ");
            damage(words[0], words[1], words[2]);
        }
        Map<String, Integer> before = sums(node);
        RescueReport.Summary summary = NodeRescue.run(node, out, _ -> {});
        assertThat(sums(node)).isEqualTo(before);
        assertThat(out.resolve("scratch")).doesNotExist();
        return summary;
    }

    /// @param where a text in the file, or a percentage of its length
    private void damage(String how, String files, String where) throws IOException {
        List<Path> hit = KilledNode.files(node).stream()
                .filter(name -> name.matches(FILES.get(files)))
                .map(node::resolve)
                .toList();
        assertThat(hit).isNotEmpty();
        for (Path file : hit) {
            byte[] bytes = Files.readAllBytes(file);
            int at = where.endsWith("%")
                    ? bytes.length * Integer.parseInt(where.replace("%", "")) / 100
                    : new String(bytes, ISO_8859_1).indexOf(where);
            switch (how) {
                case "flip" -> bytes[at] ^= 1;
                case "zero" -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 4096), (byte) 0);
                case "tear" -> Arrays.fill(bytes, at, bytes.length, (byte) 0);
                case "cut" -> bytes = Arrays.copyOf(bytes, at);
                default -> {
                    Files.delete(file);
                    continue;
                }
            }
            Files.write(file, bytes);
        }
    }

    /// Checks the bytes of each message, and returns its folder, date and flags by its subject.
    private static Map<String, String> places(Path rescued) throws IOException {
        Map<String, String> places = new TreeMap<>();
        for (String name : KilledNode.files(rescued)) {
            if (name.contains("/cur/") || name.endsWith(".eml")) {
                byte[] bytes = Files.readAllBytes(rescued.resolve(name));
                String subject = new String(bytes, 0, 40, ISO_8859_1).split("\\s")[1];
                assertThat(Arrays.mismatch(bytes, killed.messages.get(subject)))
                        .as(name)
                        .isNegative();
                assertThat(places.put(subject, name.replaceFirst("\\.F\\d+U.*:", ":")))
                        .as(name)
                        .isNull();
            }
        }
        return places;
    }

    private static String home(String place) {
        return place.replaceFirst("/(Maildir|messages)/.*", "");
    }

    private static Map<String, Integer> sums(Path tree) throws IOException {
        Map<String, Integer> sums = new TreeMap<>();
        for (String name : KilledNode.files(tree)) {
            sums.put(name, Hashes.crc32c(Files.readAllBytes(tree.resolve(name))));
        }
        sums.remove(RescueReport.FILE);
        return sums;
    }
}
