package org.posthouse.mailsim.steps;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Every step that a story can have. A new feature adds its list here.
public final class StepCatalog {
    /// The feature that every story has.
    public static final String MAIL = "mail";

    /// The feature whose steps come together, once in a story.
    public static final String RECOVERY = "recovery";

    /// By the first seed that has them. Steps join above the seeds that tests and documents name, which so keep their
    /// stories.
    private static final NavigableMap<Long, List<List<StepKind>>> BY_FIRST_SEED = new TreeMap<>(Map.of(
            Long.MIN_VALUE,
            List.of(
                    SendingSteps.ALL,
                    ImapSteps.ALL,
                    JmapSteps.ALL,
                    Pop3Steps.ALL,
                    RuleSteps.ALL,
                    SharingSteps.ALL,
                    AccountSteps.ALL,
                    MovingSteps.ALL,
                    ScanSteps.ALL,
                    ComplianceSteps.ALL,
                    CalendarSteps.ALL,
                    SeriesSteps.ALL,
                    BackupSteps.ALL,
                    RecoverySteps.ALL,
                    FaultSteps.ALL),
            1000L,
            List.of(
                    TenantSteps.ALL,
                    LockSteps.ALL,
                    ReportSteps.ALL,
                    AwaySteps.ALL,
                    SnoozeSteps.ALL,
                    ContactSteps.ALL,
                    ProvisioningSteps.ALL,
                    SignInSteps.ALL,
                    WorkingHoursSteps.ALL,
                    ImageSenderSteps.ALL,
                    IntruderSteps.ALL,
                    ConfigSteps.ALL,
                    LanguageSteps.ALL),
            2000L,
            List.of(
                    GroupRecoverySteps.ALL,
                    PublicFolderSteps.ALL,
                    ListSteps.ALL,
                    TeamSteps.ALL,
                    QueueSteps.ALL,
                    StoreScanSteps.ALL,
                    PolicySteps.ALL,
                    DirectorySteps.ALL),
            3000L,
            List.of(MisuseSteps.ALL),
            4000L,
            List.of(PhoneSteps.ALL),
            5000L,
            List.of(SnoozeSteps.ANSWERED),
            6000L,
            List.of(StateSteps.ALL),
            7000L,
            List.of(PhoneMeetingSteps.ALL),
            8000L,
            List.of(ErasureSteps.ALL)));

    public static final List<StepKind> ALL = of(Long.MAX_VALUE);

    private StepCatalog() {}

    /// Returns the steps that a seed chooses from.
    public static List<StepKind> of(long seed) {
        return BY_FIRST_SEED.headMap(seed, true).values().stream()
                .flatMap(List::stream)
                .flatMap(List::stream)
                .toList();
    }
}
