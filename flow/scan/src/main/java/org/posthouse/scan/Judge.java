package org.posthouse.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports and a policy in, a verdict out. Pure.
final class Judge {
    private static final int CAUSES_TOLD_MAX = 4;

    private record Cause(ScanAction action, String words) {}

    private Judge() {}

    static Verdict verdict(List<Opinion> opinions, int timeouts, Policy policy) {
        return verdict(opinions, List.of(), timeouts, policy);
    }

    /// Engines vote and stand in for each other only on what they have both been given.
    static Verdict verdict(List<Opinion> opinions, List<Opinion> ofFiles, int timeouts, Policy policy) {
        List<Cause> causes = new ArrayList<>();
        Set<WorstCase> worstCases = EnumSet.noneOf(WorstCase.class);
        addCauses(opinions, timeouts, policy, causes, worstCases);
        addCauses(ofFiles, timeouts, policy, causes, worstCases);
        causes.sort(Comparator.comparing(Cause::action).reversed());
        return new Verdict(
                causes.isEmpty() ? ScanAction.ACCEPT : causes.getFirst().action(),
                reason(causes.stream().distinct().toList(), opinions),
                List.copyOf(worstCases),
                List.copyOf(opinions),
                List.copyOf(ofFiles),
                timeouts);
    }

    private static void addCauses(
            List<Opinion> opinions, int timeouts, Policy policy, List<Cause> causes, Set<WorstCase> worstCases) {
        boolean virusHeld = false;
        for (Opinion opinion : opinions) {
            for (Finding finding : opinion.report().findings()) {
                Cause cause = weigh(finding, opinion, opinions, policy);
                causes.add(cause);
                virusHeld |= finding.kind() == Finding.Kind.VIRUS && cause.action() == ScanAction.QUARANTINE;
            }
        }
        for (Opinion opinion : opinions) {
            for (ScanReport.Gap gap : opinion.report().gaps()) {
                if (gap.worstCase().failure()
                        && standIns(opinion, opinions, policy).anyMatch(ScanReport::answered)) {
                    continue;
                }
                worstCases.add(gap.worstCase());
                ScanAction action = policy.action(gap.worstCase());
                if (gap.worstCase() == WorstCase.TOO_LARGE
                        && action == ScanAction.REFUSE
                        && anotherMayYetScan(opinion, opinions, policy)) {
                    action = ScanAction.DEFER;
                }
                boolean hopeless = gap.worstCase() == WorstCase.TIMEOUT && timeouts >= policy.timeoutsMax();
                causes.add(new Cause(
                        action == ScanAction.DEFER && (virusHeld || hopeless || gap.persistent())
                                ? ScanAction.QUARANTINE
                                : action,
                        opinion.engine() + " " + gap.worstCase().words + (hopeless ? " " + timeouts + " times" : "")
                                + " (" + gap.detail() + ")"));
            }
        }
    }

    /// Whether a find is to be withheld by the policy's own action, and enough engines agree on it.
    static boolean condemns(List<Opinion> opinions, Policy policy) {
        return opinions.stream()
                .anyMatch(opinion -> opinion.report().findings().stream().anyMatch(finding -> {
                    ScanAction action = policy.action(finding.kind());
                    return (action == ScanAction.REFUSE || action == ScanAction.QUARANTINE)
                            && weigh(finding, opinion, opinions, policy).action() == action;
                }));
    }

    private static Stream<ScanReport> standIns(Opinion failed, List<Opinion> opinions, Policy policy) {
        return policy.bias() == Bias.ALL || failed.purpose() == Purpose.FILTER
                ? Stream.empty()
                : opinions.stream()
                        .filter(other -> other.purpose() == failed.purpose())
                        .map(Opinion::report);
    }

    private static boolean anotherMayYetScan(Opinion failed, List<Opinion> opinions, Policy policy) {
        return standIns(failed, opinions, policy).anyMatch(report -> report.has(WorstCase.NO_ENGINE));
    }

    private static Cause weigh(Finding finding, Opinion finder, List<Opinion> opinions, Policy policy) {
        ScanAction action = policy.action(finding.kind());
        String words = finder.engine() + " found " + words(finding.kind()) + ": " + finding.name();
        if (finder.purpose() == Purpose.FILTER) {
            return new Cause(action, words);
        }
        List<ScanReport> voters = opinions.stream()
                .filter(other ->
                        other.purpose() == finder.purpose() || other.report().has(finding.kind()))
                .map(Opinion::report)
                .toList();
        long agreeing =
                voters.stream().filter(report -> report.has(finding.kind())).count();
        if (agreeing >= Math.min(policy.agreeToRefuse(), voters.size()) && destroys(action)) {
            return new Cause(action, words);
        }
        // Only an engine that scanned everything and found nothing speaks for the message.
        long doubting = voters.stream().filter(report -> !report.clean()).count();
        String count = " (" + agreeing + " of " + voters.size() + " engines)";
        if (doubting < Math.min(policy.agreeToQuarantine(), voters.size())) {
            return new Cause(action == ScanAction.ACCEPT ? action : ScanAction.HEADER, words + count);
        }
        return destroys(action) ? new Cause(ScanAction.QUARANTINE, words + count) : new Cause(action, words);
    }

    private static boolean destroys(ScanAction action) {
        return action == ScanAction.REFUSE || action == ScanAction.REMOVE;
    }

    private static String words(Finding.Kind kind) {
        return switch (kind) {
            case VIRUS -> "a virus";
            case SPAM -> "spam";
            case SUSPECT -> "probable spam";
            case FILE -> "a blocked file";
            case WORD -> "a blocked word";
            case SENDER -> "a blocked sender";
            case SIZE -> "a size over the limit";
        };
    }

    private static String reason(List<Cause> causes, List<Opinion> opinions) {
        if (!causes.isEmpty()) {
            return causes.stream().limit(CAUSES_TOLD_MAX).map(Cause::words).collect(Collectors.joining("; "));
        }
        return opinions.isEmpty()
                ? "no engine is set up"
                : opinions.stream()
                        .filter(opinion -> opinion.report().answered())
                        .map(Opinion::engine)
                        .collect(Collectors.joining(", ", "", " found nothing"));
    }
}
