package org.posthouse.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.io.function.IORunnable;
import org.posthouse.budget.LruMap;
import org.posthouse.mail.MailboxNames;
import org.posthouse.mailstore.FolderFill;
import org.posthouse.mailstore.remote.UserMail;
import org.posthouse.mailstore.service.StoreSnapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What one node does of a [LiveRestore]: it fills the accounts that it is given, a few at a time.
final class NodeFill {
    private static final Logger LOG = LoggerFactory.getLogger(NodeFill.class);
    private static final int WORKERS = Math.clamp(Runtime.getRuntime().availableProcessors(), 4, 8);
    private static final int SHARED_BODIES_MAX = 100_000;

    /// A folder that got no mail for so long before the backup has no newest mail.
    private static final Duration ACTIVE_WITHIN = Duration.ofDays(30);

    /// Each passes through all accounts.
    enum Round {
        NEWEST_OF_INBOX,
        NEWEST_OF_OTHERS,
        INBOX,
        OTHERS
    }

    /// @param saved a [Point.Account]
    record Pending(String group, String user, Point.Ref saved) {}

    private record Server(UserMail store, LruMap<Long, Boolean> storedBodies) {}

    private final BackupNode host;
    private final PackReader packs;
    private final long pointSeconds;
    private final ResultDraft report;
    private final Map<String, Server> servers = new TreeMap<>();
    private final Set<Pending> unreadable = ConcurrentHashMap.newKeySet();

    /// @param groups all of the point
    NodeFill(BackupNode host, PackReader packs, Collection<String> groups, long pointSeconds, ResultDraft report) {
        this.host = host;
        this.packs = packs;
        this.pointSeconds = pointSeconds;
        this.report = report;
        for (String group : groups) {
            servers.put(
                    group,
                    new Server(host.mail(group, FolderFill.OWNER), LruMap.ofSize(SHARED_BODIES_MAX / groups.size())));
        }
    }

    /// Can be repeated, on any node.
    ///
    /// @param goOn throws if the restore is to stop
    /// @return the accounts that a [PackReader#tentative] reader leaves unfinished
    List<Pending> run(Round round, List<Pending> accounts, IORunnable goOn) throws IOException {
        List<Pending> left = Collections.synchronizedList(new ArrayList<>());
        try (var workers = new JobWorkers(WORKERS, host.background().heavyThreads("restore"))) {
            IORunnable check = () -> {
                workers.check();
                goOn.run();
            };
            for (Pending account : accounts) {
                workers.start(() -> {
                    try {
                        fill(account, round, check);
                    } catch (PackReader.UnreadableHereException e) {
                        LOG.warn("Leaving {} to the node that runs the restore: {}", account.user, e.getMessage());
                        left.add(account);
                    }
                });
            }
            workers.await();
        }
        return left;
    }

    private void fill(Pending account, Round round, IORunnable goOn) throws IOException {
        Server server = servers.get(account.group);
        Map<String, String> states = server.store.memos(FolderFill.prefix(account.user));
        try (PackReader reader = packs.fork()) {
            Point.Account saved = reader.account(account.saved, account.user);
            var folders = new AccountFill(
                    user -> host.mail(account.group, user),
                    server.store,
                    reader,
                    server.storedBodies,
                    account.user,
                    saved,
                    goOn,
                    report);
            for (StoreSnapshot.Folder folder : saved.mailbox().folders()) {
                String state = states.get(AccountOutline.key(account.user, folder));
                boolean inbox = folder.name().equals(MailboxNames.INBOX) && account.user.contains("@");
                if (state == null || inbox != (round == Round.NEWEST_OF_INBOX || round == Round.INBOX)) {
                    continue;
                }
                FolderFill fill = FolderFill.decode(state);
                switch (round) {
                    case NEWEST_OF_INBOX -> folders.newest(folder, fill, 0);
                    case NEWEST_OF_OTHERS -> folders.newest(folder, fill, pointSeconds - ACTIVE_WITHIN.toSeconds());
                    case INBOX, OTHERS -> folders.rest(folder, fill);
                }
            }
        } catch (DamagedException e) {
            if (unreadable.add(account)) {
                report.problem("the mail of " + account.user + " is not restored: " + e.getMessage());
            }
        }
    }
}
