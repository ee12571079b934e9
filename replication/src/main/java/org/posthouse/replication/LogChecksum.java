package org.posthouse.replication;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.PureJavaCrc32C;

/// The checksum of log entries by the processor's own instructions. Ratis computes the same number from tables, which
/// takes a quarter of the time of the thread that writes the log, and has no setting for it.
final class LogChecksum extends PureJavaCrc32C {
    private final CRC32C crc = new CRC32C();

    /// Gives one to the file that is being written, unless it has one. On the thread that writes, between entries.
    ///
    /// @throws IllegalStateException if Ratis is built otherwise than 3.3.0
    static void giveTo(RaftLog log) {
        try {
            Object worker = Wakeup.field(log, "fileLogWorker").get(log);
            Object file = Wakeup.field(worker, "out").get(worker);
            Field checksum = Wakeup.field(file, "checksum");
            if (!(checksum.get(file) instanceof LogChecksum)) {
                checksum.set(file, new LogChecksum());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this is not the Ratis that Posthouse was made for", e);
        }
    }

    @Override
    public void reset() {
        if (crc != null) { // the super constructor calls this
            crc.reset();
        }
    }

    @Override
    public void update(ByteBuffer bytes) {
        crc.update(bytes);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        crc.update(bytes, offset, length);
    }

    @Override
    public long getValue() {
        return crc.getValue();
    }
}
