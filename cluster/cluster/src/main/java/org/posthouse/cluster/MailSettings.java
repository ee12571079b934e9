package org.posthouse.cluster;

import static org.posthouse.cluster.values.SettingType.ON_OFF;
import static org.posthouse.cluster.values.SettingType.list;
import static org.posthouse.cluster.values.SettingType.number;
import static org.posthouse.cluster.values.SettingType.word;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.posthouse.cluster.flow.OutgoingPace;
import org.posthouse.cluster.flow.ScanRule;
import org.posthouse.cluster.values.SettingType;

/// The cluster-wide settings of the mail service. A constant here is all that a new one needs. The image holds those
/// that differ from their default, and those of [EarlierDefaults]. Operators can read it: secrets do not belong here.
public final class MailSettings {
    private static final Map<String, Setting<?>> ALL = new LinkedHashMap<>();
    private static final Map<String, Setting<String>> SCAN_ON = new LinkedHashMap<>();

    public static final Setting<String> NAME_SERVERS = add(
            "name-servers",
            "",
            list("system, none, or addresses such as 127.0.0.1,[::1]:5353", SettingType::nameServer)
                    .also("system", "system")
                    .also("none", "none")
                    .as(text -> text),
            "The DNS resolvers of nodes and front ends. If empty, the system's; a sample cluster then asks none.");
    public static final Setting<String> OUTGOING_FROM = add(
            "outgoing-from",
            "front-ends",
            word("front-ends or nodes", "front-ends|nodes"),
            "Whose addresses mail leaves from.",
            "to new connections");
    /// Nodes of release 0.3.0 keep this setting and the next, and ignore them.
    public static final Setting<String> OUTGOING_IP = add(
            "outgoing-ip",
            "any",
            word("any, ipv4 or ipv6", "any|ipv4|ipv6"),
            "The version of IP by which mail leaves.",
            "to new connections");
    public static final Setting<List<String>> OUTGOING_ADDRESSES = add(
            "outgoing-addresses",
            "",
            list("IP addresses", value -> SettingType.network(value).filter(_ -> !value.contains("/"))),
            "The addresses that mail leaves from; each machine uses those that it has. If empty, its routes decide.",
            "to new connections");
    public static final Setting<Integer> OUTGOING_CONNECTIONS_MAX = add(
            "outgoing-connections-max",
            "20",
            number("a number of connections to one host, 1 to 100", "[1-9]\\d?|100"),
            "How many connections the whole cluster opens to one receiving host.",
            "to new connections");
    public static final Setting<Integer> OUTGOING_MESSAGES_MAX = add(
            "outgoing-messages-max",
            "100",
            number("a number of messages over one connection, 1 to 9999", "[1-9]\\d{0,3}"),
            "How many messages are sent over one connection.");
    public static final Setting<List<OutgoingPace>> OUTGOING_PACE = add(
            "outgoing-pace",
            "",
            OutgoingPace.TYPE,
            "How many messages the whole cluster sends to a domain, or to all whose mail servers are in it.");
    public static final Setting<String> INCOMING_CHECKS = add(
            "incoming-checks",
            "internet",
            word("internet (clients with public addresses), all, or off", "internet|all|off"),
            "Whose mail is checked by SPF, DKIM, DMARC, block lists and greylisting.");
    public static final Setting<String> DMARC_ACTION_MAX = add(
            "dmarc-action-max",
            "reject",
            word("reject, quarantine, or none", "reject|quarantine|none"),
            "The most that is done to a message that fails DMARC.");
    public static final Setting<String> SPOOF_PROTECTION = add(
            "spoof-protection",
            "remote",
            word("internet (public addresses), remote (all but loopback), all, or off", "internet|remote|all|off"),
            "Which clients' unauthenticated mail with our domains in From goes to Junk.");

    /// Nodes and front ends of release 0.4.0 keep it, and ignore it.
    public static final Setting<Boolean> SENDER_CHECKS = add(
            "sender-checks",
            "on",
            ON_OFF,
            "Whether unsigned mail goes to Junk if its sender's domain does not exist, or forbids the client by SPF.");

    public static final Setting<Boolean> DMARC_REPORTS =
            add("dmarc-reports", "on", ON_OFF, "Whether domains that ask for DMARC reports get them.");
    public static final Setting<Integer> REPORT_DAYS = add(
            "report-days",
            "off",
            number("off, on (90), or days from 1 to 400", "off|[1-9]\\d?|[1-3]\\d\\d|400")
                    .also("on", "90"),
            "How long the figures of received DMARC and TLS reports are kept. With off, none are read or kept.");

    public static final Setting<List<String>> TRUSTED_GATEWAYS = add(
            "trusted-gateways",
            "",
            list("a list of addresses or networks, such as 192.0.2.0/24", SettingType::network)
                    .also("off|none", ""),
            "Spam filters and backup MX hosts in front of the cluster: no check refuses their mail.");
    public static final Setting<List<String>> RELAY_NETWORKS = add(
            "relay-networks",
            "",
            list("a list of addresses or networks, such as 10.1.0.0/24,!10.1.0.9", SettingType::relayNetwork)
                    .also("off|none", ""),
            "Printers and programs that may send anywhere without a login (mynetworks). Never a gateway or balancer.");

    /// The highest value of [#MESSAGE_SIZE_MAX].
    public static final int MESSAGE_BYTES_CEILING = 200 << 20;

    public static final Setting<Long> MESSAGE_SIZE_MAX = add(
            "message-size-max",
            "64MB",
            SettingType.size("a size from 1kB to 200MB, such as 25MB", 1 << 10, MESSAGE_BYTES_CEILING),
            "The largest message that SMTP, IMAP and JMAP accept (message_size_limit).",
            "to new connections");

    public static final Setting<List<String>> TRUSTED_SEALERS = add(
            "trusted-sealers",
            "",
            list("a list of domains, in ASCII, such as lists.example.net", SettingType::domain)
                    .also("off|none", ""),
            "Whose ARC seals are believed.");
    public static final Setting<List<String>> BLOCK_LISTS = add(
            "block-lists",
            "",
            list("a list of DNS zones, in ASCII, such as dnsbl.example.net", SettingType::domain)
                    .also("off|none", ""),
            "DNS block lists (DNSBL, RBL): mail from a listed client is refused.");
    public static final Setting<Integer> GREYLISTING = add(
            "greylisting",
            "off",
            number("off, on (a minute), or seconds from 1 to 999", "off|[1-9]\\d{0,2}")
                    .also("on", "60"),
            "How long mail from an unknown sender is deferred.");
    public static final Setting<Integer> INCOMING_RATE_MAX = add(
            "incoming-rate-max",
            "off",
            number("off, or messages a minute from one address, 1 to 999999", "off|[1-9]\\d{0,5}"),
            "The rate limit of a client whose mail is checked, at each front end.");
    public static final Setting<Boolean> POP3 =
            add("pop3", "off", ON_OFF, "Whether a new virtual server has POP3.", "to new virtual servers");
    public static final Setting<List<String>> BLOCKED_ATTACHMENTS = add(
            "blocked-attachments",
            "programs",
            list(
                            "off, or a list of extensions, media types or programs, as in programs,iso,video/*",
                            type -> Optional.of(type.replaceFirst("^\\*?\\.", ""))
                                    .filter(bare ->
                                            bare.matches("[\\w-]{1,40}/(\\*|[\\w.+-]{1,100})|\\w[\\w.+-]{0,19}")))
                    .also("off|none", "off")
                    .as(types -> types.equals("off") ? List.of() : List.of(types.split(","))),
            "The types of files that all virtual servers block, by name and by content, also in archives.");

    public static final Setting<String> SCAN_BIAS = add(
            "scan-bias",
            "most",
            word("all, most, balanced, best, or fastest", "all|most|balanced|best|fastest"),
            "How many engines of one purpose scan a message.");
    public static final Setting<Integer> SCAN_AGREE_TO_REFUSE = add(
            "scan-agree-to-refuse",
            "1",
            number("a number of engines, 1 to 9", "[1-9]"),
            "How many must agree before a message is refused or stripped; with fewer it is quarantined.");
    public static final Setting<Integer> SCAN_AGREE_TO_QUARANTINE = add(
            "scan-agree-to-quarantine",
            "1",
            number("a number of engines, 1 to 9", "[1-9]"),
            "How many must agree before a message is quarantined; with fewer it only gets a header.");
    public static final Setting<Integer> SCAN_TIME_LIMIT = add(
            "scan-time-limit",
            "60",
            number("seconds, 1 to 240", "[1-9]\\d?|1\\d\\d|2[0-3]\\d|240"),
            "How long all engines together may take for a message.");
    public static final Setting<Integer> SCAN_TIMEOUTS_MAX = add(
            "scan-timeouts-max",
            "3",
            number("1 to 99", "[1-9]\\d?"),
            "After how many time-outs a message is quarantined instead of deferred.");
    public static final Setting<Integer> SCAN_SIGNATURE_AGE_MAX = add(
            "scan-signature-age-max",
            "24",
            number("off, or hours from 1 to 9999", "off|[1-9]\\d{0,3}"),
            "From which age on status, events and validate warn of an engine's signatures.");
    public static final Setting<String> SCAN_SUBJECT_TAG = add(
            "scan-subject-tag",
            "",
            SettingType.text("up to 40 ASCII characters", "[ -~]{1,40}"),
            "What marks a subject. If empty, [SPAM], [VIRUS], [SUSPICIOUS] or [UNSCANNED].");

    static {
        addScanOn("virus", "refuse", "with a virus.");
        addScanOn("spam", "refuse", "that is spam.");
        addScanOn("suspect", "junk", "that is probably spam.");
        addScanOn("file", "refuse", "with a blocked or disguised file.");
        addScanOn("word", "refuse", "with a blocked word.");
        addScanOn("sender", "refuse", "from a blocked sender.");
        addScanOn("size", "refuse", "over a filter's size limit.");
        addScanOn("no-engine", "defer", "while no engine of a purpose is in service.");
        addScanOn("timeout", "defer", "when the engines time out.");
        addScanOn("nonsense", "defer", "when an engine's answer makes no sense.");
        addScanOn("too-large", "refuse", "that is too large for the engines.");
        addScanOn("too-deep", "refuse", "with archives or MIME parts nested too deeply.");
        addScanOn("encrypted", "refuse", "with an encrypted file.");
        addScanOn("incomplete", "refuse", "that an engine scanned only in part.");
        addScanOn("soft-reject", "defer", "that an engine wants tried again later.");
    }

    public static final Setting<Integer> SCAN_STORE_DAYS = add(
            "scan-store-days",
            "2",
            number("days from 0 (off) to 999", "0|[1-9]\\d{0,2}").also("off", "0"),
            "How far back stored mail is scanned again when a virus engine has new signatures.");
    public static final Setting<Integer> SCAN_LESSON_DAYS = add(
            "scan-lesson-days",
            "365",
            number("days from 0 (off) to 9999", "0|[1-9]\\d{0,3}").also("off", "0"),
            "How long mail that users move into or out of Junk is kept to teach Rspamd.");
    public static final Setting<Integer> QUARANTINE_DAYS = add(
            "quarantine-days",
            "30",
            number("days from 1 to 9999", "[1-9]\\d{0,3}"),
            "How long quarantined messages and incidents are kept.");
    public static final Setting<String> QUARANTINE_SIZE_MAX = add(
            "quarantine-size-max",
            "5GB",
            SettingType.text("a size such as 500MB or 20GB", "(?i)[1-9]\\d{0,5} ?[KMGT]i?B?"),
            "The size of a virtual server's quarantine from which on mail that belongs there is deferred.");
    public static final Setting<Optional<Integer>> QUARANTINE_DIGEST = add(
            "quarantine-digest",
            "off",
            word("off, on (6), or an hour from 0 to 23, UTC", "off|[01]?\\d|2[0-3]")
                    .also("on", "6")
                    .as(hour -> hour.equals("off") ? Optional.empty() : Optional.of(Integer.valueOf(hour))),
            "When users get a daily list of their quarantined mail; a reply releases spam.");
    public static final Setting<Optional<Integer>> SECURITY_NOTICES = add(
            "security-notices",
            "300",
            word("off, or seconds from 1 to 9999", "off|[1-9]\\d{0,3}")
                    .also("on", "300")
                    .as(seconds -> seconds.equals("off") ? Optional.empty() : Optional.of(Integer.valueOf(seconds))),
            "For how many seconds new ways into or out of an account are collected before its user gets a mail.");
    public static final Setting<String> NOTIFY_ADMINISTRATOR = add(
            "notify-administrator",
            "",
            word("a mail address, or off", "[^\\s<>@,;:\"]{1,64}@[^\\s<>@,;:\"]{1,253}")
                    .also("off|none", ""),
            "Who gets mail about what scanning finds.");
    public static final Setting<Boolean> NOTIFY_SENDERS = add(
            "notify-senders",
            "off",
            ON_OFF,
            "Whether users are told when scanning withholds or changes their mail for a clear find.");
    public static final Setting<Boolean> NOTIFY_RECIPIENTS = add(
            "notify-recipients",
            "off",
            ON_OFF,
            "Whether users are told when mail for them is quarantined for a clear find other than spam.");
    public static final Setting<List<String>> NOTIFY_LANGUAGE = add(
            "notify-language",
            "en",
            list(
                    "a language, and others by domain or user, as in en,example.de:de",
                    word("", "([^:]+:)?[a-z]{2,3}(-[a-z0-9]{2,8})?").reader()),
            "The language of notices, bounces and invitations, for readers who have none of their own.");
    public static final Setting<Integer> UNDELETE_DAYS = add(
            "undelete-days",
            "14",
            number("days from 0 (off) to 999", "0|[1-9]\\d{0,2}").also("off", "0"),
            "How long mail that users delete can be undeleted.");
    public static final Setting<Integer> ERASURE_DAYS = add(
            "erasure-days",
            "30",
            number("days from 2 to 999", "[2-9]|[1-9]\\d{1,2}"),
            "How long it may take until what is finally deleted has left every file of every node.");
    public static final Setting<Optional<Long>> DEFAULT_QUOTA = add(
            "default-quota",
            "none",
            SettingType.of("a size from 1MB, such as 2GB, or none", MailSettings::quota)
                    .as(text -> Optional.of(text)
                            .filter(size -> !size.isEmpty())
                            .map(size -> ByteSize.parse(size).bytes())),
            "The quota of new users who are given none, unless their domain or tenant has its own.",
            "to users who are added from now on");
    public static final Setting<List<Integer>> QUOTA_WARNINGS = add(
            "quota-warnings",
            "",
            list(
                            "off, on (80,95), or percentages from 10 to 99",
                            item -> Optional.of(item.replaceFirst("%$", ""))
                                    .filter(number -> number.matches("[1-9]\\d")))
                    .also("off|none", "")
                    .also("on", "80,95")
                    .as(text -> text.isEmpty()
                            ? List.of()
                            : Stream.of(text.split(",")).map(Integer::valueOf).toList()),
            "At which percentages of their quota users are warned by mail.");
    public static final Setting<Integer> UNDELETE_GIGABYTES = add(
            "undelete-gigabytes",
            "5",
            number("a number from 1 to 9999", "[1-9]\\d{0,3}"),
            "How much deleted mail is kept for each user, outside the quota.");
    public static final Setting<Integer> AUDIT_DAYS = add(
            "audit-days",
            "400",
            number("days from 30 to 3999", "[3-9]\\d|[1-9]\\d\\d|[1-3]\\d{3}"), // Nobody wipes fresh tracks.
            "How long the entries of the audit log are kept.");
    public static final Setting<Long> AUDIT_SIZE_MAX = add(
            "audit-size-max",
            "1GB",
            SettingType.size("a size from 64MB to 4GB", 64L << 20, 4L << 30),
            "The room of each class of audit entries on each node. An alert is raised when three quarters are used.");
    public static final Setting<String> CLIENT_HOST = add(
            "client-host",
            "",
            SettingType.of("a host name in ASCII", name -> SettingType.domain(name.toLowerCase(Locale.ROOT))),
            "The server that mail programs are told to use; if not set, the name that front ends greet with.");
    public static final Setting<List<String>> WEB_URL = add(
            "web-url",
            "",
            list(
                    "URLs like https://mail.example.org",
                    url -> Optional.of(url.replaceFirst("(:443)?/?$", ""))
                            .filter(origin -> origin.matches(
                                    "https://([a-z0-9-]{1,63}\\.){0,10}[a-z][a-z0-9-]{0,62}(:[1-9]\\d{0,4})?"))),
            "Where people sign in, for passkeys and password links. A URL in a tenant's domain is that tenant's.");
    public static final Setting<Integer> COPY_MEGABYTES_PER_SECOND = add(
            "copy-megabytes-per-second",
            "100",
            number("a number from 0 (no limit) to 99999", "0|[1-9]\\d{0,4}"),
            "The rate at which a node receives copies of replicas.");
    public static final Setting<Integer> CATCH_UP_LOG_MEGABYTES = add(
            "catch-up-log-megabytes",
            "1024",
            number("a number from 0 to 999999", "0|[1-9]\\d{0,5}"),
            "How much log each replica keeps for one that is absent.");
    public static final Setting<Boolean> HIDE_CLIENT_ADDRESS =
            add("hide-client-address", "on", ON_OFF, "Whether Received omits the IP address and HELO name of users.");

    /// Nodes of release 0.4.0 keep it, and act as with `old-clients`.
    public static final Setting<String> TLS_PROFILE = add(
            "tls-profile",
            "standard",
            word("strict, standard, old-devices or old-clients", "strict|standard|old-devices|old-clients"),
            "Where TLS also allows older ciphers: nowhere (strict), on port 25 and for outgoing mail (standard), also"
                    + " for submission (old-devices), or on all ports (old-clients).",
            "to new connections");

    public static final Setting<String> GRANT_SCOPE = add(
            "grant-scope",
            "cluster",
            word("cluster or virtual-server", "cluster|virtual-server"),
            "Whose users a folder's grant to anyone, or to a list, reaches.");

    public static final Setting<String> DIRECTORY_SEARCH = add(
            "directory-search",
            "domain",
            word("off, domain or cluster", "off|domain|cluster"),
            "Whose names and addresses webmail and JMAP clients complete: nobody's, those in the user's own domain,"
                    + " or all.");

    public static final Setting<String> FILE_INVITATIONS = add(
            "file-invitations",
            "all",
            word("all, known or none", "all|known|none"),
            "Whose invitations go into calendars unasked: everybody's, those of colleagues and the user's contacts, or"
                    + " nobody's. Users can choose less.");

    private static final List<String> SETUP_STEPS = List.of(
            "domain",
            "dns",
            "users",
            "copies",
            "front-ends",
            "certificate",
            "web-url",
            "backup",
            "spam",
            "viruses",
            "alerts");
    public static final Setting<List<String>> SETUP_SKIP = add(
            "setup-skip",
            "",
            list(
                    "some of " + String.join(", ", SETUP_STEPS),
                    step -> Optional.of(step).filter(SETUP_STEPS::contains)),
            "What the console's overview does not list as left to set up.");

    private MailSettings() {}

    private static <T> Setting<T> add(String name, String standard, SettingType<T> type, String meaning) {
        return add(name, standard, type, meaning, Setting.AT_ONCE);
    }

    private static <T> Setting<T> add(
            String name, String standard, SettingType<T> type, String meaning, String applies) {
        Setting<T> setting = new Setting<>(Setting.Scope.CLUSTER, name, standard, type, meaning, applies);
        ALL.put(name, setting);
        return setting;
    }

    private static void addScanOn(String kind, String standard, String which) {
        SCAN_ON.put(kind, add("scan-on-" + kind, standard, ScanRule.ACTION, "What is done with mail " + which));
    }

    /// The action for a kind of finding or scan failure, such as `virus` or `timeout`.
    public static Setting<String> scanOn(String kind) {
        return SCAN_ON.get(kind);
    }

    static Stream<Setting<?>> all() {
        return ALL.values().stream();
    }

    public static Optional<Setting<?>> of(String name) {
        return Optional.ofNullable(ALL.get(name));
    }

    /// A number that lacks its unit would leave new users without room.
    private static Optional<String> quota(String typed) {
        return Optional.of(ByteSize.parse(typed))
                .filter(size -> size.bytes() == 0 || size.bytes() >= 1 << 20)
                .map(size -> size.toString().replace(" ", ""));
    }
}
