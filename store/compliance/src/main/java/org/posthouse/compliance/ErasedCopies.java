package org.posthouse.compliance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.posthouse.cluster.Capability;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.erased.Tombstone;
import org.posthouse.mailstore.service.AccountScan;
import org.posthouse.mailstore.service.AccountScan.Item;
import org.posthouse.mailstore.service.MailStore;

/// Enters in the ledger what the next step of a permanent removal takes, so that no restore brings it back.
final class ErasedCopies {
    private static final int PAGE = 1000;

    private final MailStore store;
    private final AccountScan scan;
    private final MailRemoval job;
    private final Map<String, List<Item>> going = new TreeMap<>(); // by stored name
    private final Map<List<Long>, Optional<String>> prints = new HashMap<>(); // by body and date

    private ErasedCopies(MailStore store, MailRemoval job) {
        this.store = store;
        this.scan = new AccountScan(store.source());
        this.job = job;
    }

    static void record(OwnedServer server, MailRemoval job) {
        if (job.order().permanent() && server.image().has(Capability.ERASURE)) {
            new ErasedCopies(server.store(), job).record(server.clock().millis());
        }
    }

    private void record(long now) {
        job.pending().forEach((folder, uids) -> addPresent(folder, UidSet.parse(uids)));
        for (MailRemoval.Erasure each : job.erasing()) {
            UidSet uids = UidSet.parse(each.uids());
            long first = uids.stream().min().orElseThrow();
            long last = uids.stream().max().orElseThrow();
            scan.deleted(each.user(), each.deletion(), first - 1, deleted -> {
                boolean within = deleted.row().deletion() == each.deletion()
                        && deleted.row().uid() <= last;
                if (within && uids.contains(deleted.row().uid())) {
                    add(each.user(), deleted.item());
                }
                return within;
            });
        }
        Map<String, List<String>> erased = new TreeMap<>();
        going.forEach((account, items) -> {
            Set<String> staying = staying(account, items);
            erased.put(
                    account,
                    items.stream()
                            .flatMap(item -> print(item).stream())
                            .filter(print -> !staying.contains(print))
                            .toList());
        });
        // A clock that ran ahead may have stamped a message.
        long millis = going.values().stream()
                .flatMap(List::stream)
                .mapToLong(item -> item.savedSeconds() * 1000)
                .reduce(now, Math::max);
        Tombstone.record(store, Tombstone.Kind.MAIL, millis, erased);
    }

    private void addPresent(long folder, UidSet uids) {
        scan.accountOf(folder)
                .ifPresent(account -> uids.stream()
                        .forEach(uid -> scan.messages(folder, uid - 1, 1, _ -> true).stream()
                                .filter(item -> item.uid() == uid)
                                .forEach(item -> add(account, item))));
    }

    private void add(String account, Item item) {
        going.computeIfAbsent(account, _ -> new ArrayList<>()).add(item);
    }

    /// A removal by folder or by id may leave the account a copy, which its backups must keep too.
    private Set<String> staying(String account, List<Item> items) {
        MailQuery query = job.order().query();
        Set<String> staying = new HashSet<>();
        if (query.folder().isEmpty() && query.ids().isEmpty()) {
            return staying;
        }
        Set<List<Long>> alike = new HashSet<>();
        items.forEach(item -> alike.add(List.of(item.dateSeconds(), item.size())));
        for (AccountScan.Folder folder : scan.folders(account)) {
            String pending = job.pending().get(folder.id());
            if (pending != null && query.ids().isEmpty()) {
                continue; // All copies in it match.
            }
            UidSet leaving = pending == null ? UidSet.EMPTY : UidSet.parse(pending);
            for (List<Item> page = scan.messages(folder.id(), 0, PAGE, _ -> false);
                    !page.isEmpty();
                    page = scan.messages(folder.id(), page.getLast().uid(), PAGE, _ -> false)) {
                page.stream()
                        .filter(item -> !leaving.contains(item.uid())
                                && alike.contains(List.of(item.dateSeconds(), item.size())))
                        .forEach(item -> print(item).ifPresent(staying::add));
            }
        }
        return staying;
    }

    private Optional<String> print(Item item) {
        return prints.computeIfAbsent(
                List.of(item.bodyId(), item.dateSeconds()),
                _ -> Tombstone.print(store, item.bodyId(), item.dateSeconds()));
    }
}
