package dev.rota.coordinator.domain.monitoring;

import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A problem that existed before a rollout started.
 *
 * @param node the affected node; empty for the external probe
 * @param code a stable code, like those of gate problems
 * @param sentence for an operator, naming the node
 * @param test the smoke test that fails; empty for other problems
 */
public record BaselineProblem(String node, String code, String sentence, String test) {
    /** A smoke test fails. */
    public static final String SMOKE_FAILED = "SMOKE_FAILED";

    /** A node does not serve. */
    public static final String NODE_UNHEALTHY = "NODE_UNHEALTHY";
    /** The external probe fails. */
    public static final String PROBE_FAILS = "PROBE_FAILS";
    /** An agent could not complete a query. */
    public static final String AGENT_PROBLEM = "AGENT_PROBLEM";

    private static final int PROBLEMS_OF_NODE = 5;
    private static final int PROBLEMS = 100;
    private static final int LONGEST = 300;

    /** A problem other than a smoke test. */
    public BaselineProblem(String node, String code, String sentence) {
        this(node, code, sentence, "");
    }

    /** The smoke tests that fail on a node that was asked to run them. An agent that cannot run them has passed none. */
    public static List<BaselineProblem> smoke(NodeObservation o) {
        String node = o.node();
        return o.smoke()
                .map(report -> report.failures().entrySet().stream()
                        .map(e -> new BaselineProblem(
                                node,
                                SMOKE_FAILED,
                                oneLine(SmokeReport.sentence(node, e.getKey(), e.getValue())),
                                e.getKey()))
                        .toList())
                .orElseGet(() -> List.of(new BaselineProblem(
                        node, SMOKE_FAILED, "the agent of " + node + " is too old to run smoke tests", "*")));
    }

    /**
     * Lists the current problems: every node that does not serve, the first 100 agent problems, and a failing probe.
     *
     * @param nodes the cluster's nodes, in order
     * @param view fresh observations by node
     * @param probeSays the external probe's failure message; empty if it passed or did not run
     */
    public static List<BaselineProblem> of(
            List<String> nodes, Map<String, NodeObservation> view, Optional<String> probeSays) {
        List<BaselineProblem> all = new ArrayList<>();
        List<BaselineProblem> problems = new ArrayList<>();
        for (String node : nodes) {
            NodeObservation o = view.get(node);
            if (o == null) {
                continue;
            }
            if (!o.healthy()) {
                all.add(known(node, NODE_UNHEALTHY, node + " does not serve: " + o.unhealthyReason()));
            }
            o.problems().stream()
                    .limit(PROBLEMS_OF_NODE)
                    .forEach(p -> problems.add(known(node, AGENT_PROBLEM, node + ": " + p)));
        }
        all.addAll(problems.subList(0, Math.min(PROBLEMS, problems.size())));
        probeSays.ifPresent(said -> all.add(known("", PROBE_FAILS, "the outside probe fails: " + said)));
        return all;
    }

    private static BaselineProblem known(String node, String code, String sentence) {
        String line = oneLine(sentence);
        return new BaselineProblem(node, code, Text.excerpt(line, LONGEST));
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\p{Cntrl}+", " ");
    }
}
