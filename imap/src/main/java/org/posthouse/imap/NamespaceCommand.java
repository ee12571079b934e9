package org.posthouse.imap;

import java.io.IOException;

/// NAMESPACE (RFC 2342): one's own mailboxes, other users', and the shared and public ones of the virtual server.
final class NamespaceCommand implements ImapCommand {
    @Override
    public Completed run(Session session, Decoder in) throws IOException {
        in.expectEnd();
        String folders = session.mailboxes()
                .publicPrefix()
                .map(prefix -> "(\"" + prefix + "\" \"/\")")
                .orElse("");
        session.out()
                .untagged("NAMESPACE ((\"\" \"/\")) ((\"" + Namespaces.OTHER_USERS + "\" \"/\")) ((\""
                        + Namespaces.SHARED + "\" \"/\")" + folders + ")");
        return Completed.ok("NAMESPACE completed");
    }
}
