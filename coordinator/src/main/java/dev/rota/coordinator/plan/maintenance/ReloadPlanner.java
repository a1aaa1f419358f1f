package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.monitoring.LoginCoverage;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Plans a module reload. All nodes prepare, then each loads and is verified in turn without leaving service. Returns a
 * plan or an actionable refusal.
 */
public final class ReloadPlanner {

    private final PlanInputs in;
    private final PlanRequest request;
    private final Inventory.Cluster cluster;
    private final Choice choice;
    private final ModuleSpec modules;
    private final ReloadPlanBuilder loading;

    private ReloadPlanner(PlanInputs in, PlanRequest request, Choice choice, ModuleSpec modules) {
        this.in = in;
        this.request = request;
        this.cluster = in.cluster();
        this.choice = choice;
        this.modules = modules;
        this.loading = new ReloadPlanBuilder(in, request, modules, choice.seen(), false);
    }

    /**
     * The modules to load, and the agents' reports.
     *
     * @param names the module names; empty for all that have changed
     * @param offered the archive that holds the modules; empty to use the installed files
     * @param seen by node; a node without an answer is missing
     */
    public record Choice(List<String> names, Optional<ArtifactRef> offered, SortedMap<String, ObservedModules> seen) {
        public Choice {
            names = List.copyOf(names);
            seen = new TreeMap<>(seen);
        }
    }

    public static PlanResult plan(PlanInputs in, PlanRequest request, Choice choice) {
        return in.recipe()
                .modules()
                .map(m -> new ReloadPlanner(in, request, choice, m).plan())
                .orElseGet(() -> noModules(in.cluster()));
    }

    /** The refusal for a recipe that cannot reload modules. */
    public static Refused noModules(Inventory.Cluster cluster) {
        return new Refused(
                RefusalCode.NO_MODULES,
                "the recipe " + cluster.recipe() + " does not define how to reload modules; use 'rota restart "
                        + cluster.name() + "' for a rolling restart");
    }

    private PlanResult plan() {
        ModuleSelection selection = new ModuleSelection(cluster.name(), modules.noun(), choice);
        Optional<Refused> refused = loading.refused().or(selection::refused);
        if (refused.isPresent()) {
            return refused.get();
        }
        Reload reload = new Reload(selection.changes(), choice.offered(), Optional.empty());
        PlanResult result = loading.plan(new ReloadPlanBuilder.Subject(
                reload,
                reasons(reload, selection),
                selection.toCompare(loading.firstTurn()),
                undo(selection.irreplaceable()),
                Optional.empty()));
        return result instanceof PlanResult.Planned planned
                ? new PlanResult.Planned(withLoginQuestion(planned.plan(), reload))
                : result;
    }

    /** An operator who is present takes the place of a missing login test, unless the plan pauses there anyway. */
    private Plan withLoginQuestion(Plan plan, Reload reload) {
        boolean attended = request.operation() instanceof OperationRequest.Reload asked && asked.attended();
        if (!attended
                || reload.changes().size() < 2
                || request.options().canaries().pauseAfter()
                || request.options().binding().isPresent()) {
            return plan;
        }
        String first = plan.batches().get(loading.firstTurn()).lanes().get(0).node();
        List<NodeObservation> own =
                Stream.ofNullable(in.observations().get(first)).toList();
        if (LoginCoverage.untested(in.recipe(), cluster.name(), own, any -> true)
                .isEmpty()) {
            return plan;
        }
        ManualStep question = new ManualStep(
                "",
                loading.firstTurn() + 1,
                "check that users can log in on " + first + ", which Rota does not test",
                List.of("If they cannot, do not confirm, and undo the reload:", "rota rollback " + cluster.name()),
                Optional.empty());
        return plan.withManual(Stream.concat(plan.evidence().manual().stream(), Stream.of(question))
                .toList());
    }

    private List<Reason> reasons(Reload reload, ModuleSelection selection) {
        List<Reason> reasons = new ArrayList<>(selection.differences());
        List<String> names = reload.names();
        reasons.add(new Reason(
                Reason.Code.RELOAD,
                "no node leaves service to reload " + names.size() + " " + modules.noun()
                        + (names.size() == 1 ? "" : "s") + ": " + String.join(", ", names),
                true));
        return reasons;
    }

    private List<RollbackNote> undo(List<String> irreplaceable) {
        if (modules.phases().containsKey(Phase.STAGE) && choice.offered().isEmpty()) {
            return List.of(new RollbackNote(
                    false,
                    "the previous files were not kept, because they were replaced before the rollout started",
                    Optional.empty()));
        }
        if (!irreplaceable.isEmpty()) {
            return List.of(new RollbackNote(
                    false, "no file has the running code of " + NameLists.text(irreplaceable), Optional.empty()));
        }
        Phase first = modules.phases().containsKey(Phase.INSTALL) ? Phase.INSTALL : Phase.RELOAD;
        boolean back = modules.rollback().containsKey(first);
        return List.of(
                new RollbackNote(
                        back,
                        back
                                ? "a node that fails reloads its previous modules, automatically unless --on-failure is hold"
                                : "the recipe does not define how to reload the previous modules (modules: rollback)",
                        Optional.empty()),
                new RollbackNote(
                        true,
                        "nodes that passed their health gate can be rolled back with --on-failure rollback-all, or by reloading the previous files",
                        Optional.empty()));
    }
}
