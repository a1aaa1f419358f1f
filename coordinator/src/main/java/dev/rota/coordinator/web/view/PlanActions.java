package dev.rota.coordinator.web.view;

import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Plan;
import java.util.ArrayList;
import java.util.List;

/**
 * The next steps for a plan, as {@code rota why} names them. A step that would be refused has no button.
 *
 * @param rehearsable it is an upgrade, and its recipe has a rehearsal
 */
public record PlanActions(Plan plan, Explanation why, boolean rehearsable, String user, boolean admin) {
    public static Action apply(Plan plan) {
        return new Action(
                "Apply",
                "start the rollout",
                "rota apply " + Formats.shortId(plan.getId()),
                path(plan, "apply"),
                Action.Kind.CONFIRMED,
                "");
    }

    public static Action reject(Plan plan) {
        return new Action(
                "Reject",
                "make sure that nobody applies this plan",
                "rota plan reject " + Formats.shortId(plan.getId()) + " --reason TEXT",
                path(plan, "reject"),
                Action.Kind.CONFIRMED,
                "");
    }

    public List<Action> all() {
        List<Action> actions = new ArrayList<>();
        why.getAnswersList().forEach(answer -> actions.add(of(answer)));
        boolean rehearsing = plan.getRehearsal().getReport().getState().equals("running");
        if (why.getState().equals("planned") && rehearsable && !rehearsing && !answers("rehearse", "why", "plan")) {
            actions.add(rehearse());
        }
        if (why.getState().equals("planned")
                && plan.getApproval().getRejectedBy().isEmpty()) {
            actions.add(reject(plan));
        }
        return actions;
    }

    /** A plan that is answered by "why" has a busy cluster, and one that is answered by "plan" is stale. */
    private boolean answers(String... names) {
        return why.getAnswersList().stream().map(Answer::getName).anyMatch(List.of(names)::contains);
    }

    private Action rehearse() {
        return new Action(
                "Rehearse",
                "try the upgrade on an isolated copy of one node",
                "rota rehearse " + Formats.shortId(plan.getId()),
                path(plan, "rehearse"),
                Action.Kind.DIRECT,
                "");
    }

    private Action of(Answer answer) {
        return switch (answer.getName()) {
            case "apply" ->
                plan.getOperation().equals("self-upgrade") && !admin ? Action.commandOnly(answer) : apply(plan);
            case "rehearse" -> rehearsable ? rehearse() : Action.commandOnly(answer);
            case "approve" ->
                plan.getCreatedBy().equalsIgnoreCase(user)
                        ? Action.commandOnly(answer)
                        : new Action(
                                "Approve",
                                answer.getEffect(),
                                answer.getCommand(),
                                path(plan, "approve"),
                                Action.Kind.DIRECT,
                                "");
            case "why" -> link("Open rollout", answer, Links.rollout(answer.getSubject()));
            case "plan" -> link("Plan again", answer, Links.cluster(plan.getCluster()));
            case "review" ->
                plan.getReviewList().stream()
                        .filter(review -> review.getTo().equals(answer.getSubject()))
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
