package org.posthouse.compliance;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.posthouse.calendars.DeletedItems;
import org.posthouse.calendars.UserCollections;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.mailstore.Usage;
import org.posthouse.mailstore.remote.DeletedMail;

/// What an operation asks of a virtual server's owner. Each is bounded, and safe to repeat at the next owner.
public sealed interface ComplianceRequest<R> {
    R run(ComplianceJobs jobs) throws IOException;

    /// @param preserved by stored name, for each hold that is in force
    record HoldsInForce(Map<String, Usage> preserved) {}

    record ApplyHolds() implements ComplianceRequest<HoldsInForce> {
        @Override
        public HoldsInForce run(ComplianceJobs jobs) throws IOException {
            jobs.holds.run();
            return new HoldsInForce(jobs.holds.usage());
        }
    }

    /// @param preserved by stored name
    record HeldVersions(Map<String, Usage> preserved) {}

    /// Of events, tasks and contacts.
    record CountHeldItems() implements ComplianceRequest<HeldVersions> {
        @Override
        public HeldVersions run(ComplianceJobs jobs) {
            return new HeldVersions(jobs.holds.itemUsage());
        }
    }

    record ListDeletedItems(String storedAs, DeletedMail.Filter filter, String from)
            implements ComplianceRequest<DeletedItems.Page> {
        @Override
        public DeletedItems.Page run(ComplianceJobs jobs) {
            UserCollections collections = jobs.server.collections(storedAs);
            DeletedItems.Page page = new DeletedItems(collections).list(filter, from);
            collections.confirm();
            return page;
        }
    }

    /// @param id the same for each repeat
    record RestoreDeletedItems(String id, String storedAs, List<String> items, long quotaBytes)
            implements ComplianceRequest<Integer> {
        @Override
        public Integer run(ComplianceJobs jobs) {
            return new DeletedItems(jobs.server.collections(storedAs)).restore(id, items, quotaBytes);
        }
    }

    /// @param changes to assume
    record PreviewRetention(UserSet users, List<RetentionRule> changes, int daysAhead, ScanPosition from)
            implements ComplianceRequest<RetentionPreview.Page> {
        @Override
        public RetentionPreview.Page run(ComplianceJobs jobs) {
            var rules = new RetentionRules(Stream.concat(RetentionRule.all(jobs.server.image()), changes.stream()));
            return new RetentionPreview(rules, jobs.server.seconds() + TimeUnit.DAYS.toSeconds(daysAhead))
                    .page(jobs.server, users, from);
        }
    }

    /// @param held whether to include what legal holds have preserved
    /// @param deleted whether to include what users can undelete
    /// @param listedMax how many of a page's newest matches to list; 0 for all
    record SearchMail(UserSet users, MailQuery query, boolean held, boolean deleted, int listedMax, ScanPosition from)
            implements ComplianceRequest<MailSearch.Page> {
        @Override
        public MailSearch.Page run(ComplianceJobs jobs) throws IOException {
            MailSearch search = new MailSearch(jobs.server, query);
            search.checkIds(users);
            return search.page(users, held, deleted, listedMax, from);
        }
    }

    /// @param own the stored name of an account whose every message counts; `""` for none
    /// @param queued whether to look into the queue, instead of the folders
    record FindAddresses(UserSet users, List<String> addresses, String own, boolean queued, ScanPosition from)
            implements ComplianceRequest<AddressScan.Page> {
        @Override
        public AddressScan.Page run(ComplianceJobs jobs) {
            AddressScan scan = new AddressScan(jobs.server, addresses, own);
            return queued ? scan.queue(from) : scan.folders(users, from);
        }
    }

    record StartRemoval(String id, String by, UserSet users, MailQuery query, boolean permanent)
            implements ComplianceRequest<MailRemoval.Summary[]> {
        @Override
        public MailRemoval.Summary[] run(ComplianceJobs jobs) throws IOException {
            new MailSearch(jobs.server, query).checkIds(users);
            jobs.start(new MailRemoval.Order(id, by, jobs.server.seconds(), users, query, permanent));
            return jobs.removals.summaries();
        }
    }

    record ListRemovals() implements ComplianceRequest<MailRemoval.Summary[]> {
        @Override
        public MailRemoval.Summary[] run(ComplianceJobs jobs) {
            return jobs.removals.summaries();
        }
    }

    record CancelRemoval(String id) implements ComplianceRequest<MailRemoval.Summary[]> {
        @Override
        public MailRemoval.Summary[] run(ComplianceJobs jobs) throws IOException {
            if (Erasures.TABLE.get(jobs.server.image(), id).isPresent()) {
                throw new CallRefusedException(CallRefusedException.Reason.INVALID, "an erasure cannot be cancelled");
            }
            jobs.removals.cancel(id);
            return jobs.removals.summaries();
        }
    }
}
