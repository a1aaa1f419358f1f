package dev.rota.coordinator.plan;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.ModulesSeen;
import dev.rota.coordinator.domain.Reason;
import dev.rota.coordinator.domain.Release.ArtifactRef;
import dev.rota.coordinator.domain.Reload;
import dev.rota.coordinator.domain.Undo;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes the plan that has modules loaded again while the product runs: all nodes prepare, then one after the other loads and proves itself,
 * and none leaves service. Total: every request ends in a plan or a refusal that says what to do.
 */
public final class ReloadPlanner {

    private final Inventory.Cluster cluster;
    private final Choice choice;
    private final Recipe.Modules modules;
    private final Loading loading;

    private ReloadPlanner(PlanInputs in, PlanRequest request, Choice choice, Recipe.Modules modules) {
        this.cluster = in.cluster();
        this.choice = choice;
        this.modules = modules;
        this.loading = new Loading(in, request, modules, choice.seen());
    }

    /**
     * What is to be loaded, and what the agents say about it.
     *
     * @param names of modules; none: all that have changed
     * @param offered the archive they come from; empty: the files that are installed
     * @param seen by node; a node without an answer is missing
     */
    public record Choice(List<String> names, Optional<ArtifactRef> offered, SortedMap<String, ModulesSeen> seen) {
        /** Copies the collections. */
        public Choice {
            names = List.copyOf(names);
            seen = new TreeMap<>(seen);
        }
    }

    /** Plans it. */
    public static PlanResult plan(PlanInputs in, PlanRequest request, Choice choice) {
        return in.recipe()
                .modules()
                .map(m -> new ReloadPlanner(in, request, choice, m).plan())
                .orElseGet(() -> noModules(in.cluster()));
    }

    /** There is nothing to ask the agents for. */
    public static Refused noModules(Inventory.Cluster cluster) {
        return new Refused(
                RefusalCode.NO_MODULES,
                "the recipe " + cluster.recipe() + " does not say how the product loads modules while it runs; 'rota"
                        + " restart " + cluster.name() + "' restarts the nodes one after the other");
    }

    private PlanResult plan() {
        ModuleSelection selection = new ModuleSelection(cluster.name(), modules.noun(), choice);
        Optional<Refused> refused = loading.refused().or(selection::refused);
        if (refused.isPresent()) {
            return refused.get();
        }
        Reload reload = new Reload(selection.changes(), choice.offered(), Optional.empty());
        return loading.plan(new Loading.Subject(
                reload,
                reasons(reload, selection),
                selection.toCompare(loading.firstTurn()),
                undo(),
                Optional.empty()));
    }

    private List<Reason> reasons(Reload reload, ModuleSelection selection) {
        List<Reason> reasons = new ArrayList<>(selection.differences());
        List<String> names = reload.names();
        reasons.add(new Reason(
                Reason.Code.RELOAD,
                "the product loads " + names.size() + " " + modules.noun() + (names.size() == 1 ? "" : "s")
                        + " again while it runs, and no node leaves service: " + String.join(", ", names),
                true));
        return reasons;
    }

    private List<Undo> undo() {
        Phase first = modules.phases().containsKey(Phase.INSTALL) ? Phase.INSTALL : Phase.RELOAD;
        boolean back = modules.rollback().containsKey(first);
        return List.of(
                new Undo(
                        back,
                        back
                                ? "a node that fails: it loads what it had before again, by itself unless --on-failure hold"
                                : "a node that fails: the recipe does not say how what it had before is loaded again",
                        Optional.empty()),
                new Undo(
                        true,
                        "nodes that have passed their health gate: with --on-failure rollback-all, or by another reload with"
                                + " the files of before",
                        Optional.empty()));
    }
}
