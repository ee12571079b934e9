package org.posthouse.mailsim.steps;

import java.io.IOException;
import java.util.List;
import org.posthouse.mailsim.clients.JmapUser;
import org.posthouse.mailsim.cluster.Retrying;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.model.UserRule;
import org.posthouse.mailsim.steps.StepKind.Turn;

/// Sieve scripts, forwards and out-of-office replies.
final class RuleSteps {
    static final List<StepKind> ALL = List.of(
            new StepKind(
                    "rules",
                    Turn.FIRST,
                    3,
                    "{person} has a rule that " + StepKind.oneOf(UserRule.values()),
                    RuleSteps::putRule),
            new StepKind(
                    "rules",
                    Turn.ALONE,
                    3,
                    "{person} gets a rule that " + StepKind.oneOf(UserRule.values()),
                    RuleSteps::putRule),
            new StepKind("rules", Turn.ALONE, 1, "the rule of {person} is {deactivated|deleted}", RuleSteps::endRule),
            new StepKind(
                    "administrator's rules",
                    Turn.FIRST,
                    1,
                    "the administrator's script discards secrets and {adds|adds no} header fields",
                    RuleSteps::putAdminRule),
            new StepKind(
                    "forwards",
                    Turn.ALONE,
                    3,
                    "the forward of {person} is " + StepKind.oneOf(Persona.Forwarding.values()),
                    RuleSteps::forward),
            new StepKind(
                    "out of office",
                    Turn.ALONE,
                    3,
                    "{person} turns out-of-office {on|on|off}",
                    RuleSteps::outOfOffice));

    private RuleSteps() {}

    private static void putRule(SimScene scene, StoryStep step) throws IOException {
        Persona user = scene.account(step.word(0));
        scene.settle();
        user.rule = step.constant(1, UserRule.class);
        scene.operator.run("sieve put " + user + " "
                + scene.operator.file(user.scriptName + ".sieve", user.rule.script(user)) + " --activate");
    }

    private static void endRule(SimScene scene, StoryStep step) {
        Persona user = scene.account(step.word(0));
        SimScene.assume(user.rule != UserRule.KEEPS);
        scene.settle();
        scene.operator.run("sieve list " + user);
        scene.operator.run("sieve deactivate " + user);
        if (step.says(1, "deleted")) {
            scene.operator.run("sieve delete " + user + " " + user.scriptName, "no script");
        }
        user.rule = UserRule.KEEPS;
    }

    private static void putAdminRule(SimScene scene, StoryStep step) throws IOException {
        String script = "require \"editheader\"; if header \"X-Kind\" \"secret\" { discard; stop; }"
                + (step.says(0, "adds") ? " addheader \"X-Checked\" \"yes\";" : "");
        scene.operator.run("sieve put before " + scene.operator.file("policy.sieve", script));
        scene.model.discardsSecrets = true;
    }

    private static void forward(SimScene scene, StoryStep step) {
        Persona user = scene.account(step.word(0));
        Persona.Forwarding wanted = step.constant(1, Persona.Forwarding.class);
        SimScene.assume(user.forwarding != wanted);
        scene.settle();
        scene.operator.run(
                switch (wanted) {
                    case OFF -> "forward remove " + user;
                    case WITH_A_COPY -> "forward set " + user + " forward-" + user.home() + " --keep-copy";
                    case WITHOUT_A_COPY -> "forward set " + user + " forward-" + user.home();
                },
                "no forward|not forward");
        scene.model.forward(user, wanted);
        scene.spread();
    }

    private static void outOfOffice(SimScene scene, StoryStep step) {
        Persona user = scene.user(step.word(0));
        scene.settle();
        user.outOfOffice = step.says(1, "on");
        Retrying.run("out-of-office of " + user, () -> {
            try (JmapUser jmap = new JmapUser(user)) {
                jmap.call(
                        "VacationResponse/set",
                        "'update':{'singleton':{'textBody':'Away.','isEnabled':" + user.outOfOffice + "}}");
            }
        });
    }
}
