package dev.rota.coordinator.web.view;

import dev.rota.coordinator.service.console.ConsoleQueries.Summary;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Something that needs an operator.
 *
 * @param href the page that deals with it; may be empty
 * @param advice a command, or a sentence that names one
 */
public record Attention(String tone, String title, String text, String href, String advice) {
    private static final int MAX_PROBLEMS = 10;

    /** Most urgent first. {@code waits} explains the active rollouts, by cluster. */
    public static List<Attention> of(
            Status status, Map<String, Explanation> waits, List<Summary> plans, Diagnosis diagnosis) {
        List<Attention> all = new ArrayList<>();
        for (Cluster c : status.getClustersList()) {
            Explanation why = waits.get(c.getName());
            if (why == null) {
                idle(c, all);
            } else {
                active(c, why, all);
            }
        }
        plans.stream()
                .filter(plan -> plan.state().equals(Summary.UNAPPROVED))
                .forEach(plan -> all.add(new Attention(
                        "warn",
                        "A plan for " + plan.cluster() + " needs approval",
                        Formats.change(plan.operation(), plan.from(), plan.to()) + ", planned by " + plan.by(),
                        Links.plan(plan.id()),
                        "rota plan approve " + Formats.shortId(plan.id()))));
        diagnosis.getProblemsList().stream()
                .limit(MAX_PROBLEMS)
                .map(Attention::of)
                .forEach(all::add);
        int more = diagnosis.getProblemsCount() - MAX_PROBLEMS;
        if (more > 0) {
            all.add(new Attention("warn", Formats.count(more, "more problem"), "", "", "rota doctor"));
        }
        all.sort(Comparator.comparing(item -> !item.tone().equals("bad")));
        return all;
    }

    private static void active(Cluster c, Explanation why, List<Attention> all) {
        String id = c.getActiveRollout();
        String state = why.getState();
        if (state.equals("held") || state.equals("paused")) {
            all.add(new Attention(
                    Formats.tone(state),
                    id + " is " + state,
                    why.getWaitingFor(),
                    Links.rollout(id),
                    "rota why " + id));
        }
        c.getAlarmsList()
                .forEach(alarm -> all.add(new Attention("warn", id, alarm, Links.rollout(id), "rota why " + id)));
    }

    private static void idle(Cluster c, List<Attention> all) {
        String name = c.getName();
        if (c.getServing() < c.getNodes()) {
            all.add(new Attention(
                    "bad",
                    name + ": " + c.getServing() + " of " + Formats.count(c.getNodes(), "node") + " known to serve",
                    c.getConnected() < c.getNodes()
                            ? Formats.count(c.getNodes() - c.getConnected(), "agent") + " not connected"
                            : "",
                    Links.cluster(name),
                    "rota nodes " + name));
        }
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

    private static Attention of(Problem p) {
        String where = p.getNode().isEmpty() ? p.getCluster() : p.getNode();
        return new Attention(
                "warn",
                where.isEmpty() ? p.getCode() : where + ": " + p.getCode(),
                p.getSentence(),
                p.getRollout().isEmpty() ? "" : Links.rollout(p.getRollout()),
                p.getAdvice());
    }
}
