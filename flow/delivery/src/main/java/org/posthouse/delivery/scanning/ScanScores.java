package org.posthouse.delivery.scanning;

import java.util.List;
import java.util.OptionalInt;
import org.posthouse.mailstore.Attributes;
import org.posthouse.scan.WatchedEngine;

/// Carries a scan's result to Sieve's `spamtest` and `virustest` (RFC 5235) as attributes, which no sender can forge.
public final class ScanScores {
    private static final String SPAM = "spam-percent";
    private static final String VIRUS = "virus-score";

    private ScanScores() {}

    /// Clean, for each purpose that has an engine. A score from an earlier scan stands.
    static Attributes scannedBy(List<WatchedEngine> engines, Attributes attributes) {
        Attributes clean = Attributes.NONE;
        for (WatchedEngine engine : engines) {
            clean = switch (engine.settings().purpose()) {
                case SPAM -> clean.with(SPAM, "0");
                case VIRUS -> clean.with(VIRUS, "1");
                case FILTER -> clean;
            };
        }
        return clean.with(attributes);
    }

    public static Attributes of(Treatment treatment) {
        if (treatment.label().isEmpty()) {
            return Attributes.NONE; // nothing was found, or the sender is allowed
        }
        return switch (treatment.kind()) {
            case "spam" -> Attributes.NONE.with(SPAM, "100");
            case "suspect" -> Attributes.NONE.with(SPAM, "60");
            case "virus" -> Attributes.NONE.with(VIRUS, treatment.removed().isEmpty() ? "5" : "2");
            case Treatment.UNSCANNED -> Attributes.NONE.with(SPAM, "").with(VIRUS, "0");
            default -> Attributes.NONE;
        };
    }

    /// Junk that no engine has scored, such as a blocked sender's, counts as spam.
    public static OptionalInt spamPercent(Attributes attributes) {
        OptionalInt percent = number(attributes, SPAM);
        return attributes.has(Attributes.JUNK) && percent.orElse(0) == 0 ? OptionalInt.of(100) : percent;
    }

    public static int virusScore(Attributes attributes) {
        return number(attributes, VIRUS).orElse(0);
    }

    private static OptionalInt number(Attributes attributes, String name) {
        return attributes.get(name).filter(text -> text.matches("\\d{1,3}")).stream()
                .mapToInt(Integer::parseInt)
                .findFirst();
    }
}
