package org.posthouse.compliance;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.LegalHolds;
import org.posthouse.mailstore.AccountScan;
import org.posthouse.mailstore.AccountScan.Folder;
import org.posthouse.mailstore.AccountScan.Item;
import org.posthouse.mailstore.HeldMail;

/// One page of a scan of many accounts, bounded by its work. A row of the index costs 1.
abstract class PagedScan {
    private static final int WORK_MAX = 50_000;
    private static final int BATCH = 256;

    private long work;

    /// Begins an account.
    ///
    /// @return which of its folders to scan
    abstract Predicate<Folder> enter(User user, boolean held, List<Folder> folders);

    /// @return false to skip the rest of the folder
    abstract boolean visit(User user, Folder folder, Item message);

    final void spend(long units) {
        work += units;
    }

    /// @param held whether to include what legal holds have preserved
    final ScanPosition scan(OwnedServer server, Stream<User> users, boolean held, ScanPosition from) {
        SortedMap<String, User> accounts = new TreeMap<>();
        users.filter(user -> user.virtualServer().equals(server.group())).forEach(user -> {
            accounts.put(user.storedAs(), user);
            if (held && LegalHolds.has(server.image(), user.storedAs())) {
                accounts.put(HeldMail.account(user.storedAs()), user);
            }
        });
        AccountScan scan = new AccountScan(server.store().source());
        for (var each : accounts.tailMap(from.account()).entrySet()) {
            String account = each.getKey();
            ScanPosition start = account.equals(from.account()) ? from : new ScanPosition(account, 0, 0);
            if (work >= WORK_MAX) {
                return start;
            }
            List<Folder> all = scan.folders(account);
            spend(all.size());
            for (Folder folder : all.stream()
                    .filter(enter(each.getValue(), HeldMail.isAccount(account), all))
                    .filter(one -> one.id() >= start.folderId() && one.messages() > 0)
                    .sorted(Comparator.comparingLong(Folder::id))
                    .toList()) {
                long uid = scanFolder(scan, each.getValue(), folder, folder.id() == start.folderId() ? start.uid() : 0);
                if (uid > 0) {
                    return new ScanPosition(account, folder.id(), uid);
                }
            }
        }
        return ScanPosition.END;
    }

    /// @return the UID at which the page ended, or 0
    private long scanFolder(AccountScan scan, User user, Folder folder, long afterUid) {
        for (long after = afterUid; true; ) {
            List<Item> batch = scan.messages(folder.id(), after, BATCH, _ -> false);
            spend(batch.size());
            for (Item message : batch) {
                if (!visit(user, folder, message)) {
                    return 0;
                }
                after = message.uid();
                if (work >= WORK_MAX) {
                    return after;
                }
            }
            if (batch.size() < BATCH) {
                return 0;
            }
        }
    }
}
