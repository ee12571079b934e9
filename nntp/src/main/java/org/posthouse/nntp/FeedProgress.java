package org.posthouse.nntp;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.MailboxView;

/// How far a peer has got in each folder, in memos: `NAME BEGAN MAILBOX` has a UID, and the UIDs below it that the peer
/// has put off. It is written after the peer has answered, so the next owner may offer some articles again; the peer's
/// history turns those down.
record FeedProgress(MailStore store, Peer peer) {
    private static final String TABLE = "news-feeds";
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final int BATCH_MAX = 1000;

    /// @param offered the UID up to which all were offered
    record Mark(long offered, UidSet putOff) {}

    Mark of(long mailboxId) {
        String text = memo(mailboxId);
        if (text == null) {
            return new Mark(peer.out().all() ? 0 : lastBefore(mailboxId), UidSet.EMPTY);
        }
        String[] words = text.split(" ");
        return new Mark(Long.parseLong(words[0]), words.length == 1 ? UidSet.EMPTY : UidSet.parse(words[1]));
    }

    /// Whether a folder's mark is kept, rather than worked out each time.
    boolean begun(long mailboxId) {
        return memo(mailboxId) != null;
    }

    private String memo(long mailboxId) {
        String key = prefix() + mailboxId;
        return store.memos().read(TABLE, key, key, 1).get(key);
    }

    /// The last UID from before the feed began.
    private long lastBefore(long mailboxId) {
        MailboxView view = store.view(mailboxId);
        long began = peer.out().began() / 1000;
        int low = 0;
        for (int high = view.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (store.message(mailboxId, view.uid(middle))
                    .filter(row -> row.savedSeconds() < began)
                    .isPresent()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? 0 : view.uid(low - 1);
    }

    long backlog(long mailboxId) {
        Mark mark = of(mailboxId);
        if (mark.putOff.isEmpty() && store.status(mailboxId).uidNext() <= mark.offered + 1) {
            return 0;
        }
        MailboxView view = store.view(mailboxId);
        return view.count(mark.putOff) + view.count(UidSet.range(mark.offered + 1, view.uidNext()));
    }

    void keep(long mailboxId, Mark mark) {
        String text = mark.offered + (mark.putOff.isEmpty() ? "" : " " + mark.putOff);
        write(new TreeMap<>(Map.of(prefix() + mailboxId, text)));
    }

    /// The feed is removed, or has begun anew.
    void drop() {
        for (var some = some(); !some.isEmpty(); some = some()) {
            some.replaceAll((_, _) -> "");
            write(some);
        }
    }

    private SortedMap<String, String> some() {
        return new TreeMap<>(store.memos().read(TABLE, prefix(), prefix(), BATCH_MAX));
    }

    private String prefix() {
        return peer.name() + " " + peer.out().began() + " ";
    }

    private void write(SortedMap<String, String> memos) {
        Action.Done _ = store.execute(CommandId.NONE, new Action.Remember(TABLE, memos), DEADLINE);
    }
}
