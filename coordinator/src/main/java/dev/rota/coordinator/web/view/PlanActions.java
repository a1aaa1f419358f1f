package dev.rota.coordinator.web.view;

import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Plan;
import java.util.ArrayList;
import java.util.List;

/** The next steps for a plan, as {@code rota why} names them. */
public record PlanActions(Plan plan, Explanation why) {
    public static Action apply(Plan plan) {
        return new Action(
                "Apply",
                "start the rollout",
                "rota apply " + Formats.shortId(plan.getId()),
                path(plan, "apply"),
                Action.Kind.CONFIRMED,
                "");
    }

    public List<Action> all() {
        List<Action> actions = new ArrayList<>();
        why.getAnswersList().forEach(answer -> actions.add(of(answer)));
        boolean rehearsing = plan.getRehearsal().getReport().getState().equals("running");
        if (why.getState().equals("planned") && plan.getOperation().equals("upgrade") && !rehearsing) {
            actions.add(new Action(
                    "Rehearse",
                    "try the upgrade on an isolated copy of one node",
                    "rota rehearse " + Formats.shortId(plan.getId()),
                    path(plan, "rehearse"),
                    Action.Kind.DIRECT,
                    ""));
        }
        return actions;
    }

    private Action of(Answer answer) {
        String command = answer.getCommand();
        return switch (answer.getName()) {
            case "apply" -> apply(plan);
            case "approve" ->
                new Action("Approve", answer.getEffect(), command, path(plan, "approve"), Action.Kind.DIRECT, "");
            case "why" -> link("Open rollout", answer, Links.rollout(command.substring(command.lastIndexOf(' ') + 1)));
            case "plan" -> link("Plan again", answer, Links.cluster(plan.getCluster()));
            case "review" ->
                plan.getReviewList().stream()
                        .filter(review -> answer.getEffect().endsWith(" " + review.getTo()))
                        .findFirst()
                        .map(review -> link("Review notes", answer, Links.review(review, plan.getId())))
                        .orElseGet(() -> Action.commandOnly(answer));
            default -> Action.commandOnly(answer);
        };
    }

    private static Action link(String label, Answer answer, String href) {
        return new Action(label, answer.getEffect(), answer.getCommand(), href, Action.Kind.LINK, "");
    }

    private static String path(Plan plan, String action) {
        return Links.plan(plan.getId()) + "/" + action;
    }
}
