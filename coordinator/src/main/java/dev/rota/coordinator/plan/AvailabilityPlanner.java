package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.Quorum;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
        Optional<Refused> unassigned = in.topology().refusal();
        if (unassigned.isPresent()) {
            return unassigned.get();
        }
        PlanResult result = planner.plan(in, request.with(bounded(in, request.options())));
        if (!(result instanceof PlanResult.Planned planned)) {
            return result;
        }
        Plan plan = planned.plan();
        Optional<Refused> refused = stopsExcluded(in, plan)
                .or(() -> plan.groups().stream()
                        .flatMap(g -> breaksQuorum(in, plan, g, request.options()).or(() -> tooFew(plan, g)).stream())
                        .findFirst())
                .or(() -> overwritesEdit(in, plan))
                .or(() -> outOfOrder(in, plan))
                .or(() -> absentGoesFirst(in, plan))
                .or(() -> absentMayServe(plan, in.recipe(), in.observations())
                        .map(why -> new Refused(RefusalCode.NODE_UNKNOWN, why)));
        List<String> objections = AvailabilityWarnings.objections(in, takingTurns(plan));
        return refused.isPresent()
                ? refused.get()
                : new PlanResult.Planned(objections.isEmpty() ? plan : plan.withWarnings(objections));
    }

    /** The nodes that a soft hop takes out of service. */
    private static Set<String> takingTurns(Plan plan) {
        return IntStream.range(0, plan.batches().size())
                .filter(i -> plan.hopOf(i).mode() == Mode.SOFT)
                .boxed()
                .flatMap(i -> takenOut(plan.batches().get(i)).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> takenOut(Plan.Batch batch) {
        return batch.lanes().stream()
                .filter(lane ->
                        lane.steps().stream().anyMatch(step -> !step.undo() && TAKES_OUT.contains(step.phase())))
                .map(Plan.Lane::node)
                .toList();
    }

    /** A product that keeps its state in its files rewrites them on every node when the master changes. */
    private static Optional<Refused> overwritesEdit(PlanInputs in, Plan plan) {
        boolean rewrites = in.recipe()
                .configuration()
                .filter(c -> c.rewrites().isPresent() && !c.rewritesAnyLine())
                .isPresent();
        if (!rewrites
                || plan.operation().recovers()
                || Collections.disjoint(takingTurns(plan), NodeStatus.masters(in.observations()))) {
            return Optional.empty();
        }
        Set<String> restarted = takingTurns(plan);
        return in.observations().values().stream()
                .filter(o -> o.answers()
                        && !restarted.contains(o.node())
                        && plan.activation(o.node()).isEmpty())
                .filter(o ->
                        o.configuration().filter(c -> !c.changes().isEmpty()).isPresent())
                .findFirst()
                .map(o -> new Refused(
                        RefusalCode.SELECTION,
                        "the master's handover would make " + o.node() + " rewrite its files and drop a pending edit",
                        "first run 'rota reconfigure " + plan.cluster() + " --nodes " + o.node() + "'"));
    }

    private static Optional<Refused> tooFew(Plan plan, NodeGroup g) {
        if (g.id().equals(GroupId.NONE)
                || g.nodes().size() > g.minServing()
                || g.among(takingTurns(plan)).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Refused(
                RefusalCode.MIN_SERVING,
                g.id().label() + " needs " + g.minServing() + " serving, and only "
                        + (g.nodes().size() - 1) + " would serve during a turn",
                (g.absent() > 0 ? "start the excluded nodes" : "add a node")
                        + ", or accept an outage with --mode full-stop"));
    }

    /** Safety rule 26: no role changes its release while a running node of a role that must go first stays behind. */
    private static Optional<Refused> outOfOrder(PlanInputs in, Plan plan) {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            return Optional.empty();
        }
        Topology topology = in.topology();
        NodeSelection selection = plan.options().selection();
        int direction = Integer.signum(plan.to().compareTo(plan.from()));
        List<String> behind = plan.members().stream()
                .filter(m -> direction * plan.to().compareTo(m.version()) > 0)
                .map(Plan.Member::node)
                .toList();
        Comparator<String> order = Comparator.comparingInt(n -> direction * topology.rank(n));
        Optional<String> last = behind.stream().filter(selection::includes).max(order);
        return behind.stream()
                .filter(n -> !selection.includes(n)
                        && last.filter(l -> order.compare(n, l) < 0).isPresent())
                .findFirst()
                .map(n -> new Refused(
                        RefusalCode.SELECTION,
                        "role " + topology.of(n).role() + " goes before role "
                                + topology.of(last.orElseThrow()).role() + ", and " + n + " does not run " + plan.to()
                                + " yet",
                        "include it, or leave out " + last.orElseThrow()));
    }

    /** The gates do not watch an absent node, which may return with its old release while a later role has its turn. */
    private static Optional<Refused> absentGoesFirst(PlanInputs in, Plan plan) {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            return Optional.empty();
        }
        Topology topology = in.topology();
        List<String> roles = new ArrayList<>(
                in.recipe().clustering().roles().stream().map(NodeRole::name).toList());
        if (plan.to().compareTo(plan.from()) < 0) {
            Collections.reverse(roles);
        }
        int last = plan.members().stream()
                .filter(m -> !m.version().equals(plan.to())
                        && plan.options().selection().includes(m.node()))
                .mapToInt(m -> roles.indexOf(topology.of(m.node()).role()))
                .max()
                .orElse(0);
        return in.absentNodes().stream()
                .filter(n -> Math.max(0, roles.indexOf(topology.id(n).role())) < last)
                .filter(n -> !Optional.ofNullable(in.observations().get(n.name()))
                        .flatMap(in::installed)
                        .equals(Optional.of(plan.to())))
                .findFirst()
                .map(n -> new Refused(
                        RefusalCode.SELECTION,
                        "the excluded node " + n.name() + " may have to go before role " + roles.get(last)
                                + ", and is not known to have "
                                + plan.to(),
                        "include it, or leave out that role. If its host is gone for good, run 'rota nodes remove "
                                + n.name() + "'"));
    }

    /**
     * Resolves the bounds for the whole inventory. An excluded node that does not serve takes a slot, but the last slot stays free:
     * otherwise excluding a dead node would achieve nothing.
     */
    private static RolloutOptions bounded(PlanInputs in, RolloutOptions asked) {
        if (in.recipe().grouped()) {
            return asked;
        }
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
        return plan.mode() == Mode.FULL_STOP
                && (recipe.clustering().clustered() || recipe.clustering().dataShared());
    }

    private static Optional<Refused> stopsExcluded(PlanInputs in, Plan plan) {
        boolean together = stopsTogether(plan, in.recipe());
        return in.cluster().nodeNames().stream()
                .filter(node -> together && !plan.options().selection().includes(node))
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.SELECTION,
                        "a full stop needs every running node, and " + node + " is excluded",
                        "plan without --nodes and --exclude. The mode is a full stop because "
                                + plan.deciding().reasons().stream()
                                        .filter(Reason::decided)
                                        .map(Reason::sentence)
                                        .findFirst()
                                        .orElse("of the plan")));
    }

    private static Optional<Refused> breaksQuorum(PlanInputs in, Plan plan, NodeGroup group, RolloutOptions asked) {
        if (!group.keepsQuorum() || plan.operation().keepsNodesInService()) {
            return Optional.empty();
        }
        Optional<Quorum> quorum = in.topology().quorum(group);
        if (plan.hops().stream().noneMatch(hop -> hop.mode() == Mode.SOFT)) {
            int size = quorum.map(Quorum::size).orElse(group.nodes().size() + group.absent());
            int started =
                    quorum.map(q -> q.voting().size()).orElse(group.nodes().size());
            return started > size / 2
                    ? Optional.empty()
                    : Optional.of(new Refused(
                            RefusalCode.QUORUM,
                            "a full stop would start only " + started + " of " + size + " members"
                                    + group.id().where()
                                    + ", too few for a quorum",
                            "start the others, or remove dead members from the product"));
        }
        return quorum.map(q -> tooManyAtOnce(in, q, asked).or(() -> lostInTurn(in, q, plan, group)))
                .orElseGet(
                        () -> Optional.of(
                                "no node reports the voting members, so the quorum cannot be checked; see 'rota-agent observe'"))
                .map(why -> new Refused(
                        RefusalCode.QUORUM,
                        (group.id().label().isEmpty() ? "" : group.id().label() + ": ") + why
                                + ", or accept an outage with --mode full-stop"));
    }

    private static Optional<String> tooManyAtOnce(PlanInputs in, Quorum quorum, RolloutOptions asked) {
        int max = asked.maxUnavailable()
                .atMost(in.cluster().nodes().size() + in.absent().size());
        int spare = quorum.size() - quorum.majority();
        return spare >= 1 && max > spare && !in.recipe().grouped()
                ? Optional.of("--max-unavailable " + max + " would break the quorum, which needs " + quorum.majority()
                        + " of " + quorum.size() + " members; use at most " + spare)
                : Optional.empty();
    }

    /** A node counts as up after its turn; its health gate checks that. */
    private static Optional<String> lostInTurn(PlanInputs in, Quorum now, Plan plan, NodeGroup group) {
        Quorum quorum = now;
        List<String> stopped = in.stopped();
        for (int i = 0; i < plan.batches().size(); i++) {
            List<String> turn =
                    takenOut(plan.batches().get(i)).stream().filter(group::has).toList();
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
