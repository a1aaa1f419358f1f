package dev.rota.coordinator.web.view;

import dev.rota.coordinator.service.console.ConsoleQueries.Summary;
import dev.rota.coordinator.service.recovery.RemedyText;
import dev.rota.summary.ProblemSummaries;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A card for something that needs an operator. The trouble of a cluster is one card.
 *
 * @param href the page that deals with it; may be empty
 * @param command shows the same, or deals with it
 */
public record Attention(String tone, String title, String text, String href, String command) {
    private static final int MAX_CARDS = 20;

    /** Most urgent first. {@code others} are the problems that belong to no cluster. */
    public static List<Attention> of(Status status, List<Summary> plans, List<Problem> others) {
        List<Attention> all = new ArrayList<>();
        Set<Problem> upkeep = new LinkedHashSet<>();
        for (Cluster c : status.getClustersList()) {
            trouble(c).ifPresent(all::add);
            c.getProblemsList().stream().filter(Problem::getUpkeep).forEach(upkeep::add);
            String pending = c.getFinalizePending();
            if (!pending.isEmpty()) {
                all.add(new Attention(
                        "warn",
                        pending + " is not finalized",
                        "",
                        Links.rollout(pending),
                        "rota rollouts finalize " + pending));
            }
        }
        plans.stream()
                .filter(plan -> plan.state().equals(Summary.UNAPPROVED))
                .forEach(plan -> all.add(new Attention(
                        "warn",
                        "A plan for " + plan.cluster() + " needs approval",
                        Formats.arrows(plan.description()) + ", planned by " + plan.by(),
                        Links.plan(plan.id()),
                        "rota plan approve " + Formats.shortId(plan.id()))));
        upkeep.addAll(others);
        upkeep.stream().limit(MAX_CARDS).map(Attention::of).forEach(all::add);
        int more = upkeep.size() - MAX_CARDS;
        if (more > 0) {
            all.add(new Attention("warn", Formats.count(more, "more problem"), "", "", "rota doctor"));
        }
        all.sort(Comparator.comparing(item -> !item.tone().equals("bad")));
        return all;
    }

    private static Optional<Attention> trouble(Cluster c) {
        List<Problem> problems =
                c.getProblemsList().stream().filter(p -> !p.getUpkeep()).toList();
        if (problems.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>(ProblemSummaries.shortened(problems, Problem::getSentence));
        lines.add(
                c.hasRemedy()
                        ? "Next: " + RemedyText.effect(c.getRemedy())
                        : problems.get(0).getAdvice());
        String rollout = c.getActiveRollout();
        boolean ofRollout = !rollout.isEmpty() && problems.get(0).getRollout().equals(rollout);
        boolean urgent =
                c.getActiveRolloutState().equals("held") || problems.stream().anyMatch(Problem::getAffectsUsers);
        String overview = ofRollout ? "rota why " + rollout : "rota recover " + c.getName();
        return Optional.of(new Attention(
                urgent ? "bad" : "warn",
                ofRollout ? rollout + " is " + c.getActiveRolloutState() : "Recover " + c.getName(),
                String.join("\n", lines).strip(),
                ofRollout ? Links.rollout(rollout) : Links.recovery(c.getName(), ""),
                c.hasRemedy() ? c.getRemedy().getCommand() : overview));
    }

    private static Attention of(Problem p) {
        String where = p.getNode().isEmpty() ? p.getCluster() : p.getNode();
        return new Attention(
                "warn",
                where.isEmpty() ? p.getCode() : where + ": " + p.getCode(),
                p.getSentence() + (p.getAdvice().isEmpty() ? "" : "\n" + p.getAdvice()),
                p.getRollout().isEmpty() ? "" : Links.rollout(p.getRollout()),
                ("rota doctor " + p.getCluster()).strip());
    }
}
