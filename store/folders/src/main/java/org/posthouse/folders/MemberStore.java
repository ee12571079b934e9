package org.posthouse.folders;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.ForwardingStore;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.Usage;
import org.posthouse.mailstore.UserData;
import org.posthouse.mailstore.index.DeletedRow;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.Records;

/// Subscribes a user to all folders of their team mailboxes, since many clients show no others. Only the exceptions
/// are stored, so new folders appear by themselves, and none stays behind when the user leaves the team.
public final class MemberStore extends ForwardingStore {
    private static final String OTHER_USERS = "Other Users/";

    /// By name in IMAP, the UIDVALIDITY of the folder: a later one of the same name is subscribed again.
    public static final RecordKind<Long> UNSUBSCRIBED =
            RecordKind.ofUser("team/unsubscribed/", RecordCodec.NUMBER, RecordLifetime.PERMANENT);

    /// Beyond so many records, those of folders that are gone are removed.
    private static final int PRUNE_ABOVE = 1000;

    private final MailStore store;
    private final String member;

    MemberStore(MailStore store, String member) {
        super(store);
        this.store = store;
        this.member = member;
    }

    @Override
    public MailStore of(String user) {
        return new MemberStore(store.of(user), user);
    }

    /// By name in IMAP.
    private Map<String, Mailbox> teamFolders() {
        List<String> teams = store.teams(member);
        Map<String, Mailbox> folders = new HashMap<>();
        if (!teams.isEmpty()) {
            store.grantedTo(member).stream()
                    .filter(folder -> teams.contains(folder.user()))
                    .forEach(folder -> folders.put(OTHER_USERS + folder.user() + "/" + folder.name(), folder));
        }
        return folders;
    }

    private List<String> withTeamFolders(List<String> stored) {
        Map<String, Mailbox> folders = teamFolders();
        if (folders.isEmpty()) {
            return stored;
        }
        UNSUBSCRIBED
                .in(store, member)
                .entries("")
                .forEach(record -> folders.computeIfPresent(
                        record.getKey(), (_, folder) -> folder.uidValidity() == record.getValue() ? null : folder));
        SortedSet<String> all = new TreeSet<>(stored);
        all.addAll(folders.keySet());
        return List.copyOf(all);
    }

    @Override
    @SuppressWarnings("unchecked")
    // Justification: one Subscribe takes the place of another.
    public <R> R execute(CommandId command, Action<R> action, Duration deadline) {
        if (action instanceof Action.Subscribe(String user, String name, boolean subscribed)
                && user.equals(member)
                && name.startsWith(OTHER_USERS)
                && record(canonical(name), subscribed)) {
            return (R) store.execute(command, new Action.Subscribe(user, name, false), deadline);
        }
        return store.execute(command, action, deadline);
    }

    private static String canonical(String name) {
        int folder = name.indexOf('/', OTHER_USERS.length()) + 1;
        return name.substring(0, folder) + MailboxNames.canonical(name.substring(folder));
    }

    /// @return whether the name is that of a team's folder
    private boolean record(String name, boolean subscribed) {
        Map<String, Mailbox> folders = teamFolders();
        if (!folders.containsKey(name)) {
            return false;
        }
        Records<Long> records = UNSUBSCRIBED.in(store, member);
        if (subscribed) {
            records.write(UNSUBSCRIBED.removing(name));
            return true;
        }
        records.put(name, folders.get(name).uidValidity());
        if (records.keys("").count() > PRUNE_ABOVE) {
            records.remove(records.keys("").filter(key -> !folders.containsKey(key)));
        }
        return true;
    }

    @Override
    public UserData users() {
        UserData behind = store.users();
        return new UserData(source()) {
            @Override
            public List<String> subscriptions(String user) {
                List<String> stored = behind.subscriptions(user);
                return user.equals(member) ? withTeamFolders(stored) : stored;
            }

            @Override
            public Usage usage(String user) {
                return behind.usage(user);
            }

            @Override
            public List<DeletedRow> deleted(String user, long fromDeletion, long afterUid, int max) {
                return behind.deleted(user, fromDeletion, afterUid, max);
            }

            @Override
            public Optional<byte[]> urlKey(long mailboxId, String user) {
                return behind.urlKey(mailboxId, user);
            }
        };
    }
}
