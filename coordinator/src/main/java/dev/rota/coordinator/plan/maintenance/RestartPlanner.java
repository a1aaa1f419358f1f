package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.plan.AvailabilityWarnings;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.layout.AvailabilityBounds;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.layout.EarlyReturn;
import dev.rota.coordinator.plan.layout.Estimates;
import dev.rota.coordinator.plan.layout.TurnOrder;
import dev.rota.coordinator.plan.layout.TurnsBuilder;
import dev.rota.coordinator.plan.mode.ModeDecision;
import dev.rota.coordinator.plan.upgrade.RollbackPaths;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Plans a restart of every node with its installed release. Returns a plan or an actionable refusal. */
public final class RestartPlanner {
    /** Phases whose rollback actions concern another release, and so do not apply to a restart. */
    private static final Set<Phase> INSTALLS = EnumSet.of(Phase.STAGE, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE);

    private static final Set<Phase> OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);

    private final PlanInputs in;
    private final PlanRequest request;
    private final Optional<Patching> patching;
    private final Recipe recipe;
    private final List<Inventory.Node> nodes;
    private final Operation operation;
    private final SameVersionPlan staying;
    private final AvailabilityBounds bounds;
    private final GateSettings gate;
    private final Estimates estimates;

    private RestartPlanner(
            PlanInputs in,
            PlanRequest request,
            Operation operation,
            List<Inventory.Node> nodes,
            Optional<Patching> patching) {
        this.in = in;
        this.request = request;
        this.patching = patching;
        this.recipe = patching.map(Patching::recipe).orElse(in.recipe());
        this.nodes = nodes;
        this.operation = operation;
        this.staying = new SameVersionPlan(in, request);
        this.bounds =
                AvailabilityBounds.of(request.options(), in.cluster().nodes().size());
        this.gate = request.options().gate().applyTo(operation.gate(recipe));
        this.estimates = new Estimates(recipe, in.measured(), gate);
    }

    /**
     * The operating system updates to install while the product is stopped.
     *
     * @param recipe the product's recipe, merged with the phases of the operating system's recipe
     * @param nodes the affected nodes, at least one
     * @param unsure what the agents could not determine
     * @param manualSteps other package updaters, which an operator must suspend during the patch
     */
    record Patching(
            Recipe recipe,
            List<Inventory.Node> nodes,
            List<Neighbour> neighbours,
            Patch patch,
            List<Reason> unsure,
            List<String> manualSteps,
            List<String> warnings) {}

    /** Plans a restart. It is a full stop only if the operator requests one, or if the service is already down. */
    public static PlanResult plan(PlanInputs in, PlanRequest request) {
        return new RestartPlanner(
                        in,
                        request,
                        new Operation.Restart(),
                        in.selected(request.options().selection()),
                        Optional.empty())
                .plan();
    }

    /** Plans a restart that also updates the operating systems. */
    static PlanResult plan(PlanInputs in, PlanRequest request, Patching patching) {
        return new RestartPlanner(in, request, patching.patch(), patching.nodes(), Optional.of(patching)).plan();
    }

    /** Plans a full stop in which the nodes are backed up. */
    static PlanResult planBackup(PlanInputs in, PlanRequest request) {
        return new RestartPlanner(
                        in, request, new Operation.Backup(true), in.cluster().nodes(), Optional.empty())
                .plan();
    }

    /** Plans the turns of a reconfiguration. */
    static PlanResult plan(PlanInputs in, PlanRequest request, Reconfiguration change) {
        List<Inventory.Node> nodes = in.cluster().nodes().stream()
                .filter(n -> change.nodes().containsKey(n.name()))
                .toList();
        return new RestartPlanner(in, request, change, nodes, Optional.empty()).plan();
    }

    private PlanResult plan() {
        boolean serves = operation.keepsNodesInService();
        boolean backsUp = operation instanceof Operation.Backup;
        boolean stop = backsUp
                || (!serves
                        && request.options().mode().map(Mode.FULL_STOP::equals).orElseGet(this::alreadyDown));
        Optional<Refused> refused = staying.refused(false)
                .or(() -> staying.canaries(nodes))
                .or(() -> serves ? Optional.empty() : stop ? noCanaries() : outage());
        if (refused.isPresent()) {
            return refused.get();
        }
        FullStop strategy = backsUp ? FullStop.STOP_ALL : BatchLayout.strategy(recipe, nodes.size());
        List<Neighbour> neighbours = patching.map(Patching::neighbours).orElse(List.of());
        Optional<ReconfigurationLayout> activation = operation instanceof Reconfiguration change
                ? Optional.of(new ReconfigurationLayout(change, estimates))
                : Optional.empty();
        List<TurnOrder.Turn> turns = stop
                ? TurnOrder.fullStop(in, nodes)
                : activation
                        .map(a -> a.turns(in, request.options(), nodes))
                        .orElseGet(
                                () -> TurnOrder.soft(in, request.options(), nodes, neighbours.isEmpty(), false, false));
        List<List<String>> order = turns.stream().map(TurnOrder.Turn::nodes).toList();
        List<String> oneByOne = order.stream().flatMap(List::stream).toList();
        // The products on shared hosts may depend on each other in any order.
        List<Topology.Wave> waves = neighbours.isEmpty()
                ? in.topology().waves(oneByOne)
                : List.of(new Topology.Wave(GroupId.NONE, oneByOne, true));
        BatchLayout.Scope scope = new BatchLayout.Scope(operation.kind(), in.stopped(), false, Set.of());
        List<Batch> batches = stop
                ? BatchLayout.fullStop(recipe, strategy, oneByOne, waves, estimates, scope)
                : BatchLayout.soft(recipe, order, estimates, scope);
        if (activation.isPresent()) {
            batches = activation.get().adapted(batches);
        }
        if (stop) {
            batches = EarlyReturn.of(batches, recipe, request.options(), waves.size() == 1, !operation.recovers());
        }
        TurnsBuilder places = new TurnsBuilder();
        places.add(turns, 0, batches, !stop && request.options().canaries().pauseAfter());
        List<String> warnings = new ArrayList<>();
        if (!serves) {
            warnings.addAll(in.survey().warnings(nodes));
            warnings.addAll(AvailabilityWarnings.of(in, nodes, false));
        }
        patching.ifPresent(p -> warnings.addAll(p.warnings()));
        PlanBuilder builder = PlanBuilder.of(in, request, in::member).gate(gate);
        return new Planned((serves ? builder.replicasCompared(false) : builder)
                .neighbours(neighbours)
                .turns(places.turns())
                .evidence(Evidence.of(manualSteps(batches), warnings))
                .basis(PlanBasis.stopped(in.stopped()))
                .build(operation, List.of(hop(stop, strategy)), batches));
    }

    /** Whether a full stop would only start nodes. */
    private boolean alreadyDown() {
        return patching.isEmpty()
                && nodes.stream().map(Inventory.Node::name).allMatch(in.stopped()::contains)
                && (!recipe.clustering().clustered()
                        || (in.absent().isEmpty()
                                && nodes.size() == in.cluster().nodes().size()));
    }

    private Optional<Refused> noCanaries() {
        return request.options().canaries().any()
                ? Optional.of(new Refused(
                        RefusalCode.CANARY,
                        "a full stop has no canaries, because it stops all nodes; plan without --canary"))
                : Optional.empty();
    }

    /** Refuses a soft restart that violates the bounds or would cause an outage. The operator must accept an outage explicitly. */
    private Optional<Refused> outage() {
        boolean stopsNone = operation instanceof Reconfiguration change
                && recipe.clustering().clustered()
                && in.observations().values().stream().anyMatch(NodeObservation::healthy)
                && change.nodes().entrySet().stream()
                        .allMatch(e -> e.getValue().activation() == Activation.RELOAD
                                || in.status(e.getKey()) == NodeStatus.STOPPED);
        if (stopsNone || !ModeDecision.notClustered(in, request).decided()) {
            return bounds.refused(in.cluster().nodes().size());
        }
        String why = in.recipe().clustering().clustered()
                ? "fewer than two nodes of " + in.cluster().name() + " serve"
                : in.recipe().name() + " does not run as a cluster";
        return Optional.of(new Refused(
                RefusalCode.OUTAGE,
                why + ", so a " + (patching.isPresent() ? "patch" : "restart")
                        + " causes an outage; to accept that, run 'rota " + operation.label() + " "
                        + in.cluster().name()
                        + (operation instanceof Reconfiguration r
                                ? (r.lastGood() ? " --last-good" : "") + (r.restart() ? " --restart" : "")
                                : "")
                        + " --mode full-stop'"));
    }

    private PlannedHop hop(boolean stop, FullStop strategy) {
        Version version = staying.version();
        ArtifactRef artifact = staying.artifact();
        List<Reason> reasons = new ArrayList<>();
        reasons.add(
                operation instanceof Operation.Backup
                        ? new Reason(
                                Code.BACKUP, "the backup of " + recipe.name() + " needs a stop, to be consistent", true)
                        : ModeDecision.operatorChoice(request));
        if (!reasons.get(0).decided()) {
            reasons.add(ModeDecision.notClustered(in, request));
        }
        String kept = "nodes restart with version " + version;
        reasons.add(new Reason(
                Code.RESTART,
                patching.map(p -> packages(p) + "; " + kept).orElse("nothing is installed: " + kept),
                !stop));
        patching.ifPresent(p -> reasons.addAll(p.unsure()));
        List<PlannedStep> back = RollbackPaths.steps(in, recipe, estimates).stream()
                .filter(s -> !INSTALLS.contains(s.phase()))
                .toList();
        Optional<ArtifactRef> known =
                Optional.of(artifact).filter(a -> !a.fileName().isEmpty());
        return new PlannedHop(
                version,
                version,
                0,
                stop ? Mode.FULL_STOP : Mode.SOFT,
                strategy,
                reasons,
                List.of(),
                false,
                artifact,
                undo(stop),
                new RollbackPath(back, known, true),
                Optional.empty());
    }

    /** The manual step to suspend other package updaters. It is due before the first node leaves service. */
    private List<ManualStep> manualSteps(List<Batch> batches) {
        List<String> lines = patching.map(Patching::manualSteps).orElse(List.of());
        if (lines.isEmpty()) {
            return List.of();
        }
        int first = 0;
        while (batches.get(first).steps().noneMatch(s -> OUT.contains(s.phase()))) {
            first++;
        }
        return List.of(new ManualStep(
                "m1",
                first,
                "make sure that nothing else updates packages while the nodes are patched",
                lines,
                Optional.empty()));
    }

    private static String packages(Patching p) {
        long count = p.patch().packages().values().stream()
                .flatMap(List::stream)
                .map(Reload.Change::name)
                .distinct()
                .count();
        return count == 0
                ? "no package is updated"
                : count + (count == 1 ? " package is" : " packages are") + " updated while the product is stopped";
    }

    private List<RollbackNote> undo(boolean stop) {
        RollbackNote stays = patching.isEmpty()
                ? new RollbackNote(true, "the release and the data are unchanged", Optional.empty())
                : new RollbackNote(
                        false,
                        "updated packages keep their new versions, even on a node that is rolled back",
                        Optional.empty());
        RollbackNote node = new RollbackNote(
                !stop,
                stop
                        ? "a full stop cannot be rolled back node by node"
                        : "a node whose turn fails can be returned to service with 'rota rollouts rollback', or automatically with --on-failure rollback-node",
                Optional.empty());
        return List.of(stays, node);
    }
}
