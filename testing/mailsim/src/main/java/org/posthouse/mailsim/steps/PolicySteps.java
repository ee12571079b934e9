package org.posthouse.mailsim.steps;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.posthouse.mailsim.model.Letter;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.model.UserRule;
import org.posthouse.mailsim.steps.StepKind.Turn;

/// Administrators change their minds about what happens to mail. Each step has a message that shows the difference.
final class PolicySteps {
    static final List<StepKind> ALL = List.of(
            new StepKind("journal", Turn.ALONE, 1, "journaling ends, or begins again", PolicySteps::switchJournal),
            new StepKind(
                    "retention",
                    Turn.ALONE,
                    1,
                    "Trash is no longer emptied, and {3|16} days pass",
                    PolicySteps::keepTrash),
            new StepKind(
                    "administrators",
                    Turn.ALONE,
                    1,
                    "the removal of the INBOX of {person} is cancelled in time",
                    PolicySteps::cancelRemoval),
            new StepKind(
                    "rules",
                    Turn.ALONE,
                    1,
                    "{person} switches to another script, which " + StepKind.oneOf(UserRule.values()),
                    PolicySteps::switchScript));

    private PolicySteps() {}

    private static void switchJournal(SimScene scene, StoryStep step) throws IOException {
        scene.settle();
        scene.operator.run(
                scene.model.journaling ? "journal remove" : "journal set " + scene.model.archive, "no journal rule");
        scene.model.journaling = !scene.model.journaling;
        scene.spread();
        SendingSteps.probe(scene, step, scene.model.zoe);
    }

    private static void keepTrash(SimScene scene, StoryStep step) {
        SimScene.assume(scene.model.trashExpires);
        Persona zoe = scene.model.zoe;
        scene.imap(zoe, imap -> ImapSteps.append(imap, zoe, "Trash", step.fromStranger(Letter.Kind.PLAIN)));
        scene.operator.run("retention remove Trash --yes", "no such rule");
        scene.model.trashExpires = false;
        ComplianceSteps.passDays(scene, step);
    }

    private static void cancelRemoval(SimScene scene, StoryStep step) throws IOException {
        Persona user = scene.account(step.word(0));
        scene.imap(user, imap -> ImapSteps.append(imap, user, "INBOX", step.fromStranger(Letter.Kind.PLAIN)));
        scene.cluster.faults().delayingRemovals(() -> {
            scene.operator.run("mail remove " + user + " --folder INBOX --yes --background");
            scene.spread();
            // An attempt that failed may have started a removal too.
            for (JsonNode job : scene.operator.json("mail jobs")) {
                if (job.path("state").asText().equals("running")) {
                    scene.operator.run("mail cancel " + job.path("id").asText());
                }
            }
        });
        scene.spread();
        new Inspector(scene).checkMail(user);
    }

    private static void switchScript(SimScene scene, StoryStep step) throws IOException {
        Persona user = scene.account(step.word(0));
        scene.settle();
        user.rule = step.constant(1, UserRule.class);
        user.scriptName = "script" + step.number();
        scene.operator.run(
                "sieve put " + user + " " + scene.operator.file(user.scriptName + ".sieve", user.rule.script(user)));
        scene.operator.run("sieve activate " + user + " " + user.scriptName);
        SendingSteps.probe(scene, step, user);
    }
}
