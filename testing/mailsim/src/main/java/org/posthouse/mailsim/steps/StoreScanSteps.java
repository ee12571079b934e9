package org.posthouse.mailsim.steps;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.posthouse.mailsim.clients.FrontDoor;
import org.posthouse.mailsim.clients.ImapReader;
import org.posthouse.mailsim.cluster.Retrying;
import org.posthouse.mailsim.model.BrokenPromise;
import org.posthouse.mailsim.model.BrokenPromise.Promise;
import org.posthouse.mailsim.model.Consequences;
import org.posthouse.mailsim.model.Expectations.VirusAction;
import org.posthouse.mailsim.model.ExpectedMail.Place;
import org.posthouse.mailsim.model.Letter;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.steps.StepKind.Turn;
import org.posthouse.testkit.SmtpClient;

/// A rule lets a virus through to a new user. Once the rule is removed, a scan of the store must move the virus and
/// nothing else into the quarantine, unless the cluster only marks viruses.
final class StoreScanSteps {
    static final List<StepKind> ALL = List.of(new StepKind(
            "scanning",
            Turn.ALONE,
            1,
            "a rule lets a virus into {server} and is removed, and the store is scanned during a move",
            StoreScanSteps::play));

    private StoreScanSteps() {}

    private static void play(SimScene scene, StoryStep step) throws IOException {
        SimScene.assume(scene.model.scanning.isPresent());
        String home = scene.server(step.word(0));
        Persona user = new Persona("analyst" + step.number());
        scene.addUser(user, home);
        scene.operator.run("scan rule add " + user.name + " --replace --kind virus --action accept --to " + user);
        scene.spread();
        fill(scene, step, user);
        scan(scene, user);

        scene.operator.run("scan rule remove " + user.name, "no scan rule");
        scene.spread();
        scene.startMove(user, scene.serverAfter(home));
        boolean withheld = scene.model.scanning.get() != VirusAction.SUBJECT;
        if (withheld) {
            user.lostAll(new Place("INBOX", step.message()));
        }
        scan(scene, user);
        Retrying.eventually("the quarantine's report", () -> checkQuarantine(scene, user, withheld ? 1 : 0));
    }

    private static void fill(SimScene scene, StoryStep step, Persona user) throws IOException {
        Letter virus = step.fromStranger(Letter.Kind.INFECTED);
        List<String> to = List.of(user.address);
        try (SmtpClient smtp = FrontDoor.smtp();
                ImapReader imap = ImapReader.of(scene.model, user)) {
            SendingSteps.envelope(smtp, virus, to);
            SendingSteps.data(smtp, virus.text(to), new Consequences(scene.model, virus).releasedTo(List.of(user)));
            ImapSteps.append(imap, user, "Work", step.fromStranger(Letter.Kind.PLAIN));
        }
        scene.settle();
    }

    /// Scans again only if the command says that it has left something out.
    private static void scan(SimScene scene, Persona user) {
        Retrying.until(
                "a complete scan", () -> sum(scene.operator.json("scan store " + user), "/requested/unscanned") == 0);
        new Inspector(scene).checkMail(user);
    }

    private static void checkQuarantine(SimScene scene, Persona user, int expected) throws IOException {
        int listed = scene.operator.json("quarantine list --recipient " + user).size();
        int reported =
                sum(scene.operator.json("quarantine report --recipient " + user), "/incidents/virus/quarantined");
        if (listed != expected || reported != expected) {
            throw new BrokenPromise(
                    Math.min(listed, reported) < expected ? Promise.NOTHING_LOST : Promise.NOTHING_EXTRA,
                    "the quarantine lists %d and reports %d viruses of %s, not %d"
                            .formatted(listed, reported, user, expected));
        }
    }

    private static int sum(JsonNode servers, String pointer) {
        return servers.valueStream()
                .mapToInt(server -> server.at(pointer).asInt())
                .sum();
    }
}
