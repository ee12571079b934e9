package org.posthouse.jmap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// `Quota/queryChanges` (RFC 9425 section 4.5).
final class QuotaQueryChanges implements JmapMethod {
    private final AccountQuota quotas;

    QuotaQueryChanges(AccountQuota quotas) {
        this.quotas = quotas;
    }

    @Override
    public String capability() {
        return Jmap.QUOTA;
    }

    @Override
    public ObjectNode call(Call call, Arguments arguments) {
        MailAccount account = call.account(StandardQuery.ofChanges(arguments));
        AccountQuota.Quota quota = quotas.of(account);
        List<String> before =
                AccountQuota.Quota.parse(arguments.required("sinceQueryState")).ids();
        return StandardQuery.replaced(
                account, arguments, quota.state(), before, QuotaQuery.ids(quota.json(call, account), arguments));
    }
}
