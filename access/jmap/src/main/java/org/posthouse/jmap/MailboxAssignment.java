package org.posthouse.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.posthouse.account.MailAccount;
import org.posthouse.account.index.AccountMailbox;
import org.posthouse.account.values.JmapLimits;
import org.posthouse.account.values.Keywords;
import org.posthouse.account.values.SendingQuota;
import org.posthouse.account.values.SetError;
import org.posthouse.folders.PublicFolders;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Rights;

/// Reads `mailboxIds` and `keywords`, and decides whether rights and quotas let one call put emails into mailboxes.
/// Each refusal is a [SetError].
public final class MailboxAssignment {
    private static final int KEYWORDS_MAX = 100;
    /// As the store takes them.
    private static final int KEYWORD_CHARS_MAX = 100;
    /// An email must be stored before it can be submitted, and clients store it in a mailbox with one of these roles.
    private static final Set<String> SENDING_ROLES = Set.of("drafts", "sent");

    private final Call call;
    private final MailAccount account;
    /// What the call adds so far, by the name of the folder that has the quota; `""` for the user's.
    private final Map<String, Long> added = new HashMap<>();

    public MailboxAssignment(Call call, MailAccount account) {
        this.call = call;
        this.account = account;
    }

    public List<AccountMailbox> mailboxes(JsonNode email) {
        List<String> ids = members(email, "mailboxIds");
        if (ids.isEmpty()) {
            throw SetError.invalid("mailboxIds", "an email is in at least one mailbox");
        }
        if (ids.size() > JmapLimits.EMAIL_MAILBOXES_MAX) {
            throw new SetError("tooManyMailboxes", "more than " + JmapLimits.EMAIL_MAILBOXES_MAX + " mailboxes");
        }
        return ids.stream()
                .map(call::resolve)
                .distinct()
                .map(id -> account.mailbox(id).orElseThrow(() -> SetError.invalid("mailboxIds", "no mailbox " + id)))
                .toList();
    }

    public static Flags flags(JsonNode email) {
        List<String> names = members(email, "keywords");
        if (names.size() > KEYWORDS_MAX) {
            throw new SetError("tooManyKeywords", "more than " + KEYWORDS_MAX + " keywords");
        }
        if (!names.stream().allMatch(name -> Keywords.valid(name) && name.length() <= KEYWORD_CHARS_MAX)) {
            throw SetError.invalid(
                    "keywords", "a keyword is an IMAP atom of up to " + KEYWORD_CHARS_MAX + " characters");
        }
        return Keywords.flags(
                names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList());
    }

    /// Bulwark removes a member by setting it to false.
    private static List<String> members(JsonNode email, String property) {
        JsonNode set = email.path(property);
        if (email.hasNonNull(property) && !(set.isObject() && set.valueStream().allMatch(JsonNode::isBoolean))) {
            throw SetError.invalid(property, property + " is an object whose values are true");
        }
        return set.propertyStream()
                .filter(each -> each.getValue().booleanValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Those flags that somebody may change in a mailbox (RFC 4314 section 4).
    public static Flags changeable(Flags flags, AccountMailbox mailbox) {
        Flags seen = Flags.of(flags.bits() & Flags.SEEN);
        Flags others = mailbox.rights().has(Rights.WRITE) ? flags.minus(seen) : Flags.NONE;
        return mailbox.rights().has(Rights.SEEN) ? others.plus(seen) : others;
    }

    public static void requireRemoval(AccountMailbox from) {
        if (!from.rights().has(Rights.DELETE_MESSAGES | Rights.EXPUNGE)) {
            throw SetError.forbidden("you may not remove emails from " + from.name());
        }
    }

    /// Takes room for an email. As in IMAP, it counts once for each mailbox.
    ///
    /// @param from the mailboxes that it leaves
    public void admit(List<AccountMailbox> to, List<AccountMailbox> from, long bytes) {
        PublicFolders folders = new PublicFolders(account.store());
        Map<String, Long> more = new HashMap<>();
        Map<String, Long> free = new HashMap<>();
        for (AccountMailbox mailbox : to) {
            if (!mailbox.rights().has(Rights.INSERT)) {
                throw SetError.forbidden("you may not add emails to " + mailbox.name());
            }
            for (PublicFolders.Quota quota : quotas(folders, mailbox)) {
                more.merge(quota.root(), bytes, Long::sum);
                free.merge(quota.root(), quota.bytesMax() - quota.usedBytes(), Math::min);
            }
        }
        for (AccountMailbox mailbox : to.isEmpty() ? to : from) {
            quotas(folders, mailbox).forEach(quota -> more.merge(quota.root(), -bytes, Long::sum));
        }
        more.values().removeIf(growth -> growth <= 0);
        if (more.keySet().stream().anyMatch(root -> added.getOrDefault(root, 0L) + more.get(root) > free.get(root))) {
            throw new SetError("overQuota", "there is no room for " + bytes + " more bytes");
        }
        more.forEach((root, growth) -> added.merge(root, growth, Long::sum));
    }

    private List<PublicFolders.Quota> quotas(PublicFolders folders, AccountMailbox mailbox) {
        if (account.isPublic()) {
            return folders.quotas(mailbox.mailbox().name());
        }
        long max = account.communal() ? 0 : call.quotaBytes(account.owner());
        if (account.personal() && SENDING_ROLES.contains(mailbox.role())) {
            max = SendingQuota.bytesMax(max, call.sizes().messageBytesMax());
        }
        return max == 0
                ? List.of()
                : List.of(new PublicFolders.Quota(
                        "", account.store().users().usage(account.owner()).bytes(), max));
    }
}
