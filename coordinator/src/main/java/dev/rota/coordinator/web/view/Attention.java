package dev.rota.coordinator.web.view;

import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.service.console.ConsoleQueries.Summary;
import dev.rota.coordinator.service.recovery.RemedyText;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Something that needs an operator.
 *
 * @param href the page that deals with it; may be empty
 * @param command shows the same, or deals with it
 */
public record Attention(String tone, String title, String text, String href, String command) {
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
        List<Problem> problems = diagnosis.getProblemsList().stream()
                .filter(p -> !isListedHold(p, waits.get(p.getCluster())))
                .toList();
        problems.stream().limit(MAX_PROBLEMS).map(Attention::of).forEach(all::add);
        int more = problems.size() - MAX_PROBLEMS;
        if (more > 0) {
            all.add(new Attention("warn", Formats.count(more, "more problem"), "", "", "rota doctor"));
        }
        all.sort(Comparator.comparing(item -> !item.tone().equals("bad")));
        return all;
    }

    private static boolean isListedHold(Problem p, @Nullable Explanation why) {
        return why != null
                && waits(why)
                && p.getRollout().equals(why.getSubject())
                && p.getCode().equals(why.getCode());
    }

    private static boolean waits(Explanation why) {
        return why.getState().equals("held") || why.getState().equals("paused");
    }

    private static void active(Cluster c, Explanation why, List<Attention> all) {
        String id = c.getActiveRollout();
        String state = why.getState();
        if (waits(why)) {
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
        // The diagnosis has the other alarms of an idle cluster.
        for (int i = 0; i < c.getAlarmCodesCount(); i++) {
            if (c.getAlarmCodes(i).equals(BaselineProblem.SMOKE_FAILED)) {
                all.add(new Attention(
                        "bad",
                        name + " fails smoke tests",
                        c.getAlarms(i),
                        Links.recovery(name, ""),
                        "rota doctor " + name));
            }
        }
        if (c.hasRemedy()) {
            all.add(new Attention(
                    "warn",
                    "Recover " + name,
                    Formats.sentence(RemedyText.effect(c.getRemedy())),
                    Links.recovery(name, ""),
                    c.getRemedy().getCommand()));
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
                p.getSentence() + (p.getAdvice().isEmpty() ? "" : "\n" + p.getAdvice()),
                p.getRollout().isEmpty() ? "" : Links.rollout(p.getRollout()),
                ("rota doctor " + p.getCluster()).strip());
    }
}
