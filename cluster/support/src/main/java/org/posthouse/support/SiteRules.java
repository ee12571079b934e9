package org.posthouse.support;

import java.util.List;
import java.util.stream.Collectors;
import org.posthouse.cluster.coordinator.SiteSurvival;

/// What is lost with a site.
final class SiteRules {
    static final List<Rule> ALL = List.of(new Rule(
            "site-loss",
            "Mail goes on by itself after the loss of any one site",
            Severity.WARNING,
            SupportLevel.SUPPORTED,
            "A fire, a power cut or a broken line takes all machines of a site at once.",
            "Have nodes with room and a front end in two sites, and a witness or more nodes in a third.",
            "docs/sites.md",
            SiteRules::losses));

    private SiteRules() {}

    private static void losses(Rule.Case of, Rule.Answer answer) {
        for (SiteSurvival site : of.facts().sites()) {
            if (site.survived()) {
                answer.kept();
            }
            site.problems()
                    .forEach(problem ->
                            answer.broken("site " + site.name(), problem.reason() + ". " + problem.remedy()));
        }
    }

    /// A line for [Losses#text].
    static String sentence(SiteSurvival site) {
        return "The loss of site " + site.name() + " is "
                + (site.survived()
                        ? "survived."
                        : site.problems().stream()
                                .map(SiteSurvival.Problem::reason)
                                .collect(Collectors.joining("; ", "not survived: ", ".")));
    }
}
