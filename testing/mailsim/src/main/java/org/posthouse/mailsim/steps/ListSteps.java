package org.posthouse.mailsim.steps;

import java.util.ArrayList;
import java.util.List;
import org.posthouse.mailsim.cluster.Retrying;
import org.posthouse.mailsim.model.Expectations;
import org.posthouse.mailsim.model.Persona;
import org.posthouse.mailsim.steps.StepKind.Turn;

/// Changes to the list `all`. A customer writes to it after each.
final class ListSteps {
    private static final String NAME = "all";
    private static final String ADDRESS = NAME + "@" + Expectations.DOMAIN;

    static final List<StepKind> ALL = List.of(
            change("{person} joins the list", ListSteps::join),
            change("the list is closed to customers, or opened again", (scene, _) -> switchPosting(scene)),
            change("the list is removed, and added again for {people}", ListSteps::replace));

    private ListSteps() {}

    private static StepKind change(String sentence, StepKind.Act change) {
        return new StepKind("groups", Turn.ALONE, 1, sentence, (scene, step) -> {
            SimScene.assume(scene.model.groups.containsKey(NAME));
            scene.settle();
            change.play(scene, step);
            scene.spread();
            SendingSteps.toGroup(scene, step, NAME);
        });
    }

    private static void join(SimScene scene, StoryStep step) {
        Persona member = scene.account(step.word(0));
        scene.operator.run("list add-member " + ADDRESS + " " + member);
        List<Persona> members = scene.model.groups.get(NAME);
        if (!members.contains(member)) {
            members.add(member);
        }
    }

    private static void switchPosting(SimScene scene) {
        boolean close = !scene.model.listRefusesCustomers;
        scene.operator.run("list set " + ADDRESS + " --posting " + (close ? "members" : "anyone"));
        scene.model.listRefusesCustomers = close;
    }

    private static void replace(SimScene scene, StoryStep step) {
        List<Persona> members = new ArrayList<>(scene.accounts(step.word(0)));
        members.add(scene.model.zoe);
        scene.operator.run("list remove " + ADDRESS, "no list");
        scene.spread();
        Retrying.run("mail for a removed list", () -> SendingSteps.checkRefused(ADDRESS));
        scene.operator.run(
                "list add " + ADDRESS + " --owner " + scene.model.zoe + " --posting anyone "
                        + String.join(" ", SendingSteps.addresses(members)),
                "exists|already");
        scene.model.groups.put(NAME, members);
        scene.model.listRefusesCustomers = false;
    }
}
