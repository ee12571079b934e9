package org.posthouse.mailstore.housekeeping;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.mailstore.OpenBody;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.encoding.Hashes;
import org.posthouse.mailstore.index.Rows.Place;
import org.posthouse.mailstore.replica.SegmentTable;
import org.posthouse.mailstore.segments.BlankRecords;
import org.posthouse.mailstore.segments.SegmentRecord;
import org.posthouse.mailstore.segments.Segments;
import org.posthouse.mailstore.service.LinkedSnapshot;
import org.posthouse.replication.Durable;
import org.posthouse.replication.Manifest;
import org.rocksdb.WriteBatch;

class StoreWipeTest extends WithRig {
    @TempDir
    Path snapshots;

    private void snapshot() throws IOException {
        Durable.deleteTree(snapshots.resolve("newest"));
        rig.group.checkpoint(Files.createDirectory(snapshots.resolve("newest")));
    }

    private SegmentWipe.Result wipe() throws IOException {
        return new StoreWipe(rig.group, snapshots, this::snapshot, true)
                .run(rig.group.applied().index());
    }

    /// Delivers a message that is stored as it is, between others, and returns its id.
    private long deliver(byte[] secret) throws IOException {
        rig.deliver(10);
        rig.deliver(secret);
        long id = rig.mail.keySet().stream().mapToLong(each -> each).max().orElseThrow();
        rig.deliver(10);
        return id;
    }

    private void deleteFinally(long id) throws IOException {
        rig.delete(each -> each == id);
        rig.seconds(15);
    }

    private List<Path> filesWith(byte[] bytes) throws IOException {
        String text = new String(bytes, 0, Math.min(bytes.length, 24), ISO_8859_1);
        List<Path> found = new ArrayList<>();
        try (Stream<Path> own = Files.walk(folder);
                Stream<Path> linked = Files.walk(snapshots)) {
            for (Path file :
                    Stream.concat(own, linked).filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 15, 16, 17, 4096})
    void aBlankHasTheChecksumOfWhatItReplaces(int length) {
        int sum = Hashes.crc32c(rig.randomBytes(length));
        byte[] blank = BlankRecords.of(new SegmentRecord(1, 0, length, length, sum, false));
        assertThat(blank).hasSize(length);
        assertThat(Hashes.crc32c(blank)).isEqualTo(sum);
        assertThat(BlankRecords.isBlank(blank, 0, length)).isEqualTo(length >= 16);
    }

    @Test
    void itWritesOnlyOverWhatWasDeletedAndEveryChecksumStays() throws IOException {
        rig.deliver(200);
        byte[] secret = rig.randomBytes(3000);
        long id = deliver(secret);
        deleteFinally(id);
        snapshot();
        assertThat(filesWith(secret)).hasSize(2);

        assertThat(wipe()).isEqualTo(new SegmentWipe.Result(3000, 0, 0));

        assertThat(filesWith(secret)).isEmpty();
        for (var row : SegmentTable.all(rig.group.index()).entrySet()) {
            Path file = rig.group.segments().file(row.getKey());
            assertThat(Manifest.crc32c(file)).isEqualTo(row.getValue().crc32c());
        }
        rig.restart();
        rig.scrub(1 << 30, Duration.ZERO);
        rig.seconds(3);
        assertThat(rig.housekeeping.scrub().lastPassMillis()).isPositive();
        assertThat(rig.group.segments().damaged().all()).isEmpty();
        rig.assertReadable();
        assertThat(wipe().writtenBytes()).isZero();
    }

    @Test
    void theKeyOfADeletedRowLeavesTablesAndManifest() throws Exception {
        byte[] key = rig.randomBytes(20);
        key[0] = (byte) 0xF0; // the last key of its table
        for (boolean put : List.of(true, false)) {
            try (WriteBatch batch = new WriteBatch()) {
                if (put) {
                    batch.put(key, new byte[1]);
                } else {
                    batch.delete(key);
                }
                rig.group.index().write(batch);
            }
            snapshot();
        }
        assertThat(filesWith(key))
                .anyMatch(file -> file.toString().contains("MANIFEST"))
                .anyMatch(file -> file.toString().endsWith(".sst"));

        wipe();

        assertThat(filesWith(key)).isEmpty();
    }

    @Test
    void aSegmentThatAnotherStoreLinksToIsLeftAndNamed(@TempDir Path setAside) throws IOException {
        byte[] secret = rig.randomBytes(3000);
        long id = deliver(secret);
        Path link = Files.createLink(
                setAside.resolve("1.seg"),
                rig.group.segments().file(rig.place(id).segment()));
        deleteFinally(id);

        assertThat(wipe()).isEqualTo(new SegmentWipe.Result(0, 1, 0));
        assertThat(Files.readAllBytes(link)).containsSequence(secret);

        Files.delete(link);
        assertThat(wipe()).isEqualTo(new SegmentWipe.Result(3000, 0, 0));
    }

    @Test
    void itWaitsForABackupThatBeganBeforeTheDeletion() throws IOException {
        byte[] secret = rig.randomBytes(3000);
        long id = deliver(secret);
        try (var backup = LinkedSnapshot.take(rig.group)) {
            deleteFinally(id);
            assertThatThrownBy(this::wipe).hasMessageContaining("a backup");
            backup.bodies(
                    List.of(id), (_, _, body) -> assertThat(body.readAllBytes()).isEqualTo(secret));
        }
        wipe();
        assertThat(filesWith(secret)).isEmpty();
    }

    @Test
    void aReaderThatHasTheBodyOpenGetsAnErrorAndNeverTheBlank() throws IOException {
        long id = deliver(rig.randomBytes(300_000));
        try (OpenBody body = rig.group.body(id)) {
            deleteFinally(id);
            wipe();
            assertThatThrownBy(() -> body.read(0, new byte[100], 0, 100))
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.GONE));
        }
        assertThat(rig.corrupt).isEmpty();
    }

    @Test
    void aMessageThatBeginsLikeABlankIsReadAsItIs() throws IOException {
        byte[] crafted = rig.randomBytes(3000);
        System.arraycopy(BlankRecords.of(new SegmentRecord(1, 0, 16, 16, 0, false)), 0, crafted, 0, 16);
        deliver(crafted);
        wipe();
        rig.assertReadable();
    }

    @Test
    void aRecordThatACrashLeftHalfWipedIsFinished() throws IOException {
        byte[] secret = rig.randomBytes(9000);
        long id = deliver(secret);
        Place place = rig.place(id);
        deleteFinally(id);
        snapshot();
        Path file = rig.group.segments().file(place.segment());
        Segments.mark(file, true);
        try (RandomAccessFile torn = new RandomAccessFile(file.toFile(), "rw")) {
            torn.seek(place.position() + SegmentRecord.HEADER_BYTES);
            torn.write(BlankRecords.of(rig.group.segments().header(place.segment(), place.position())), 0, 4096);
        }

        wipe();

        assertThat(filesWith(Arrays.copyOfRange(secret, 8000, 9000))).isEmpty();
        rig.assertReadable();
    }
}
