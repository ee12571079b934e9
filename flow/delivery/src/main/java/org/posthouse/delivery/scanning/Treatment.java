package org.posthouse.delivery.scanning;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.posthouse.delivery.Incident;
import org.posthouse.scan.Finding;
import org.posthouse.scan.Policy;
import org.posthouse.scan.ScanAction;
import org.posthouse.scan.Verdict;

/// What some recipients of a message get.
///
/// @param action for what is left when parts are removed, so never [ScanAction#REMOVE]
/// @param removed parts, by their index in [org.posthouse.mail.MimePart#all]
/// @param kind of the gravest find
/// @param label for senders and recipients: short, ASCII, and silent about engines and local lists
/// @param reason for operators
/// @param condemned as in [Verdict#condemned]
public record Treatment(
        ScanAction action, List<Integer> removed, String kind, String label, String reason, boolean condemned) {
    static final String UNSCANNED = "unscanned";

    static Treatment of(Verdict verdict, Policy policy) {
        Optional<Finding> gravest = verdict.findings().stream()
                .filter(find -> !isSpam(ScanPolicies.word(find.kind())))
                .findFirst()
                .or(() -> verdict.worstCases().isEmpty()
                        ? verdict.findings().stream().findFirst()
                        : Optional.empty());
        String label = Stream.concat(
                        verdict.findings().stream().map(Treatment::label),
                        verdict.worstCases().stream().map(gap -> UNSCANNED + " (" + ScanPolicies.word(gap) + ")"))
                .distinct()
                .limit(3)
                .collect(Collectors.joining(", "));
        return new Treatment(
                verdict.action(),
                List.of(),
                gravest.map(find -> ScanPolicies.word(find.kind())).orElse(UNSCANNED),
                label,
                verdict.reason(),
                verdict.condemned(policy));
    }

    private static String label(Finding find) {
        String name = find.name().replaceAll("[^ -~]|=\\?", "_");
        boolean named = find.kind() == Finding.Kind.VIRUS || find.kind() == Finding.Kind.FILE;
        return ScanPolicies.word(find.kind())
                + (named ? " (" + name.substring(0, Math.min(name.length(), 100)) + ")" : "");
    }

    public static boolean isSpam(String kind) {
        return kind.equals("spam") || kind.equals("suspect");
    }

    Treatment instead(ScanAction other, String why) {
        return new Treatment(other, List.of(), kind, label, reason + "; " + why, condemned);
    }

    /// Returns the treatment of a message in which nothing was found.
    Treatment excused(String why) {
        return new Treatment(ScanAction.ACCEPT, List.of(), kind, "", reason + "; " + why, false);
    }

    Treatment with(ScanAction other, List<Integer> parts) {
        return new Treatment(other, parts, kind, label, reason, condemned);
    }

    /// Empty where there is no incident.
    public Optional<Incident.Outcome> outcome() {
        return switch (removed.isEmpty() ? action : ScanAction.REMOVE) {
            case ACCEPT, DEFER -> Optional.empty();
            case HEADER, SUBJECT -> Optional.of(Incident.Outcome.MARKED);
            case JUNK -> Optional.of(Incident.Outcome.JUNK);
            case REMOVE -> Optional.of(Incident.Outcome.STRIPPED);
            case QUARANTINE -> Optional.of(Incident.Outcome.QUARANTINED);
            case REFUSE -> Optional.of(Incident.Outcome.REFUSED);
        };
    }

    /// What an incident says was found.
    public Incident.Find find() {
        return new Incident.Find(kind, reason, action == ScanAction.QUARANTINE && !condemned);
    }

    /// For the trace.
    public String summary() {
        return ScanPolicies.word(removed.isEmpty() ? action : ScanAction.REMOVE) + ": " + reason;
    }
}
