package dev.rota.coordinator.rollout.cluster;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Keeps the product's leader last: a node that is the leader when its turn comes swaps places with the last node of the hop. */
public final class LeaderDeferral {
    /** A leadership that moves after every swap must not stall the rollout. */
    private static final int MAX_PER_TURN = 3;

    private LeaderDeferral() {}

    /** The state with the turns swapped, if the node is the leader and another node can go first. */
    public static Optional<RolloutState> of(
            RolloutState s, String node, Map<String, NodeObservation> view, Instant now) {
        Plan plan = s.plan();
        boolean movable = leads(plan.member(node), view)
                && (!plan.operation().operatesProduct() || !plan.operation().keepsNodesInService())
                && !plan.reloads(node)
                && !plan.options().canaries().nodes().contains(node)
                // SQL steps are tied to the node that was planned first, whose backup holds the dump.
                && !plan.runsSql(s.hop())
                && s.rollbacks().isEmpty()
                && !s.changed(node)
                && s.amendments().stream()
                                .filter(a -> a.kind() == Amendment.Kind.LEADER_DEFERRED && a.batch() == s.batch())
                                .count()
                        < MAX_PER_TURN;
        for (int later = plan.endOf(s.hop()) - 1; movable && later > s.batch(); later--) {
            for (Plan.Lane lane : plan.batches().get(later).lanes()) {
                if (interchangeable(s, node, later, lane) && !leads(plan.member(lane.node()), view)) {
                    return Optional.of(traded(s, node, later, lane.node(), now));
                }
            }
        }
        return Optional.empty();
    }

    /** A healthy node's own report decides whether it is the leader. For any other node, its peers' reports decide. */
    private static boolean leads(Plan.Member member, Map<String, NodeObservation> view) {
        return Optional.ofNullable(view.get(member.node()))
                .filter(NodeObservation::healthy)
                .flatMap(NodeObservation::master)
                .map(member.member()::equals)
                .orElseGet(() -> NodeStatus.isMaster(member.node(), view));
    }

    /** Both must belong to one group. Nodes whose turns run in parallel must share a zone. */
    private static boolean interchangeable(RolloutState s, String node, int later, Plan.Lane other) {
        Plan plan = s.plan();
        if (!phases(s.lane(node)).equals(phases(other.steps()))
                || s.leftOut(other.node())
                || plan.safeguards().groups().stream().anyMatch(g -> g.has(node) != g.has(other.node()))) {
            return false;
        }
        if (!plan.operation().operatesProduct()) {
            return SelfUpgradeRules.runsCoordinator(plan, other.node());
        }
        boolean alone = plan.batches().get(s.batch()).lanes().size() == 1
                && plan.batches().get(later).lanes().size() == 1;
        return alone
                || plan.member(node).zone().equals(plan.member(other.node()).zone());
    }

    /** A migration that runs once stays with the first turn, whichever node takes it. */
    private static List<Phase> phases(List<Plan.PlannedStep> steps) {
        return steps.stream()
                .map(Plan.PlannedStep::phase)
                .filter(p -> p != Phase.MIGRATE)
                .toList();
    }

    private static RolloutState traded(RolloutState s, String leader, int later, String other, Instant now) {
        UnaryOperator<String> swap = name -> name.equals(leader) ? other : name.equals(other) ? leader : name;
        List<Plan.Batch> batches = new ArrayList<>(s.plan().batches());
        for (int index : List.of(s.batch(), later)) {
            Plan.Batch b = batches.get(index);
            List<Plan.Lane> lanes = b.lanes().stream()
                    .map(l -> new Plan.Lane(swap.apply(l.node()), l.steps()))
                    .toList();
            batches.set(index, new Plan.Batch(renamed(b.title(), swap), lanes, b.safePoint()));
        }
        List<Turns.Place> order = s.plan().turns().order().stream()
                .map(p -> p.batch() == s.batch() || p.batch() == later ? moved(p, swap, leader) : p)
                .toList();
        Plan plan =
                s.plan().reordered(batches, new Turns(order, s.plan().turns().pausesBefore()));
        String sentence = leader + " is now the leader, so it trades turns with " + other;
        return s.amended(plan, new Amendment(Amendment.Kind.LEADER_DEFERRED, s.batch(), "", now, sentence))
                .with(s.facts().notBackedUp(leader))
                .with(leader, new NodeState.Waiting())
                .with(other, new NodeState.Waiting().begin());
    }

    private static Turns.Place moved(Turns.Place place, UnaryOperator<String> swap, String leader) {
        String node = swap.apply(place.node());
        return node.equals(leader)
                ? new Turns.Place(
                        place.batch(), node, Turns.Why.MASTER, "deferred: it became the master after planning")
                : new Turns.Place(place.batch(), node, place.why(), renamed(place.sentence(), swap));
    }

    private static String renamed(String text, UnaryOperator<String> swap) {
        return Arrays.stream(text.split("(?<=[ ,])|(?=[ ,])", -1)).map(swap).collect(Collectors.joining());
    }
}
