package dev.rota.coordinator.plan;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.Quorum;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applies a request's node selection before another planner runs, and refuses its plan if that would break the quorum or leave a node serving in a full stop. */
public final class AvailabilityPlanner implements Planner {
    private static final Set<Phase> TAKES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);

    private final Planner planner;

    public AvailabilityPlanner(Planner planner) {
        this.planner = planner;
    }

    @Override
    public PlanResult plan(PlanInputs whole, PlanRequest request) {
        NodeSelection selection = request.options().selection();
        Optional<Refused> invalid = invalid(whole, selection);
        if (invalid.isPresent()) {
            return invalid.get();
        }
        PlanInputs in = whole.without(selection);
        PlanResult result = planner.plan(in, request.with(bounded(in, request.options())));
        if (!(result instanceof PlanResult.Planned planned)) {
            return result;
        }
        Plan plan = planned.plan();
        Optional<Refused> refused = stopsExcluded(in, plan)
                .or(() -> breaksQuorum(in, plan, request.options()))
                .or(() -> absentMayServe(plan, in.recipe(), in.observations())
                        .map(why -> new Refused(RefusalCode.NODE_UNKNOWN, why)));
        return refused.isPresent() ? refused.get() : result;
    }

    /**
     * Resolves the bounds for the whole inventory. An excluded node that does not serve takes a slot, but the last slot stays free:
     * otherwise excluding a dead node would achieve nothing.
     */
    private static RolloutOptions bounded(PlanInputs in, RolloutOptions asked) {
        int present = in.cluster().nodes().size();
        int all = present + in.absent().size();
        int max = asked.maxUnavailable().atMost(all);
        int slots = Math.max(Math.min(max, 1), max - excludedOut(in, asked.selection()));
        int min = asked.minServing().atLeast(all);
        return asked.withBounds(
                slots == asked.maxUnavailable().atMost(present) ? asked.maxUnavailable() : CountOrPercent.count(slots),
                min == asked.minServing().atLeast(present) ? asked.minServing() : CountOrPercent.count(min));
    }

    private static int excludedOut(PlanInputs in, NodeSelection selection) {
        return in.absent().size()
                + (int) in.cluster().nodeNames().stream()
                        .filter(n -> !selection.includes(n) && in.status(n) != NodeStatus.SERVING)
                        .count();
    }

    /** Why a plan's full stop might not stop every node, with the remedy. Must be checked again before the plan starts. */
    public static Optional<String> absentMayServe(Plan plan, Recipe recipe, Map<String, NodeObservation> view) {
        return plan.safeguards().absent().stream()
                .filter(node -> stopsTogether(plan, recipe))
                .flatMap(node -> NodeStatus.mayServe(node, view)
                        .map(why -> "a full stop must stop every node, and the status of the excluded node " + node
                                + " is unknown (" + why + "); "
                                + (view.containsKey(node) ? "repair its product" : "start its agent")
                                + " and plan again with it. If its host is switched off for good, run 'rota nodes remove "
                                + node + "'")
                        .stream())
                .findFirst();
    }

    private static Optional<Refused> invalid(PlanInputs in, NodeSelection selection) {
        List<String> known = in.cluster().nodeNames();
        return Stream.concat(selection.only().stream(), selection.excluded().stream())
                .filter(node -> !known.contains(node))
                .map(node -> "'" + node + "' is not a node of " + in.cluster().name() + "; see 'rota nodes'")
                .findFirst()
                .or(() -> in.selected(selection).isEmpty()
                        ? Optional.of("--nodes and --exclude leave no node of "
                                + in.cluster().name())
                        : Optional.empty())
                .map(why -> new Refused(RefusalCode.SELECTION, why));
    }

    /** Nodes that neither form a cluster nor share data can be stopped separately. */
    private static boolean stopsTogether(Plan plan, Recipe recipe) {
        return plan.mode() == Mode.FULL_STOP && (recipe.clustered() || recipe.dataShared());
    }

    private static Optional<Refused> stopsExcluded(PlanInputs in, Plan plan) {
        boolean together = stopsTogether(plan, in.recipe());
        return in.cluster().nodeNames().stream()
                .filter(node -> together && !plan.options().selection().includes(node))
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.SELECTION,
                        "a full stop needs every running node, and " + node
                                + " is excluded; plan without --nodes and --exclude. The mode is a full stop because "
                                + plan.deciding().reasons().stream()
                                        .filter(Reason::decided)
                                        .map(Reason::sentence)
                                        .findFirst()
                                        .orElse("of the plan")));
    }

    private static Optional<Refused> breaksQuorum(PlanInputs in, Plan plan, RolloutOptions asked) {
        if (!plan.safeguards().quorum() || plan.operation().keepsNodesInService()) {
            return Optional.empty();
        }
        Optional<Quorum> quorum = in.quorum();
        if (plan.hops().stream().noneMatch(hop -> hop.mode() == Mode.SOFT)) {
            int size = quorum.map(Quorum::size)
                    .orElse(plan.members().size() + in.absent().size());
            int started =
                    quorum.map(q -> q.voting().size()).orElse(plan.members().size());
            return started > size / 2
                    ? Optional.empty()
                    : Optional.of(
                            new Refused(
                                    RefusalCode.QUORUM,
                                    "a full stop would start only " + started + " of " + size
                                            + " members, too few for a quorum; start the others, or remove dead members from the product"));
        }
        return quorum.map(q -> tooManyAtOnce(in, q, asked).or(() -> lostInTurn(in, q, plan)))
                .orElseGet(
                        () -> Optional.of(
                                "no node reports the voting members, so the quorum cannot be checked; see 'rota-agent observe'"))
                .map(why -> new Refused(RefusalCode.QUORUM, why + ", or accept an outage with --mode full-stop"));
    }

    private static Optional<String> tooManyAtOnce(PlanInputs in, Quorum quorum, RolloutOptions asked) {
        int max = asked.maxUnavailable()
                .atMost(in.cluster().nodes().size() + in.absent().size());
        int spare = quorum.size() - quorum.majority();
        return spare >= 1 && max > spare
                ? Optional.of("--max-unavailable " + max + " would break the quorum, which needs " + quorum.majority()
                        + " of " + quorum.size() + " members; use at most " + spare)
                : Optional.empty();
    }

    /** A node counts as up after its turn; its health gate checks that. */
    private static Optional<String> lostInTurn(PlanInputs in, Quorum now, Plan plan) {
        Quorum quorum = now;
        List<String> stopped = in.stopped();
        for (int i = 0; i < plan.batches().size(); i++) {
            List<String> turn = plan.batches().get(i).lanes().stream()
                    .filter(lane ->
                            lane.steps().stream().anyMatch(step -> !step.undo() && TAKES_OUT.contains(step.phase())))
                    .map(Plan.Lane::node)
                    .toList();
            boolean alreadyDown = plan.hopOf(i).firstBatch() == 0 && stopped.containsAll(turn);
            Optional<String> lost =
                    turn.isEmpty() || alreadyDown || plan.hopOf(i).mode() != Mode.SOFT
                            ? Optional.empty()
                            : quorum.lostWithout(turn);
            if (lost.isPresent()) {
                return Optional.of(lost.get()
                        + (quorum.up().size() < quorum.size()
                                ? ". Start or remove the members that are down"
                                : ". Add a member"));
            }
            quorum = quorum.with(turn);
        }
        return Optional.empty();
    }
}
