package org.posthouse.nntp;

import java.nio.ByteBuffer;
import org.posthouse.folders.PublicFolder;

/// The selected newsgroup and its current article (RFC 3977 section 6.1).
public final class Selection {
    private long number; // of the mailbox, which stays when that moves; 0 for none
    private long current; // the same

    /// @param article 0 for none
    public void select(PublicFolder group, long article) {
        number = group.mailbox().number();
        current = article;
    }

    /// @throws NewsRefusal if there is none, or the user may not read it any more
    public Newsgroup group(NewsSession session) {
        return new Newsgroups(session)
                .byNumber(number)
                .orElseThrow(() -> new NewsRefusal(412, "No newsgroup is selected"));
    }

    /// Its article may have gone.
    ///
    /// @throws NewsRefusal if there is none
    public long current() {
        if (current == 0) {
            throw noCurrent();
        }
        return current;
    }

    public static NewsRefusal noCurrent() {
        return new NewsRefusal(420, "There is no current article");
    }

    /// For the token.
    byte[] slot() {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(number)
                .putLong(current)
                .array();
    }

    void restore(byte[] slot) {
        if (slot.length == 2 * Long.BYTES) {
            ByteBuffer in = ByteBuffer.wrap(slot);
            number = in.getLong();
            current = in.getLong();
        }
    }
}
