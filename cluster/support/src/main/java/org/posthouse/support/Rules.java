package org.posthouse.support;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All rules, in the order in which a report has them.
public final class Rules {
    /// The whole policy.
    public static final List<Rule> ALL = Stream.of(
                    PolicyRules.ALL,
                    PlacementRules.ALL,
                    SiteRules.ALL,
                    StorageRules.ALL,
                    NetworkRules.ALL,
                    MachineRules.ALL,
                    MailRules.ALL)
            .flatMap(List::stream)
            .toList();

    private Rules() {}

    /// The rule of that id.
    public static Optional<Rule> find(String id) {
        return ALL.stream().filter(rule -> rule.id().equals(id)).findFirst();
    }

    /// What one says to somebody who asks for it.
    public static String explain(Rule rule) {
        return rule.id() + ": " + rule.title() + ".\n\n"
                + "Why:     " + rule.reason() + "\n"
                + "Broken:  " + rule.severity().text() + "; the cluster is "
                + (rule.level() == SupportLevel.SUPPORTED
                        ? "still supported"
                        : rule.level().text() + " at best")
                + ": " + rule.level().meaning() + "\n"
                + "Then:    " + rule.remedy() + "\n"
                + "Source:  " + rule.source() + "\n";
    }
}
