package org.posthouse.mailsim.steps;

import java.io.IOException;
import java.util.List;
import org.posthouse.mailsim.clients.FrontDoor;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.steps.StepKind.Turn;
import org.posthouse.testkit.SmtpClient;

/// A user may read a team mailbox only as its member, and send from it only if its members may.
final class TeamSteps {
    static final List<StepKind> ALL = List.of(new StepKind(
            "teams",
            Turn.ALONE,
            1,
            "{person} joins a moving team mailbox on {server}, is allowed to send {as|on-behalf}, and leaves",
            TeamSteps::play));

    private TeamSteps() {}

    private static void play(SimScene scene, StoryStep step) throws IOException {
        Persona user = scene.user(step.word(0));
        String home = scene.server(step.word(1));
        Persona team = new Persona("desk" + step.number());
        team.standing = Persona.Standing.TEAM_MAILBOX;
        scene.admitUsers(home);
        scene.operator.run(
                "mailbox add " + team + " --send none --member " + scene.model.zoe + " --virtual-server " + home,
                "exists|already");
        scene.operator.run("mailbox add-member " + team + " " + user);
        scene.spread();
        checkCannotSend(user, team);
        checkReading(scene, user, team, true);

        scene.operator.run("mailbox set " + team + " --send " + step.word(2));
        scene.spread();
        scene.startMove(team, scene.serverAfter(home));
        try (SmtpClient smtp = FrontDoor.submission(user)) {
            SendingSteps.sendFor(scene, step, smtp, team);
        }

        scene.operator.run("mailbox remove-member " + team + " " + user, "not among the members");
        scene.settle();
        scene.spread();
        checkCannotSend(user, team);
        checkReading(scene, user, team, false);
        new Inspector(scene).checkMail(team);
    }

    private static void checkReading(SimScene scene, Persona user, Persona team, boolean member) {
        scene.imap(
                user,
                imap -> Inspector.access(
                        user + " opens the INBOX of " + team, member, imap.may("EXAMINE " + imap.path(team, "INBOX"))));
    }

    private static void checkCannotSend(Persona user, Persona team) throws IOException {
        try (SmtpClient smtp = FrontDoor.submission(user)) {
            Inspector.access(user + " sends as " + team, false, SendingSteps.accepts(smtp, "MAIL FROM:<" + team + ">"));
        }
    }
}
