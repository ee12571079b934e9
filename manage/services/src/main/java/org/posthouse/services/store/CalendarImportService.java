package org.posthouse.services.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.calendars.files.BatchImport;
import org.posthouse.calendars.files.ImportBatch;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.wire.TrustedClock;

/// Runs a [BatchImport] at the owner, for events and contacts that an operator has read from files or another server.
public record CalendarImportService(NodeAgent agent) implements LinkService {
    static final String KIND = "calendar-import";
    private static final RecordCodec<Request> REQUEST = RecordCodec.json(Request.class);
    private static final RecordCodec<ImportBatch.Result> RESULT = RecordCodec.json(ImportBatch.Result.class);

    record Request(String user, ImportBatch batch) {}

    /// @throws IOException also while the user's mail has no owner
    public static ImportBatch.Result ask(Link owner, String user, ImportBatch batch) throws IOException {
        byte[] request = REQUEST.encoder().apply(new Request(user, batch)).getBytes(UTF_8);
        byte[] answer = owner.call(new Opening(KIND, new TreeMap<>()), request, TransferService.ANSWER_WITHIN);
        return RESULT.decoder().apply(new String(answer, UTF_8));
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] bytes) throws IOException {
        Request request = REQUEST.decoder().apply(new String(bytes, UTF_8));
        ClusterImage image = agent.linearizableImage(TransferService.ANSWER_WITHIN);
        DirectoryImage.User user = image.directory().users().get(request.user);
        MailStore store = Optional.ofNullable(user)
                .flatMap(found -> agent.ownedStore(found.virtualServer()))
                .orElseThrow(() -> new IOException("the mailbox of " + request.user + " is not online"));
        try {
            return RESULT.encoder()
                    .apply(BatchImport.run(
                            store, user, request.batch, TrustedClock.system().stamps()))
                    .getBytes(UTF_8);
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
