package org.posthouse.imap.commands;

import java.io.IOException;
import java.util.List;
import org.posthouse.imap.Decoder;
import org.posthouse.imap.ImapCommand;
import org.posthouse.imap.ImapException.No;
import org.posthouse.imap.Mailboxes;
import org.posthouse.imap.Session;
import org.posthouse.imap.Visible;
import org.posthouse.mailstore.Mailbox;

/// GETQUOTA (RFC 9208 section 4.1.2): one's own root, that of the shared mailboxes for those who administer them, and
/// those of public folders for their readers.
final class GetQuotaCommand implements ImapCommand {
    @Override
    public Completed run(Session session, Decoder in) throws IOException {
        in.expectSp();
        String root = Decoder.utf8(in.astring());
        in.expectEnd();

        QuotaLines.quota(
                session.out(),
                known(session, root).stream()
                        .filter(each -> each.name().equals(root))
                        .findFirst()
                        .orElseThrow(() -> new No("NONEXISTENT", "No such quota root")));
        return Completed.ok("GETQUOTA completed");
    }

    private static List<QuotaLines.Root> known(Session session, String root) {
        Mailboxes mailboxes = session.mailboxes();
        if (root.equals(session.user()) || (root.equals(Mailbox.SHARED) && mailboxes.administersServer())) {
            return QuotaLines.ofOwner(session, root);
        }
        Visible folder = mailboxes.isPublic(root) ? mailboxes.readable(root) : null;
        return folder == null ? List.of() : QuotaLines.of(session, folder.mailbox());
    }
}
