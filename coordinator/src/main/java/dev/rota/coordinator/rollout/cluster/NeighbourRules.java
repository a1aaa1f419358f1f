package dev.rota.coordinator.rollout.cluster;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.HostTurn;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Safety rule 27: the gates of a patched host also protect the other products on it. */
public final class NeighbourRules {
    private final List<Neighbour> neighbours;
    private final Set<String> host;
    private final Map<String, NodeObservation> view;
    private final List<GateProblem> problems = new ArrayList<>();

    private NeighbourRules(List<Neighbour> neighbours, Map<String, NodeObservation> view) {
        this.neighbours = neighbours;
        this.host = HostTurn.nodes(neighbours);
        this.view = view;
    }

    /** Whether the stop of a node needs a fresh check of a neighbour's quorum. */
    public static boolean keepQuorum(RolloutState s, String node) {
        return s.hop().mode() == Mode.SOFT
                && s.plan().neighboursOf(node).stream()
                        .anyMatch(n -> n.group().checks().quorum());
    }

    /** What keeps a gate from passing. In a rollback, which {@code cures} the host, a failing neighbour has no veto on its own stop. */
    public static List<GateProblem> problems(
            RolloutState s, NodeState.Gating gate, Event.GateObserved e, boolean cures) {
        NeighbourRules rules = new NeighbourRules(
                s.plan().neighboursOf(e.node()), e.checkResults().neighbours());
        for (Neighbour n : rules.neighbours) {
            boolean soft = s.hop().mode() == Mode.SOFT;
            if (gate.purpose() == GatePurpose.TAKE_OUT) {
                rules.quorum(n);
                rules.takeOut(n, cures);
            } else if (gate.purpose() == GatePurpose.STOP && gate.phase() == Phase.STOP && soft) {
                rules.quorum(n);
            } else if (gate.purpose() == GatePurpose.VERIFY) {
                rules.verify(n);
            }
        }
        return rules.problems;
    }

    private void quorum(Neighbour n) {
        if (!HostTurn.outage(n, neighbours)) {
            HostTurn.quorumLost(n, host, view).ifPresent(why -> problems.add(new GateProblem(HoldCode.QUORUM, why)));
        }
    }

    private void takeOut(Neighbour n, boolean cures) {
        n.group().nodes().stream().filter(node -> !host.contains(node)).forEach(node -> serves(n, node));
        if (cures
                && Optional.ofNullable(view.get(n.node()))
                        .filter(o -> !o.healthy())
                        .isPresent()) {
            return;
        }
        serving(n).ifPresent(o -> {
            String objection = o.stopObjection().orElse("its agent did not evaluate the check");
            if (n.group().checks().okToStop() && !objection.isEmpty()) {
                add(HoldCode.NOT_OK_TO_STOP, n, n.node() + " is not ok to stop: " + objection);
            }
        });
    }

    private void verify(Neighbour n) {
        serving(n).ifPresent(o -> {
            if (n.group().checks().membersCompared() && o.members().isEmpty()) {
                add(HoldCode.MEMBERS_DISAGREE, n, n.node() + " reports no member list");
            }
            MembershipCheck.disagreements(n.group().nodes(), view)
                    .forEach(why -> add(HoldCode.MEMBERS_DISAGREE, n, why));
            o.smoke().map(SmokeReport::failures).orElse(new TreeMap<>()).forEach((test, cause) -> {
                if (!n.failingTests().contains(test)) {
                    add(HoldCode.SMOKE_FAILED, n, "smoke test '" + test + "' fails on " + n.node() + ": " + cause);
                }
            });
        });
    }

    /** Whether the neighbours' new smoke failures are all tests that ran out of time. */
    public static boolean untested(RolloutState s, Event.GateObserved e) {
        return s.plan().neighboursOf(e.node()).stream()
                .allMatch(
                        n -> Optional.ofNullable(e.checkResults().neighbours().get(n.node()))
                                .flatMap(NodeObservation::smoke)
                                .stream()
                                .flatMap(report -> report.failures().keySet().stream())
                                .allMatch(test -> SmokeReport.inconclusive(test)
                                        || n.failingTests().contains(test)));
    }

    /** The neighbour's observation, if it serves. It must run the release that it was planned with. */
    private Optional<NodeObservation> serving(Neighbour n) {
        Optional<NodeObservation> seen = Optional.ofNullable(view.get(n.node())).filter(NodeObservation::healthy);
        serves(n, n.node());
        seen.filter(o -> !o.version().equals(Optional.of(n.version())))
                .ifPresent(o -> add(
                        HoldCode.VERSION_WRONG,
                        n,
                        "expected version " + n.version() + " on " + n.node() + ", found "
                                + o.version().map(Version::text).orElse("none")));
        return seen;
    }

    private void serves(Neighbour n, String node) {
        NodeObservation o = view.get(node);
        if (o == null) {
            add(HoldCode.AGENT_SILENT, n, "the agent of " + node + " is not responding");
        } else if (!o.healthy()) {
            add(HoldCode.NODE_UNHEALTHY, n, node + " is not serving (" + o.unhealthyReason() + ")");
        }
    }

    private void add(HoldCode code, Neighbour n, String sentence) {
        problems.add(new GateProblem(
                code, "cluster " + n.cluster() + " shares the host of " + n.beside() + ", and " + sentence));
    }
}
