package org.posthouse.backup;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.input.BoundedInputStream;
import org.posthouse.backup.storage.FileFailures;
import org.posthouse.cluster.quorum.Witness;
import org.posthouse.cluster.tables.BackupStatus;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.housekeeping.BodyBackup;

/// Supplies damaged bodies from the backup that is set up: directly, or through a node that has its folder. It takes
/// no lock and writes nothing there, so it also works during a backup and without a quorum.
///
/// A stream carries the wanted bodies, then each one found behind its id, then -1.
record SavedBodies(BackupNode host) implements BodyBackup, LinkService {
    private static final Opening OPENING = new Opening("backup-bodies", Collections.emptySortedMap());
    private static final Duration SILENCE_MAX = Duration.ofMinutes(10);

    Offer offer() {
        return Offer.streams(OPENING.kind(), LinkServices::nodes, this);
    }

    @Override
    public boolean isSetUp() {
        return BackupStatus.Field.STORAGE.entry(host.image()).isPresent();
    }

    @Override
    public void fetch(List<Wanted> bodies, Path folder) throws IOException {
        IOBiConsumer<Wanted, InputStream> write =
                (wanted, bytes) -> Files.copy(bytes, wanted.fileIn(folder), StandardCopyOption.REPLACE_EXISTING);
        try {
            search(bodies, write);
        } catch (IOException here) {
            for (var node : host.image().nodes().entrySet()) {
                try {
                    if (node.getValue().up() && !node.getKey().equals(host.node())) {
                        ask(node.getKey(), bodies, write);
                        return;
                    }
                } catch (IOException there) {
                    here.addSuppressed(there);
                }
            }
            throw new IOException(FileFailures.reason(here), here);
        }
    }

    private void search(List<Wanted> bodies, IOBiConsumer<Wanted, InputStream> taker) throws IOException {
        try (Job job =
                new Job(host, new BackupRequest(new BackupRequest.ListPoints()), host.image(), new ResultDraft())) {
            Restoring backup = job.repairing();
            PackReader reader = backup.reader();
            new BodySearch(reader, bodies, (wanted, eml) -> taker.accept(wanted, reader.open(eml)))
                    .run(backup.repository());
        }
    }

    private void ask(String node, List<Wanted> bodies, IOBiConsumer<Wanted, InputStream> taker) throws IOException {
        Map<Long, Wanted> byId =
                bodies.stream().collect(Collectors.toMap(each -> each.body().bodyId(), each -> each));
        try (LinkStream stream = host.local().openBulk(node, OPENING)) {
            stream.readTimeout(SILENCE_MAX);
            BackupJson.sendAll(new DataOutputStream(stream.output()), bodies);
            DataInputStream in = new DataInputStream(stream.input());
            for (Wanted next = byId.get(in.readLong()); next != null; next = byId.get(in.readLong())) {
                taker.accept(
                        next,
                        BoundedInputStream.builder()
                                .setInputStream(in)
                                .setMaxCount(next.body().length())
                                .get());
            }
        }
    }

    @Override
    public void stream(Link from, LinkStream stream) {
        try {
            if (Witness.is(host.image(), host.node())) {
                throw new IOException("a witness reads no mail");
            }
            stream.readTimeout(SILENCE_MAX);
            DataOutputStream out = new DataOutputStream(stream.output());
            search(BackupJson.receiveAll(new DataInputStream(stream.input()), Wanted[].class), (wanted, bytes) -> {
                out.writeLong(wanted.body().bodyId());
                bytes.transferTo(out);
            });
            out.writeLong(-1);
            stream.close();
        } catch (IOException | RuntimeException e) {
            stream.reset(FileFailures.reason(e));
        }
    }
}
