package org.posthouse.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The cluster-wide settings of the mail service: default, type, meaning and, unless at once, when a change applies.
/// An entry here is all that a new one needs. The image holds as text those that differ from their default, and
/// operators can read it: secrets do not belong here.
public enum MailProperty {
    NAME_SERVERS(
            "",
            SettingType.list("system, none, or addresses such as 127.0.0.1,[::1]:5353", SettingType::nameServer)
                    .also("system", "system")
                    .also("none", "none"),
            "The DNS resolvers of nodes and front ends. If empty, the system's; a sample cluster then asks none."),
    OUTGOING_FROM(
            "nodes",
            SettingType.word("front-ends or nodes", "front-ends|nodes"),
            "Whose addresses mail leaves from. A new cluster is created with front-ends.",
            "to new connections"),
    OUTGOING_CONNECTIONS_MAX(
            "20",
            SettingType.word("a number of connections to one host, 1 to 100", "[1-9]\\d?|100"),
            "How many connections the whole cluster opens to one receiving host.",
            "to new connections"),
    OUTGOING_MESSAGES_MAX(
            "100",
            SettingType.word("a number of messages over one connection, 1 to 9999", "[1-9]\\d{0,3}"),
            "How many messages are sent over one connection."),
    INCOMING_CHECKS(
            "internet",
            SettingType.word("internet (clients with public addresses), all, or off", "internet|all|off"),
            "Whose mail is checked by SPF, DKIM, DMARC, block lists and greylisting."),
    DMARC_ACTION_MAX(
            "reject",
            SettingType.word("reject, quarantine, or none", "reject|quarantine|none"),
            "The most that is done to a message that fails DMARC."),
    DMARC_REPORTS("on", SettingType.ON_OFF, "Whether domains that ask for DMARC reports get them."),
    TRUSTED_GATEWAYS(
            "",
            SettingType.list("a list of addresses or networks, such as 192.0.2.0/24", SettingType::network)
                    .also("off|none", ""),
            "Spam filters and backup MX hosts in front of the cluster: no check refuses their mail."),
    TRUSTED_SEALERS(
            "",
            SettingType.list("a list of domains, in ASCII, such as lists.example.net", SettingType::domain)
                    .also("off|none", ""),
            "Whose ARC seals are believed."),
    BLOCK_LISTS(
            "",
            SettingType.list("a list of DNS zones, in ASCII, such as dnsbl.example.net", SettingType::domain)
                    .also("off|none", ""),
            "DNS block lists (DNSBL, RBL): mail from a listed client is refused."),
    GREYLISTING(
            "off",
            SettingType.word("off, on (a minute), or seconds from 1 to 999", "off|[1-9]\\d{0,2}")
                    .also("on", "60"),
            "How long mail from an unknown sender is deferred."),
    INCOMING_RATE_MAX(
            "off",
            SettingType.word("off, or messages a minute from one address, 1 to 999999", "off|[1-9]\\d{0,5}"),
            "The rate limit of a client whose mail is checked, at each front end."),
    POP3("off", SettingType.ON_OFF, "Whether a new virtual server has POP3.", "to new virtual servers"),
    SCAN_BIAS(
            "most",
            SettingType.word("all, most, balanced, best, or fastest", "all|most|balanced|best|fastest"),
            "How many engines of one purpose scan a message."),
    SCAN_AGREE_TO_REFUSE(
            "1",
            SettingType.word("a number of engines, 1 to 9", "[1-9]"),
            "How many must agree before a message is refused or stripped; with fewer it is quarantined."),
    SCAN_AGREE_TO_QUARANTINE(
            "1",
            SettingType.word("a number of engines, 1 to 9", "[1-9]"),
            "How many must agree before a message is quarantined; with fewer it only gets a header."),
    SCAN_TIME_LIMIT(
            "60",
            SettingType.word("seconds, 1 to 240", "[1-9]\\d?|1\\d\\d|2[0-3]\\d|240"),
            "How long all engines together may take for a message."),
    SCAN_TIMEOUTS_MAX(
            "3",
            SettingType.word("1 to 99", "[1-9]\\d?"),
            "After how many time-outs a message is quarantined instead of deferred."),
    SCAN_SIGNATURE_AGE_MAX(
            "24",
            SettingType.word("off, or hours from 1 to 9999", "off|[1-9]\\d{0,3}"),
            "From which age on status, events and validate warn of an engine's signatures."),
    SCAN_SUBJECT_TAG(
            "",
            SettingType.text("up to 40 ASCII characters", "[ -~]{1,40}"),
            "What marks a subject. If empty, [SPAM], [VIRUS], [SUSPICIOUS] or [UNSCANNED]."),
    SCAN_ON_VIRUS("refuse", ScanRule.ACTION, "What is done with mail with a virus."),
    SCAN_ON_SPAM("refuse", ScanRule.ACTION, "What is done with mail that is spam."),
    SCAN_ON_SUSPECT("junk", ScanRule.ACTION, "What is done with mail that is probably spam."),
    SCAN_ON_FILE("refuse", ScanRule.ACTION, "What is done with mail with a blocked or disguised file."),
    SCAN_ON_WORD("refuse", ScanRule.ACTION, "What is done with mail with a blocked word."),
    SCAN_ON_SENDER("refuse", ScanRule.ACTION, "What is done with mail from a blocked sender."),
    SCAN_ON_SIZE("refuse", ScanRule.ACTION, "What is done with mail over a filter's size limit."),
    SCAN_ON_NO_ENGINE("defer", ScanRule.ACTION, "What is done with mail while no engine of a purpose is in service."),
    SCAN_ON_TIMEOUT("defer", ScanRule.ACTION, "What is done with mail when the engines time out."),
    SCAN_ON_NONSENSE("defer", ScanRule.ACTION, "What is done with mail when an engine's answer makes no sense."),
    SCAN_ON_TOO_LARGE("refuse", ScanRule.ACTION, "What is done with mail that is too large for the engines."),
    SCAN_ON_TOO_DEEP("defer", ScanRule.ACTION, "What is done with mail with archives nested too deeply."),
    SCAN_ON_ENCRYPTED("defer", ScanRule.ACTION, "What is done with mail with an encrypted file."),
    SCAN_ON_INCOMPLETE("defer", ScanRule.ACTION, "What is done with mail that an engine scanned only in part."),
    SCAN_ON_SOFT_REJECT("defer", ScanRule.ACTION, "What is done with mail that an engine wants tried again later."),
    SCAN_STORE_DAYS(
            "2",
            SettingType.word("days from 0 (off) to 999", "0|[1-9]\\d{0,2}").also("off", "0"),
            "How far back stored mail is scanned again when a virus engine has new signatures."),
    QUARANTINE_DAYS(
            "30",
            SettingType.word("days from 1 to 9999", "[1-9]\\d{0,3}"),
            "How long quarantined messages and incidents are kept."),
    QUARANTINE_SIZE_MAX(
            "5GB",
            SettingType.text("a size such as 500MB or 20GB", "(?i)[1-9]\\d{0,5} ?[KMGT]i?B?"),
            "The size of a virtual server's quarantine from which on mail that belongs there is deferred."),
    QUARANTINE_DIGEST(
            "off",
            SettingType.word("off, on (6), or an hour from 0 to 23, UTC", "off|[01]?\\d|2[0-3]")
                    .also("on", "6"),
            "When users get a daily list of their quarantined mail; a reply releases spam."),
    NOTIFY_ADMINISTRATOR(
            "",
            SettingType.word("a mail address, or off", "[^\\s<>@,;:\"]{1,64}@[^\\s<>@,;:\"]{1,253}")
                    .also("off|none", ""),
            "Who gets mail about what scanning finds."),
    NOTIFY_SENDERS("off", SettingType.ON_OFF, "Whether users are told when scanning withholds or changes their mail."),
    NOTIFY_RECIPIENTS(
            "off", SettingType.ON_OFF, "Whether users are told when mail for them, other than spam, is quarantined."),
    NOTIFY_LANGUAGE(
            "en",
            SettingType.list(
                    "a language, and others by domain or user, as in en,example.de:de",
                    SettingType.word("", "([^:]+:)?[a-z]{2,3}(-[a-z0-9]{2,8})?").reader()),
            "The language of scanning's notices and of quarantine digests."),
    UNDELETE_DAYS(
            "14",
            SettingType.word("days from 0 (off) to 999", "0|[1-9]\\d{0,2}").also("off", "0"),
            "How long mail that users delete can be undeleted."),
    UNDELETE_GIGABYTES(
            "5",
            SettingType.word("a number from 1 to 9999", "[1-9]\\d{0,3}"),
            "How much deleted mail is kept for each user, outside the quota."),
    CLIENT_HOST(
            "",
            new SettingType("a host name in ASCII", name -> SettingType.domain(name.toLowerCase(Locale.ROOT))),
            "The server that mail programs are told to use; if not set, the name that front ends greet with."),
    COPY_MEGABYTES_PER_SECOND(
            "100",
            SettingType.word("a number from 0 (no limit) to 99999", "0|[1-9]\\d{0,4}"),
            "The rate at which a node receives copies of replicas."),
    CATCH_UP_LOG_MEGABYTES(
            "1024",
            SettingType.word("a number from 0 to 999999", "0|[1-9]\\d{0,5}"),
            "How much log each replica keeps for one that is absent."),
    HIDE_CLIENT_ADDRESS(
            "off",
            SettingType.ON_OFF,
            "Whether Received omits the IP address and HELO name of users. A new cluster is created with on."),
    ;

    /// The feature level at which these can be read.
    public static final int LEVEL = 10;

    /// The same for all that concerns content scanning.
    public static final int SCANNING_LEVEL = 11;

    private final String standard;

    @SuppressWarnings("ImmutableEnumChecker")
    // Its reader is a pure function.
    private final SettingType type;

    private final String meaning;
    private final String applies;

    MailProperty(String standard, SettingType type, String meaning) {
        this(standard, type, meaning, Setting.AT_ONCE);
    }

    MailProperty(String standard, SettingType type, String meaning, String applies) {
        this.standard = standard;
        this.type = type;
        this.meaning = meaning;
        this.applies = applies;
    }

    /// As an operator writes it.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The feature level from which on every node obeys it. New entries go to the end.
    int level() {
        if (compareTo(CATCH_UP_LOG_MEGABYTES) > 0) {
            return ClusterImage.NEIGHBOURS_LEVEL;
        }
        if (compareTo(CLIENT_HOST) > 0) {
            return ClusterImage.LARGE_STORE_LEVEL;
        }
        return compareTo(POP3) <= 0 ? LEVEL : compareTo(NOTIFY_LANGUAGE) <= 0 ? SCANNING_LEVEL : Registry.LEVEL;
    }

    /// Its value unless it is set.
    public String standard() {
        return standard;
    }

    /// What an operator is told about it.
    public Setting setting() {
        return new Setting(word(), standard, type.form(), meaning, applies);
    }

    static Optional<MailProperty> of(String word) {
        return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /// A value as it is kept; nothing stands for the standard.
    ///
    /// @throws IllegalArgumentException if the property cannot be that
    public String parse(String given) {
        String value = given.strip();
        return value.isEmpty()
                ? standard
                : type.reader()
                        .apply(value)
                        .orElseThrow(() ->
                                new IllegalArgumentException(word() + " is " + type.form() + ", not '" + value + "'"));
    }
}
