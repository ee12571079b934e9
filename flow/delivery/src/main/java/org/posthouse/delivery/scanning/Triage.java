package org.posthouse.delivery.scanning;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.posthouse.cluster.flow.ScanRule;
import org.posthouse.delivery.Incident;
import org.posthouse.delivery.senders.MessageSender;
import org.posthouse.delivery.senders.SenderCheck;
import org.posthouse.scan.Body;
import org.posthouse.scan.Finding;
import org.posthouse.scan.Origin;
import org.posthouse.scan.Policy;
import org.posthouse.scan.ScanAction;
import org.posthouse.scan.Verdict;
import org.posthouse.scan.WatchedEngine;
import org.posthouse.scan.WorstCase;

/// Decides what each recipient gets of a message that is not clean. It changes nothing.
public final class Triage {
    private static final int PARTS_MAX = 100;
    private static final Set<WorstCase> PASSING =
            Set.of(WorstCase.NO_ENGINE, WorstCase.TIMEOUT, WorstCase.NONSENSE, WorstCase.SOFT_REJECT);

    private final ServerScanner scanner;
    private final MessageEditor editor;
    private final Origin origin;
    private final boolean accepted;
    private final long began;
    private final Map<Integer, Verdict> ofParts = new HashMap<>();

    /// Recipients who are treated alike.
    private record Case(List<ScanRule> rules, Optional<MessageSender.Match> listed) {}

    /// @param accepted whether its sender has had a 250 already, so that a refusal would be a bounce
    public Triage(ServerScanner scanner, MessageEditor editor, Origin origin, boolean accepted) {
        this.scanner = scanner;
        this.editor = editor;
        this.origin = origin;
        this.accepted = accepted;
        this.began = scanner.scanner().background().nanos();
    }

    /// One treatment for each recipient. Either all are refused or none.
    public List<Treatment> decide(Verdict verdict, List<String> recipients, SenderCheck senders) throws IOException {
        ScanPolicies policies = scanner.policies();
        Map<Incident.Source, List<List<ScanRule>>> rules = new EnumMap<>(Incident.Source.class);
        Map<Case, Treatment> decided = new HashMap<>();
        List<Treatment> all = new ArrayList<>();
        for (String recipient : recipients) {
            Incident.Source direction = policies.direction(origin.user(), recipient);
            List<ScanRule> own = rules.computeIfAbsent(direction, _ -> policies.rules(direction, recipients))
                    .get(all.size());
            Case same = new Case(own, direction == Incident.Source.OUTGOING ? Optional.empty() : senders.of(recipient));
            if (!decided.containsKey(same)) {
                decided.put(same, treatment(verdict, policies.under(own), same.listed()));
            }
            Treatment treatment = decided.get(same);
            boolean lacksJunk = treatment.action() == ScanAction.JUNK && direction == Incident.Source.OUTGOING;
            all.add(lacksJunk ? treatment.with(ScanAction.HEADER, treatment.removed()) : treatment);
        }
        if (accepted || all.stream().anyMatch(each -> each.action() != ScanAction.REFUSE)) {
            String why = accepted ? "it was accepted already" : "it is not refused for all recipients";
            all.replaceAll(
                    each -> each.action() == ScanAction.REFUSE ? each.instead(ScanAction.QUARANTINE, why) : each);
        }
        return all;
    }

    /// A block is one more find. Allowing excuses spam, and only if all was scanned and nothing else was found.
    private static Treatment judged(Verdict verdict, Policy policy, Optional<MessageSender.Match> listed) {
        if (listed.filter(MessageSender.Match::blocks).isPresent()) {
            var block = new Finding(Finding.Kind.SENDER, listed.get().pattern());
            return Treatment.of(verdict.with("the sender list", block, policy), policy);
        }
        Treatment treatment = Treatment.of(verdict.under(policy), policy);
        return listed.isPresent() && Treatment.isSpam(treatment.kind())
                ? treatment.excused(listed.get().pattern() + " is an allowed sender")
                : treatment;
    }

    private Treatment treatment(Verdict verdict, Policy policy, Optional<MessageSender.Match> listed)
            throws IOException {
        Treatment treatment = judged(verdict, policy, listed);
        if (accepted && treatment.action() == ScanAction.DEFER && Collections.disjoint(verdict.worstCases(), PASSING)) {
            return treatment.instead(ScanAction.QUARANTINE, "it was accepted already");
        }
        return treatment.action() == ScanAction.REMOVE ? removal(treatment, policy, listed) : treatment;
    }

    /// Engines do not say where they found something. So each part is scanned alone, and then what is left.
    private Treatment removal(Treatment wanted, Policy policy, Optional<MessageSender.Match> listed)
            throws IOException {
        SortedMap<Integer, Body> leaves = editor.leaves();
        List<Integer> bad = new ArrayList<>();
        for (int index : leaves.keySet()) {
            if (leaves.size() > PARTS_MAX
                    || scanner.scanner().background().nanos() - began
                            > policy.timeLimit().toNanos()) {
                return wanted.instead(ScanAction.QUARANTINE, "scanning each part takes too long");
            }
            Verdict verdict = ofPart(index, leaves.get(index), policy);
            if (!Collections.disjoint(verdict.worstCases(), PASSING)) {
                return wanted.instead(ScanAction.QUARANTINE, verdict.reason());
            }
            if (verdict.action().compareTo(ScanAction.REMOVE) >= 0) {
                bad.add(index);
            }
        }
        ScanAction rest = bad.isEmpty()
                ? ScanAction.REMOVE
                : judged(scanner.scan(editor.without(bad), origin, policy), policy, listed)
                        .action();
        return rest.compareTo(ScanAction.REMOVE) < 0
                ? wanted.with(rest, List.copyOf(bad))
                : wanted.instead(ScanAction.QUARANTINE, "removing attachments does not help");
    }

    private Verdict ofPart(int index, Body part, Policy policy) throws IOException {
        if (!ofParts.containsKey(index)) {
            List<WatchedEngine> engines = ServerScanner.forFiles(scanner.engines());
            ofParts.put(index, scanner.scan(MessageEditor.asMessage(part), Origin.UNKNOWN, engines, policy));
        }
        return ofParts.get(index).under(policy);
    }
}
