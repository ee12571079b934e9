package org.posthouse.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOBiConsumer;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.input.ProxyInputStream;
import org.posthouse.backup.storage.FolderStorage;
import org.posthouse.backup.storage.Storage;
import org.posthouse.feature.DirectNode;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.link.call.Offer;
import org.posthouse.mailstore.replica.StorageGroup;
import org.posthouse.testkit.Wait;

/// Another member of a [OneNode]'s cluster. It shares the stores, and has its own view of the backup's folder.
final class PartnerNode extends DirectNode implements Storage {
    /// The packs of mail that it has written and read.
    final List<String> written = new CopyOnWriteArrayList<>();
    final List<String> read = new CopyOnWriteArrayList<>();
    /// On its streams, both ways.
    final AtomicLong streamedBytes = new AtomicLong();
    volatile Path mounted;
    volatile IORunnable beforeEachMailPack = () -> {};
    private final OneNode first;
    private final List<PipeEnd> streams = new CopyOnWriteArrayList<>();

    PartnerNode(OneNode first, String name, Path mounted) throws IOException {
        super(first.cluster, name);
        this.first = first;
        this.mounted = mounted;
        Files.createDirectories(folder());
        var host = new BackupNode(
                this,
                target -> target.bucket() ? target.storage() : this,
                first::mail,
                new Secrets(this),
                () -> "",
                _ -> {},
                Optional.empty());
        List<Offer> offers = new ArrayList<>(host.secrets().calls());
        offers.addAll(List.of(new SnapshotService(host).offer(), Partners.offer(host), RemoteFill.offer(host)));
        offers.add(new SavedBodies(host).offer());
        cluster.offer(name, offers);
        first.partners.put(name, this);
    }

    LinkStream accept(Opening opening) throws IOException {
        Pipe there = Pipe.open();
        Pipe back = Pipe.open();
        PipeEnd own = new PipeEnd(opening, there, back, streamedBytes);
        streams.add(own);
        LinkService service =
                cluster.services(name()).orElseThrow().service(opening.kind()).orElseThrow();
        background().startHeavy(name(), () -> {
            try (own) {
                Uncheck.run(() -> service.stream(cluster.link("node:" + name(), first.name()), own));
            } finally {
                streams.remove(own);
            }
        });
        return new PipeEnd(opening, back, there, streamedBytes);
    }

    /// Breaks its streams. Its threads go on until they notice.
    void cutOff() {
        streams.forEach(PipeEnd::close);
    }

    void awaitIdle() {
        Wait.until(name() + " has ended its part", streams::isEmpty);
    }

    @Override
    public Path folder() {
        return first.folder().resolve(name());
    }

    @Override
    public Optional<StorageGroup> replica(String group) {
        return first.replica(group);
    }

    private Storage noting(String name, List<String> names) throws IOException {
        if (PackName.isMail(name)) {
            beforeEachMailPack.run();
            names.add(name);
        }
        return new FolderStorage(mounted);
    }

    @Override
    public void put(String name, Path file, String sha256) throws IOException {
        noting(name, written).put(name, file, sha256);
    }

    @Override
    public boolean get(String name, Path into) throws IOException {
        return noting(name, read).get(name, into);
    }

    @Override
    public void list(String prefix, IOBiConsumer<String, Long> each) throws IOException {
        new FolderStorage(mounted).list(prefix, each);
    }

    @Override
    public void delete(String name) {
        throw new AssertionError("a partner has deleted " + name);
    }

    private record PipeEnd(Opening opening, Pipe in, Pipe out, AtomicLong bytes) implements LinkStream {
        @Override
        public InputStream input() {
            return new ProxyInputStream(Channels.newInputStream(in.source())) {
                @Override
                protected void afterRead(int count) {
                    bytes.addAndGet(Math.max(0, count));
                }
            };
        }

        @Override
        public OutputStream output() {
            return Channels.newOutputStream(out.sink());
        }

        @Override
        public InetSocketAddress remote() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean secure() {
            return true;
        }

        @Override
        public void readTimeout(Duration timeout) {}

        @Override
        public boolean gone() {
            return !out.source().isOpen() || !out.sink().isOpen();
        }

        @Override
        public void finish() {
            IOUtils.closeQuietly(out.sink());
        }

        @Override
        public void reset(String reason) {
            close();
        }

        @Override
        public void close() {
            IOUtils.closeQuietly(out.sink(), in.source());
        }
    }
}
