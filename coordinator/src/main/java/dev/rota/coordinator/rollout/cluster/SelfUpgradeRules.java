package dev.rota.coordinator.rollout.cluster;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The gates of a self-upgrade. Their observations describe Rota instead of a product: each connected agent under its node's name, and
 * each coordinator under its {@link #key}, with the version that the running program reports. A coordinator is healthy if it is
 * connected and caught up, and {@code master} names the leader.
 */
public final class SelfUpgradeRules {
    /** No node name contains a space. */
    private static final String PREFIX = "coordinator ";

    private SelfUpgradeRules() {}

    /** The key of a coordinator's observation. */
    public static String key(String coordinator) {
        return PREFIX + coordinator;
    }

    /** The observations of the coordinators; {@code member} is the name of each. */
    public static List<NodeObservation> coordinators(Map<String, NodeObservation> view) {
        return view.values().stream().filter(o -> o.node().startsWith(PREFIX)).toList();
    }

    /** Whether the turn of a node also restarts a coordinator. */
    public static boolean runsCoordinator(Plan plan, String node) {
        return !plan.member(node).member().isEmpty();
    }

    /** Everything that keeps a gate from passing. */
    public static List<GateProblem> problems(
            Plan plan, String node, GatePurpose purpose, Map<String, NodeObservation> view) {
        if (purpose == GatePurpose.VERIFY) {
            return afterInstall(plan, node, view);
        }
        List<GateProblem> problems = beforeInstall(plan, node, view);
        return problems.isEmpty() && leadsOthers(plan, node, view)
                ? List.of(new GateProblem(
                        HoldCode.NOT_OK_TO_STOP,
                        key(plan.member(node).member()) + " has not handed over the leadership yet"))
                : problems;
    }

    /** Whether the leader must step down now: its turn cannot be deferred, and nothing else keeps it from starting. */
    public static boolean stepsDown(RolloutState s, String node, Map<String, NodeObservation> view, Instant now) {
        return s.node(node) instanceof NodeState.Gating gate
                && gate.purpose() == GatePurpose.TAKE_OUT
                && leadsOthers(s.plan(), node, view)
                && beforeInstall(s.plan(), node, view).isEmpty()
                && LeaderDeferral.of(s, node, view, now).isEmpty();
    }

    private static boolean leadsOthers(Plan plan, String node, Map<String, NodeObservation> view) {
        NodeObservation own = view.get(key(plan.member(node).member()));
        return own != null
                && own.master().equals(Optional.of(own.member()))
                && own.voters().orElse(List.of()).size() > 1;
    }

    private static List<GateProblem> beforeInstall(Plan plan, String node, Map<String, NodeObservation> view) {
        List<GateProblem> problems = new ArrayList<>();
        NodeObservation agent = view.get(node);
        if (agent == null) {
            problems.add(silent(node));
        } else if (agent.version().filter(v -> v.compareTo(plan.to()) > 0).isPresent()) {
            problems.add(wrongVersion("the agent of " + node, agent, plan.to(), node));
        }
        String own = plan.member(node).member();
        for (NodeObservation other : coordinators(view)) {
            boolean older =
                    other.version().filter(v -> v.compareTo(plan.to()) < 0).isPresent();
            if (own.isEmpty() && older) {
                problems.add(wrongVersion(other.node(), other, plan.to(), ""));
            } else if (!own.isEmpty() && !own.equals(other.member()) && !other.healthy()) {
                problems.add(new GateProblem(HoldCode.QUORUM, other.node() + " " + other.unhealthyReason()));
            }
        }
        return problems;
    }

    private static List<GateProblem> afterInstall(Plan plan, String node, Map<String, NodeObservation> view) {
        List<GateProblem> problems = new ArrayList<>();
        NodeObservation agent = view.get(node);
        if (agent == null) {
            problems.add(silent(node));
        } else if (!agent.version().equals(Optional.of(plan.to()))) {
            problems.add(wrongVersion("the agent of " + node, agent, plan.to(), node));
        }
        if (runsCoordinator(plan, node)) {
            String key = key(plan.member(node).member());
            NodeObservation coordinator = view.get(key);
            if (coordinator == null || !coordinator.healthy()) {
                problems.add(new GateProblem(
                        HoldCode.NODE_UNHEALTHY,
                        key + " " + (coordinator == null ? "is not connected" : coordinator.unhealthyReason())
                                + "; see 'journalctl -u rota-coordinator' on " + node,
                        node));
            } else if (!coordinator.version().equals(Optional.of(plan.to()))) {
                problems.add(wrongVersion(key, coordinator, plan.to(), node));
            }
        }
        return problems;
    }

    private static GateProblem silent(String node) {
        return new GateProblem(HoldCode.AGENT_SILENT, "the agent of " + node + " is not connected", node);
    }

    private static GateProblem wrongVersion(String program, NodeObservation seen, Version expected, String faulty) {
        return new GateProblem(
                HoldCode.VERSION_WRONG,
                program + " runs " + seen.version().map(Version::text).orElse("an unknown version") + ", not "
                        + expected,
                faulty);
    }
}
