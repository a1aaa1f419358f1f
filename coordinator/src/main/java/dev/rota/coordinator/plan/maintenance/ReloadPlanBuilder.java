package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.MonitoringPlanner;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.TurnOrder;
import dev.rota.coordinator.plan.layout.TurnsBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** The checks and plan construction shared by reloads and their rollbacks. */
final class ReloadPlanBuilder {
    private final PlanInputs in;
    private final PlanRequest request;
    private final SortedMap<String, ObservedModules> seen;
    private final SameVersionPlan staying;
    private final GateSettings gate;
    private final ReloadLayout layout;

    /** {@code seen} holds the agents' module lists, by node. {@code back} is set for a rollback. */
    ReloadPlanBuilder(
            PlanInputs in,
            PlanRequest request,
            ModuleSpec modules,
            SortedMap<String, ObservedModules> seen,
            boolean back) {
        this.in = in;
        this.request = request;
        this.seen = seen;
        this.staying = new SameVersionPlan(in, request);
        this.gate = request.options().gate().applyTo(modules.gate(back));
        this.layout = new ReloadLayout(modules, in.measured(), gate);
    }

    /**
     * The contents of a plan.
     *
     * @param toCompare the manual checks that precede the first turn
     * @param rollsBack the rollout that it rolls back, if any
     */
    record Subject(
            Reload reload,
            List<Reason> reasons,
            List<ManualStep> toCompare,
            List<RollbackNote> undo,
            Optional<RollbackSource> rollsBack) {}

    /** Why no plan can be made for the cluster; empty if it is ready. */
    Optional<Refused> refused() {
        return staying.refused(true).or(() -> unlisted(staying.nodes(), seen, "modules", "which modules it has"));
    }

    /** Refuses if a node's agent did not return the requested list. */
    static Optional<Refused> unlisted(
            List<Inventory.Node> nodes, SortedMap<String, ObservedModules> seen, String things, String question) {
        for (String node : nodes.stream().map(Inventory.Node::name).toList()) {
            ObservedModules list = seen.get(node);
            if (list == null) {
                return Optional.of(new Refused(
                        RefusalCode.NODE_SILENT,
                        "the agent of node " + node + " does not report " + question + "; see 'rota why " + node
                                + "', and update the agent if it is an older version"));
            }
            if (!list.code().isEmpty()) {
                return Optional.of(new Refused(
                        list.code(),
                        "the " + things + " of " + node + " cannot be listed: "
                                + (list.problems().isEmpty() ? list.code() : String.join("; ", list.problems()))));
            }
        }
        return Optional.empty();
    }

    /** The index of the batch that changes the first node. Not valid for a rollback. */
    int firstTurn() {
        return layout.firstTurn();
    }

    /** Builds the plan, or refuses invalid canaries. */
    PlanResult plan(Subject subject) {
        List<Inventory.Node> nodes = in.cluster().nodes().stream()
                .filter(n -> !subject.reload().of(n.name()).isEmpty())
                .toList();
        Optional<Refused> noCanary = staying.canaries(nodes);
        if (noCanary.isPresent()) {
            return noCanary.get();
        }
        List<TurnOrder.Turn> turns = TurnOrder.soft(in, request.options(), nodes, false, false, false);
        List<String> order = turns.stream().map(t -> t.nodes().get(0)).toList();
        List<String> canaries = subject.rollsBack().isPresent() ? List.of() : canaries(order, subject.reload());
        List<Batch> batches =
                subject.rollsBack().isPresent() ? layout.rollbackBatches(order) : layout.of(order, canaries);
        TurnsBuilder places = new TurnsBuilder();
        places.add(turns, 0, batches, request.options().canaries().pauseAfter());
        return new Planned(PlanBuilder.of(in, request, in::member)
                .options(request.options().with(monitoringPolicy()).withBounds(CountOrPercent.ONE, CountOrPercent.ONE))
                .gate(gate)
                .turns(places.turns())
                .replicasCompared(false)
                .evidence(Evidence.of(subject.toCompare(), List.of()))
                .basis(PlanBasis.modules(subject.reload(), seen))
                .build(subject.reload(), List.of(hop(subject, canaries)), batches));
    }

    /** No node leaves service, so there is a stability period between turns only if the operator requests one. */
    private MonitoringPolicy monitoringPolicy() {
        MonitoringPolicy o = MonitoringPlanner.of(in, request);
        return new MonitoringPolicy(
                o.probe(),
                o.budget(),
                o.blockers(),
                o.blockedLimit(),
                request.options().monitoring().between(),
                o.known());
    }

    /** The nodes that are the first to load a version of a module. That is only the first node, unless the nodes differ. */
    private static List<String> canaries(List<String> order, Reload reload) {
        Set<String> loaded = new TreeSet<>();
        List<String> canaries = new ArrayList<>();
        for (String node : order) {
            if (loaded.addAll(reload.of(node).stream()
                    .map(c -> c.name() + " " + c.after())
                    .toList())) {
                canaries.add(node);
            }
        }
        return canaries;
    }

    private Reason withWatch(Reason reason, List<String> canaries) {
        if (reason.code() != Reason.Code.RELOAD || gate.stable().isZero()) {
            return reason;
        }
        return new Reason(
                reason.code(),
                reason.sentence() + "; " + NameLists.text(canaries) + (canaries.size() == 1 ? " is" : " are each")
                        + " watched for " + Text.duration(gate.stable()) + " (--stable)",
                true);
    }

    private PlannedHop hop(Subject subject, List<String> canaries) {
        return new PlannedHop(
                staying.version(),
                staying.version(),
                0,
                Mode.SOFT,
                FullStop.STOP_ALL,
                subject.reasons().stream().map(r -> withWatch(r, canaries)).toList(),
                List.of(),
                false,
                staying.artifact(),
                subject.undo(),
                new RollbackPath(
                        subject.rollsBack().isPresent() ? List.of() : layout.rollbackSteps(), Optional.empty(), true),
                subject.rollsBack());
    }
}
