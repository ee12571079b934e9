package org.posthouse.mailsim.steps;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.posthouse.mailsim.model.Consequences;
import org.posthouse.mailsim.model.Expectations.VirusAction;
import org.posthouse.mailsim.model.ExpectedMail.Place;
import org.posthouse.mailsim.model.Letter;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.steps.StepKind.Turn;

/// Scanning, the quarantine and recalls.
final class ScanSteps {
    static final List<StepKind> ALL = List.of(
            new StepKind(
                    "scanning",
                    Turn.FIRST,
                    1,
                    "mail is scanned, and the action on a virus is {quarantine|quarantine|refuse|remove|subject}",
                    ScanSteps::setUp),
            new StepKind("scanning", Turn.ANY_TIME, 1, "the scanner fails for {1-3} s", (scene, step) -> {
                scene.cluster.disturb(step.text(), step.seconds(0).plusSeconds(10)); // until its next trial
                scene.clamd.failFor(step.seconds(0));
            }),
            new StepKind("scanning", Turn.ANY_TIME, 1, "the scanner gets new signatures, and is tried", (scene, _) -> {
                scene.clamd.updateSignatures();
                scene.operator.attempt("scan file " + scene.operator.file("harmless.txt", "harmless"));
            }),
            new StepKind(
                    "scanning",
                    Turn.ALONE,
                    4,
                    "a quarantined message is {released|released|deleted}",
                    ScanSteps::release),
            new StepKind(
                    "recall",
                    Turn.ALONE,
                    2,
                    "a message of {person} is recalled {for good|and put back}",
                    ScanSteps::recall));

    private ScanSteps() {}

    private static void setUp(SimScene scene, StoryStep step) {
        scene.operator.run("settings set scan-store-days 0");
        scene.operator.run("settings set scan-on-virus " + step.word(0));
        scene.cluster
                .servers()
                .forEach(server -> scene.operator.run(
                        "resource create " + server + "/clam --type content-scanner --property engine=clamd --online"));
        scene.operator.run("scan rule add staff --direction internal,outgoing --kind encrypted --action accept");
        scene.model.scanning = Optional.of(step.constant(0, VirusAction.class));
    }

    private static void release(SimScene scene, StoryStep step) {
        Letter letter = step.pick(List.copyOf(scene.model.quarantine.keySet()));
        List<Persona> recipients = scene.model.quarantine.remove(letter);
        if (step.says(0, "deleted")) {
            scene.operator.run("quarantine delete --message-id " + letter.messageId(), "(?i)no message|nothing");
            return;
        }
        Consequences expected = new Consequences(scene.model, letter).releasedTo(recipients);
        scene.operator.run("quarantine release --force --message-id " + letter.messageId(), "(?i)no message|nothing");
        expected.acknowledged();
    }

    private static void recall(SimScene scene, StoryStep step) {
        String name = step.pick(scene.account(step.word(0)).mail.places().stream()
                .map(Place::label)
                .filter(label -> label.startsWith("m"))
                .toList());
        // The manual does not say whether a recall reaches removed users.
        SimScene.assume(scene.model.accounts().stream().allMatch(each -> each.exists() || each.mail.copies(name) == 0));
        scene.settle();
        String command = "recall --yes --message-id " + Letter.messageId(name);
        Optional<String> undo;
        try {
            undo = Pattern.compile("--undo \\w+")
                    .matcher(scene.operator.attempt(command))
                    .results()
                    .map(MatchResult::group)
                    .findFirst();
        } catch (IOException _) {
            scene.operator.run(command);
            undo = Optional.empty(); // Two recalls have a part each.
        }
        scene.model.accounts().forEach(each -> each.erased(name));
        if (undo.isPresent() && step.says(1, "and put back")) {
            scene.operator.run("recall " + undo.get(), "(?i)no message|nothing");
            scene.model.accounts().forEach(each -> each.mail.places(name).forEach(each.mail::renumbered));
        } else {
            scene.model.accounts().forEach(each -> each.mail.places(name).forEach(each::lostAll));
            scene.model.accounts().forEach(each -> each.backedUp.ifPresent(saved -> saved.mayBeBarred(name)));
        }
    }
}
