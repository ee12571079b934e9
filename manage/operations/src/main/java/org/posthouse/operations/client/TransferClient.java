package org.posthouse.operations.client;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.posthouse.calendars.files.ImportBatch;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.UserMail;
import org.posthouse.pop3.UidlImport;
import org.posthouse.services.store.CalendarImportService;
import org.posthouse.services.store.TransferService;
import org.posthouse.services.store.UidlService;

/// Reaches users' mail from the command line, through the owner's [TransferService] and [UidlService].
public final class TransferClient {
    /// The owner reads the header of every message.
    private static final Duration UIDLS_DEADLINE = Duration.ofMinutes(30);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private TransferClient() {}

    /// A user's mail.
    public static UserMail of(ClusterControl control, User user) {
        return new UserMail(
                owner(control, user.virtualServer()), user.address(), user.storedAs(), TransferService.OWNER_WITHIN);
    }

    /// The same by a name in the store, such as that of the shared folders.
    public static UserMail of(ClusterControl control, String server, String storedAs) {
        return new UserMail(owner(control, server), storedAs, storedAs, TransferService.OWNER_WITHIN);
    }

    /// The mail of a user who may have been removed, and whose address may be somebody else's by now.
    public static UserMail of(ClusterControl control, ClusterImage image, User user) {
        // `#0` says that the stored name is meant.
        return of(
                control,
                user.equals(image.directory().users().get(user.address())) ? user : user.at(user.storedAs() + "#0"));
    }

    private static UserMail.Owner owner(ClusterControl control, String server) {
        AtomicReference<ClusterImage> known = new AtomicReference<>();
        return (request, again) -> {
            if (control.restricted()) {
                return TransferService.refusal("a restricted operator may not read or write users' mail");
            }
            if (again || known.get() == null) {
                synchronized (control) {
                    known.set(control.image());
                }
            }
            ClusterImage image = known.get();
            return control.own(TransferService.node(image, server))
                    .call(TransferService.head(image, server), request, TransferService.ANSWER_WITHIN);
        };
    }

    /// Stores a user's imported events and contacts, through failovers and moves.
    public static ImportBatch.Owner calendars(ClusterControl control, User user) {
        AtomicReference<ClusterImage> known = new AtomicReference<>();
        return batch -> {
            for (long begun = System.nanoTime(); true; LockSupport.parkNanos(PAUSE.toNanos())) {
                try {
                    if (known.get() == null) {
                        known.set(control.image());
                    }
                    return store(control, known.get(), user, batch);
                } catch (IOException e) {
                    known.set(null);
                    if (System.nanoTime() - begun > TransferService.OWNER_WITHIN.toNanos()) {
                        throw e;
                    }
                }
            }
        };
    }

    private static ImportBatch.Result store(ClusterControl control, ClusterImage image, User user, ImportBatch batch)
            throws IOException {
        User now = image.directory().users().get(user.address());
        if (control.restricted() || now == null || !now.storedAs().equals(user.storedAs())) {
            return batch.refused("the user is gone, or the operator is restricted");
        }
        if (image.featureLevel() < ClusterImage.SCHEDULING_LEVEL) {
            return batch.refused("they can be imported after 'posthouse upgrade --finish'");
        }
        return CalendarImportService.ask(
                control.own(TransferService.node(image, now.virtualServer())), now.address(), batch);
    }

    /// Has the owner carry an old server's UIDLs over.
    public static UidlImport.Result carryUidls(ClusterControl control, User user, List<UidlImport.Old> old)
            throws IOException {
        String owner = TransferService.node(control.image(), user.virtualServer());
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(request);
        for (UidlImport.Old each : old) {
            out.writeLong(each.fingerprint());
            out.writeUTF(each.uidl());
        }
        Opening head = new Opening(
                UidlService.KIND,
                new TreeMap<>(Map.of("virtual-server", user.virtualServer(), "user", user.address())));
        ByteBuffer answer = ByteBuffer.wrap(control.own(owner).call(head, request.toByteArray(), UIDLS_DEADLINE));
        return new UidlImport.Result(answer.getInt(), answer.getInt());
    }
}
