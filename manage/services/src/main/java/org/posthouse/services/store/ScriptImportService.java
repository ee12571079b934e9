package org.posthouse.services.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import java.util.TreeMap;
import org.posthouse.agent.NodeAgent;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.migration.OldScripts;
import org.posthouse.migration.ScriptImport;
import org.posthouse.wire.TrustedClock;

/// Runs a [ScriptImport] at the owner, for scripts that an operator has read from files.
public record ScriptImportService(NodeAgent agent) implements LinkService {
    static final String KIND = "script-import";
    private static final RecordCodec<Request> REQUEST = RecordCodec.json(Request.class);
    private static final RecordCodec<ScriptImport.Report> REPORT = RecordCodec.json(ScriptImport.Report.class);

    record Request(String user, OldScripts scripts, boolean dryRun) {}

    public static ScriptImport.Report ask(Link owner, String user, OldScripts scripts, boolean dryRun)
            throws IOException {
        byte[] request =
                REQUEST.encoder().apply(new Request(user, scripts, dryRun)).getBytes(UTF_8);
        byte[] answer = owner.call(new Opening(KIND, new TreeMap<>()), request, TransferService.ANSWER_WITHIN);
        return REPORT.decoder().apply(new String(answer, UTF_8));
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] bytes) throws IOException {
        Request request = REQUEST.decoder().apply(new String(bytes, UTF_8));
        ClusterImage image = agent.linearizableImage(TransferService.ANSWER_WITHIN);
        MailStore store = Optional.ofNullable(image.directory().users().get(request.user))
                .flatMap(user -> agent.ownedStore(user.virtualServer()))
                .orElseThrow(() -> new IOException("the mailbox of " + request.user + " is not online; try again"));
        try {
            var report = ScriptImport.run(
                    image,
                    store,
                    request.user,
                    request.scripts,
                    request.dryRun,
                    TrustedClock.system().latest().toEpochMilli());
            return REPORT.encoder().apply(report).getBytes(UTF_8);
        } catch (StoreException e) {
            throw new IOException(e.getMessage() + "; it is safe to run the command again", e);
        }
    }
}
