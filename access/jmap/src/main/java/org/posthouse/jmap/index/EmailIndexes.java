package org.posthouse.jmap.index;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.posthouse.jmap.protocol.MethodException;

/// The indexes of all virtual servers of a process, which share its heap. The least recently used go first.
public final class EmailIndexes {
    /// A message with its email, its thread and its sort keys, about.
    private static final int MESSAGE_BYTES = 300;

    /// Those of this process: a quarter of the heap.
    public static final EmailIndexes SHARED =
            new EmailIndexes(Runtime.getRuntime().maxMemory() / 4 / MESSAGE_BYTES);

    private final long messagesMax;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Name, Kept> kept = new LinkedHashMap<>(16, 0.75f, true); // under lock
    private long messages; // under lock

    /// Names an index by the engine that keeps it, its reader and its account.
    public record Name(Object server, String user, String accountId) {}

    private record Kept(EmailIndex index, long messages) {}

    public EmailIndexes(long messagesMax) {
        this.messagesMax = messagesMax;
    }

    /// An empty one unless one of this generation is kept.
    ///
    /// @param recordsUser in whose table its [IdCollisions] are
    public EmailIndex get(Name name, String recordsUser, long generation) {
        lock.lock();
        try {
            Kept found = kept.get(name);
            if (found != null && found.index.generation == generation) {
                return found.index;
            }
            EmailIndex index = new EmailIndex(generation, new IdCollisions(recordsUser, name.accountId));
            keep(name, new Kept(index, 1));
            return index;
        } finally {
            lock.unlock();
        }
    }

    /// Makes room for an index that is about to hold the messages of these mailboxes.
    ///
    /// @throws MethodException if there isn't so much
    public void reserve(Name name, EmailIndex index, MailboxTree tree) {
        long wanted = tree.all().stream()
                .filter(JmapMailbox::readable)
                .mapToLong(each -> each.status().messages())
                .sum();
        if (wanted > messagesMax) {
            throw new MethodException(
                    "serverFail",
                    "this account has %d messages, and this server has memory for %d; use IMAP"
                            .formatted(wanted, messagesMax));
        }
        long weight = Math.min(messagesMax, 1 + wanted + index.overhead());
        lock.lock();
        try {
            keep(name, new Kept(index, weight));
        } finally {
            lock.unlock();
        }
    }

    private void keep(Name name, Kept newest) {
        Kept before = kept.put(name, newest);
        messages += newest.messages - (before == null ? 0 : before.messages);
        for (Iterator<Kept> eldest = kept.values().iterator(); messages > messagesMax; ) {
            messages -= eldest.next().messages;
            eldest.remove();
        }
    }

    /// Lets go of those of one virtual server.
    public void drop(Object server) {
        lock.lock();
        try {
            kept.keySet().removeIf(name -> name.server == server);
            messages = kept.values().stream().mapToLong(Kept::messages).sum();
        } finally {
            lock.unlock();
        }
    }
}
