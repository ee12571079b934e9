package org.posthouse.cluster;

import java.util.List;
import java.util.stream.Stream;

/// Describes the settings that have fields of their own in the image. A new cluster-wide one is a [MailProperty].
public final class SettingCatalog {
    private static final String HOURS = "never, immediate, or hours of the day (UTC) such as 22-4";
    private static final String NODES = "any, or nodes with commas between";
    private static final String SECONDS = "seconds, up to 30 days";

    /// What [Command.SetClusterProperty] sets.
    public static final List<Setting> CLUSTER = Stream.concat(
                    Stream.of(
                            new Setting(
                                    "validate-every",
                                    "24",
                                    "hours, or never",
                                    "How often the cluster validates itself."),
                            new Setting("vendor", "", "text", "Whom to ask about a third-party cluster service."),
                            new Setting(
                                    "free-space-min",
                                    "5",
                                    "percent, 0 to 50",
                                    "With less free disk a node gives its virtual servers away."),
                            new Setting(
                                    "outgoing",
                                    "direct",
                                    "direct, kept, or HOST:PORT",
                                    "Where mail for other domains goes: to their MX, nowhere, or a relayhost."),
                            new Setting(
                                    "outgoing-tls",
                                    "required",
                                    "verified (shown as required) or offered",
                                    "Whether the relay must encrypt and prove its name."),
                            new Setting(
                                    "outgoing-networks",
                                    "",
                                    "a list of networks, such as 10.1.0.0/16",
                                    "Private networks to which mail may be sent.")),
                    Stream.of(MailProperty.values()).map(MailProperty::setting))
            .toList();

    /// What [Command.SetGroupProperty] sets.
    public static final List<Setting> VIRTUAL_SERVER = List.of(
            new Setting("preferred-owners", "any", NODES, "The nodes on which it should run, best first."),
            new Setting("possible-owners", "any", NODES, "The only nodes on which it may run."),
            new Setting(
                    "room", "one-per-node", "one-per-node, or stack N", "How many virtual servers its node may own."),
            new Setting("failback", "never", HOURS, "When it returns to its preferred owner."),
            new Setting(
                    "failover-threshold",
                    "default",
                    "0 to 1000, or default (nodes - 1)",
                    "How often failing resources may move it within failover-period."),
            new Setting("failover-period", "6", "hours, 1 to 744", "The time in which failovers are counted."),
            new Setting(
                    "replace-lost-after",
                    "default",
                    "minutes, never, or default (15)",
                    "How long a node is down before its replica is rebuilt elsewhere."));

    /// The [ResourcePolicy] of every resource.
    public static final List<Setting> RESOURCE = List.of(
            policy("restarts", "0 to 1000", "How often it is restarted in place within restart-period."),
            policy("restart-period", SECONDS, "The time in which restarts are counted."),
            policy(
                    "affects-group",
                    "true or false",
                    "Whether its virtual server fails over when restarts do not help."),
            policy("retry-after", SECONDS, "When it is tried again after it has failed for good."),
            policy("looks-alive-interval", SECONDS, "The time between cheap health checks."),
            policy("is-alive-interval", SECONDS, "The time between thorough health checks."),
            policy("pending-timeout", SECONDS, "How long it may start or stop without progress."),
            policy("deadlock-timeout", SECONDS, "How long a step may hang before the node ends its process."));

    /// Of a domain.
    public static final Setting POSTMASTER = new Setting(
            DirectoryImage.Domain.POSTMASTER,
            "",
            "an address",
            "Who gets mail for postmaster@ and abuse@; if empty, the first user.");

    /// Of a front end.
    public static final Setting WEIGHT = new Setting(
            FrontEnds.WEIGHT,
            "1",
            "0 to " + FrontEnds.WEIGHT_MAX,
            "Its share of the public addresses.",
            "when addresses are next assigned");

    /// Of all public addresses.
    public static final Setting ADDRESS_REBALANCE = new Setting(
            "address-rebalance", "never", HOURS, "When public addresses are spread evenly over the front ends.");

    /// Of all users without a limit of their own.
    public static final Setting HOURLY_LIMIT = new Setting(
            "hourly-limit",
            Integer.toString(DirectoryImage.HOURLY_LIMIT_DEFAULT),
            "a number, 0 for none",
            "To how many outside recipients a user may send in an hour; more mail is held.");

    private SettingCatalog() {}

    private static Setting policy(String name, String type, String meaning) {
        return new Setting(name, ResourcePolicy.DEFAULT.settings().get(name), type, meaning);
    }

    /// A property that a type of resource declares.
    public static Setting of(String resourceType, ResourceTypeFacts.Property property) {
        String format = property.format();
        String type = format.matches("[a-z-]+(\\|[a-z-]+)+")
                ? format.replace("|", " or ")
                : (property.standard().matches("\\d+") ? "a number" : "text") + " that matches " + format;
        boolean fixed = resourceType.equals(ResourceTypeFacts.STORAGE_GROUP.name())
                && property.name().equals(SharedStorage.FOLDER);
        String later = fixed ? "only when the virtual server is created" : "when the resource is next brought online";
        return new Setting(
                property.name(),
                property.standard(),
                type,
                property.what(),
                property.atOnce() ? Setting.AT_ONCE : later);
    }
}
