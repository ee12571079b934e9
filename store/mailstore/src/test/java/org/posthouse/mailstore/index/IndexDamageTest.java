package org.posthouse.mailstore.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class IndexDamageTest {
    @Test
    void aDamagedManifestIsKeptOutOfSnapshots(@TempDir Path folder) throws IOException, RocksDBException {
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB index = RocksDB.open(options, folder.toString());
                FlushOptions flush = new FlushOptions()) {
            index.put(new byte[40_000], new byte[1]); // The manifest has each table's first and last key.
            index.flush(flush);
        }
        Path file = folder.resolve(Files.readString(folder.resolve("CURRENT")).strip());
        byte[] whole = Files.readAllBytes(file);
        IndexDamage damage = new IndexDamage(folder);
        assertThat(damage.readManifest(file, whole.length))
                .hasSizeGreaterThan(64 << 10)
                .isEqualTo(whole);
        assertThat(damage.found()).isFalse();

        byte[] flipped = whole.clone();
        flipped[50_000] ^= 1;
        for (byte[] content : List.of(flipped, Arrays.copyOf(whole, 32 << 10), new byte[whole.length])) {
            Files.write(file, content);
            assertThatIOException().isThrownBy(() -> damage.readManifest(file, whole.length));
        }
        assertThat(damage.found()).isTrue();
    }
}
