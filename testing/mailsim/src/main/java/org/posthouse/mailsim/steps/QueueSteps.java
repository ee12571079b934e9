package org.posthouse.mailsim.steps;

import java.io.IOException;
import java.util.List;
import org.posthouse.mailsim.clients.FrontDoor;
import org.posthouse.mailsim.cluster.Retrying;
import org.posthouse.mailsim.model.Consequences;
import org.posthouse.mailsim.model.ExpectedMail.Place;
import org.posthouse.mailsim.model.Letter;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.steps.StepKind.Turn;
import org.posthouse.testkit.SmtpClient;

/// An operator gives up one of two deferred recipients. Only the other may get the message, and must.
final class QueueSteps {
    static final List<StepKind> ALL = List.of(new StepKind(
            "queue",
            Turn.ALONE,
            2,
            "mail of {person} is deferred, and one of its recipients is {bounced|deleted}",
            QueueSteps::play));

    private QueueSteps() {}

    private static void play(SimScene scene, StoryStep step) throws IOException {
        Persona user = scene.user(step.word(0));
        Letter letter = new Letter(step.message(), user.address, Letter.Kind.PLAIN);
        String givenUp = "full" + step.number() + "@far.example";
        String spared = "late" + step.number() + "@far.example";
        List<String> both = List.of(givenUp, spared);
        Place unwanted = new Place(givenUp, letter.name());
        scene.world.defer(both);
        try {
            scene.model.outside.mayCome(unwanted); // if the sender gets no answer, which ends the step
            try (SmtpClient smtp = FrontDoor.submission(user)) {
                SendingSteps.envelope(smtp, letter, both);
                SendingSteps.data(
                        smtp,
                        letter.text(both),
                        new Consequences(scene.model, letter).sentTo(List.of(), List.of(spared)));
            }
            Consequences expected = new Consequences(scene.model, letter);
            boolean bounce = step.says(1, "bounced");
            if (bounce) {
                expected.bounce();
            }
            Retrying.until("only " + spared + " is queued", () -> {
                SendingSteps.steerQueue(scene, (bounce ? "bounce" : "delete") + " --recipient " + givenUp, letter);
                String queued = scene.operator.attempt("queue show --sender " + user);
                return queued.contains(spared) && !queued.contains(givenUp);
            });
            expected.acknowledged();
            scene.model.outside.went(unwanted);
            scene.spread(); // An attempt that is under way cannot be called back.
        } finally {
            scene.world.defer(List.of());
            SendingSteps.drainQueue(scene, "retry", letter);
        }
    }
}
