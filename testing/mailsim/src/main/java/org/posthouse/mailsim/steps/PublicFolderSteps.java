package org.posthouse.mailsim.steps;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.posthouse.mailsim.clients.ImapReader;
import org.posthouse.mailsim.cluster.Retrying;
import org.posthouse.mailsim.model.BrokenPromise;
import org.posthouse.mailsim.model.BrokenPromise.Promise;
import org.posthouse.mailsim.model.ExpectedMail.Place;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.steps.StepKind.Turn;

/// The life of a public folder that zoe moderates. Its mail, address, settings and rights must follow each change.
final class PublicFolderSteps {
    static final List<StepKind> ALL = List.of(new StepKind(
            "public folders",
            Turn.ALONE,
            1,
            "a folder on {server} is moderated, renamed, closed to {person} and removed,"
                    + " and moves {0|30|45|60} ms before change {1-4}",
            (scene, step) -> new PublicFolderSteps(scene, step).play()));

    private final SimScene scene;
    private final StoryStep step;
    private final String home;
    private final Persona reader;
    private final Persona folder;
    private String name;
    private int changes;

    private PublicFolderSteps(SimScene scene, StoryStep step) {
        this.scene = scene;
        this.step = step;
        home = scene.server(step.word(0));
        reader = scene.user(step.word(1));
        folder = new Persona("leads" + step.number());
        folder.standing = Persona.Standing.PUBLIC_FOLDER;
        name = folder.name;
    }

    private void play() throws IOException {
        scene.operator.run("folder create " + name + " --server " + home, "exists");
        scene.operator.run("folder grant " + name + " " + scene.model.zoe + " moderator");
        scene.operator.run("folder grant " + name + " " + reader + " reader");
        scene.operator.run("folder address " + name + " " + folder);
        scene.spread();
        SendingSteps.probe(scene, step, folder);

        change("folder set " + name + " --moderated on");
        folder.moderated = true;

        change("folder rename " + name + " new-" + name);
        checkAccess(reader, name, false);
        name = "new-" + name;
        SendingSteps.probe(scene, step, folder);
        checkAccess(reader, name, true);
        checkAccess(reader, name + "/" + Persona.AWAITING_APPROVAL, false);

        change("folder revoke " + name + " " + reader);
        checkAccess(reader, name, false);
        scene.imap(scene.model.zoe, this::checkMail);

        change("folder remove " + name + " --force");
        MovingSteps.awaitMoves(scene);
        scene.spread();
        checkAccess(scene.model.zoe, name, false);
        checkAccess(scene.model.zoe, folder.name, false);
        SendingSteps.checkRefused(folder.address);
    }

    /// A move must not hide the folder from a command.
    private void change(String command) throws IOException {
        moveIfDue();
        try {
            scene.operator.attempt(command);
        } catch (IOException e) {
            if (e.getMessage().matches("(?s).*there is no (public )?folder.*")) {
                throw new BrokenPromise(Promise.CLIENTS_SERVED, command + ": " + e.getMessage());
            }
            throw e;
        }
    }

    private void moveIfDue() {
        if (++changes == step.count(3)) {
            try {
                scene.operator.attempt("folder move " + name + " --no-wait --to " + scene.serverAfter(home));
                Retrying.pause(Duration.ofMillis(step.count(2)));
            } catch (IOException _) {
                // The folder may be there already.
            }
        }
    }

    private void checkAccess(Persona user, String path, boolean granted) {
        scene.imap(
                user,
                imap -> Inspector.access(
                        user + " opens Public/" + path,
                        granted,
                        imap.may("EXAMINE " + imap.path(user, "Public/" + path))));
    }

    private void checkMail(ImapReader imap) throws IOException {
        List<Place> found = new ArrayList<>();
        for (String part : List.of("INBOX", Persona.AWAITING_APPROVAL)) {
            String path = "Public/" + name + (part.equals("INBOX") ? "" : "/" + part);
            imap.select(scene.model.zoe, path)
                    .forEach(
                            message -> found.add(new Place(part, message.place().label())));
        }
        folder.mail.checkNothingLost(name, found);
        folder.mail.checkNothingExtra(name, found);
    }
}
