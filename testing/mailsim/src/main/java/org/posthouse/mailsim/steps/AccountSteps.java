package org.posthouse.mailsim.steps;

import java.util.List;
import org.posthouse.mailsim.clients.FrontDoor;
import org.posthouse.mailsim.cluster.Retrying;
import org.posthouse.mailsim.model.BrokenPromise;
import org.posthouse.mailsim.model.BrokenPromise.Promise;
import org.posthouse.mailsim.model.Expectations;
import org.posthouse.mailsim.model.ExpectedMail.Place;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.model.Persona.Standing;
import org.posthouse.mailsim.steps.StepKind.Turn;
import org.posthouse.testkit.SmtpClient;

/// Renames, conversions and removals.
final class AccountSteps {
    static final List<StepKind> ALL = List.of(
            new StepKind(
                    "renames", Turn.ALONE, 2, "{person} is renamed, {with|without} an alias", AccountSteps::rename),
            new StepKind(
                    "teams", Turn.ALONE, 2, "{person} is converted to a team mailbox, or back", AccountSteps::convert),
            new StepKind(
                    "removals",
                    Turn.ALONE,
                    2,
                    "{person} is removed, and the mail is {kept|kept|deleted|handed to zoe}",
                    AccountSteps::remove),
            new StepKind("removals", Turn.ALONE, 2, "a removed user is restored", AccountSteps::restore),
            new StepKind(
                    "removals",
                    Turn.ALONE,
                    3,
                    "a new user on {server} gets a removed user's address",
                    AccountSteps::recreate));

    private AccountSteps() {}

    private static void rename(SimScene scene, StoryStep step) {
        Persona user = scene.account(step.word(0));
        String address = user.name + step.number() + "@" + Expectations.DOMAIN;
        scene.operator.run(
                "user rename " + user + " " + address + (step.says(1, "with") ? "" : " --no-alias"), "no user|exists");
        if (step.says(1, "with")) {
            user.aliases.add(user.address);
        }
        user.address = address;
        scene.spread();
    }

    private static void convert(SimScene scene, StoryStep step) {
        Persona account = scene.account(step.word(0));
        scene.settle();
        if (account.isUser()) {
            scene.operator.run("mailbox convert " + account + " --member " + scene.model.zoe, "already");
            account.standing = Standing.TEAM_MAILBOX;
            account.outOfOffice = false;
            account.administersShared = false;
        } else {
            scene.operator.run("mailbox remove " + account + " --to-user", "no team|not a team");
            scene.operator.run("user password " + account + " --password " + FrontDoor.PASSWORD);
            scene.operator.run("user enable " + account, "already");
            account.standing = Standing.USER;
            account.delegates.clear();
        }
        scene.spread();
    }

    private static void remove(SimScene scene, StoryStep step) {
        Persona user = scene.user(step.word(0));
        user.restorable = step.says(1, "kept");
        SimScene.assume(user.restorable || !user.onHold);
        SimScene.assume(!step.says(1, "handed to zoe") || scene.handedOver.add(user.address));
        scene.settle();
        new Inspector(scene).checkMail(user);
        leaveGroups(scene, user);
        user.aliases.forEach(alias -> scene.operator.run("alias remove " + alias, "no alias"));
        user.aliases.clear();
        boolean handed = step.says(1, "handed to zoe");

        if (handed) {
            MovingSteps.bringTogether(scene, user, scene.model.zoe);
        }
        scene.operator.run(
                "user remove " + user
                        + (handed
                                ? " --hand-over-to " + scene.model.zoe
                                : user.restorable ? " --keep" : " --delete-now"),
                "no user|removed");
        scene.movesPaused = false;
        user.standing = Standing.REMOVED;
        user.administersShared = false;
        scene.model.quarantine.values().removeIf(recipients -> recipients.contains(user));
        scene.spread();
        if (handed) {
            user.mail
                    .places()
                    .forEach(place -> scene.model.zoe.mail.add(
                            new Place(user + "/" + place.folder(), place.label()), user.mail, place));
            new Inspector(scene).checkMail(scene.model.zoe);
        }
    }

    static void leaveGroups(SimScene scene, Persona user) {
        if (scene.model.groups.isEmpty()) {
            return;
        }
        if (scene.model.groups.get("all").remove(user)) {
            scene.operator.run("list remove-member all@example.org " + user, "not a member|no member");
        }
        if (scene.model.groups.get("sales").remove(user)) {
            scene.operator.run("alias set sales@example.org "
                    + String.join(" ", SendingSteps.addresses(scene.model.groups.get("sales"))));
        }
    }

    private static void restore(SimScene scene, StoryStep step) {
        Persona user = step.pick(scene.model.accounts().stream()
                .filter(each -> !each.exists() && each.restorable)
                .toList());
        scene.operator.run("user restore " + user, "exists|no removed");
        user.standing = Standing.USER;
        scene.spread();
        for (Persona other : scene.model.accounts()) {
            checkSendAs(user, other);
            checkSendAs(other, user);
        }
    }

    private static void checkSendAs(Persona owner, Persona delegate) {
        if (!owner.delegates.contains(delegate) || !owner.exists() || !delegate.isUser()) {
            return;
        }
        boolean accepted = Retrying.get(delegate + " sends as " + owner, () -> {
            try (SmtpClient smtp = FrontDoor.submission(delegate)) {
                return SendingSteps.accepts(smtp, "MAIL FROM:<" + owner + ">");
            }
        });
        if (!accepted) {
            throw new BrokenPromise(Promise.NOTHING_LOST, delegate + " can no longer send as " + owner);
        }
    }

    private static void recreate(SimScene scene, StoryStep step) {
        String server = scene.server(step.word(0));
        Persona former = step.pick(
                scene.model.accounts().stream().filter(each -> !each.exists()).toList());
        new Inspector(scene).checkHold(former);
        Persona next = new Persona(former.name);
        next.address = former.address;
        scene.model.put(next);
        scene.addUser(next, server);
        scene.spread();
    }
}
