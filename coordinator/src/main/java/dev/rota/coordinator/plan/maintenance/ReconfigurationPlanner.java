package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Configuration;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides which nodes have a configuration to activate, and how. {@link RestartPlanner} gives them their turns. */
public final class ReconfigurationPlanner {
    private final PlanInputs in;
    private final PlanRequest request;
    private final OperationRequest.Reconfigure choice;
    private final SortedMap<String, ObservedConfiguration> seen = new TreeMap<>();

    private ReconfigurationPlanner(PlanInputs in, PlanRequest request, OperationRequest.Reconfigure choice) {
        this.in = in;
        this.request = request;
        this.choice = choice;
        in.observations().values().stream()
                .filter(o -> request.options().selection().includes(o.node()))
                .forEach(o -> o.configuration().ifPresent(c -> seen.put(o.node(), c)));
    }

    public static PlanResult plan(PlanInputs in, PlanRequest request, OperationRequest.Reconfigure choice) {
        boolean revives =
                choice.lastGood() && !in.unanswering().isEmpty() && !in.recipe().acceptsStoppedNodes();
        return new ReconfigurationPlanner(revives ? in.withRecipe(asMember(in.recipe())) : in, request, choice).plan();
    }

    /** A node that is down can neither be backed up nor leave. It is started as the member that it still is. */
    private static Recipe asMember(Recipe recipe) {
        Map<Phase, PhaseSpec> phases = new EnumMap<>(recipe.phases());
        phases.keySet().removeAll(Set.of(Phase.BACKUP, Phase.LEAVE, Phase.JOIN));
        return recipe.with(phases);
    }

    private PlanResult plan() {
        Optional<Refused> refused =
                new SameVersionPlan(in, request).refused(false).or(this::unfit);
        if (refused.isPresent()) {
            return refused.get();
        }
        SortedMap<String, Activation> needed = new TreeMap<>();
        seen.forEach((node, c) -> activation(node, c).ifPresent(a -> needed.put(node, a)));
        if (needed.isEmpty()) {
            return new Refused(
                    RefusalCode.NOTHING_CHANGED,
                    choice.lastGood()
                            ? "there is no pending edit to undo on " + NameLists.text(seen.keySet())
                            : "no change of the configuration awaits activation on " + NameLists.text(seen.keySet()));
        }
        boolean stops = request.options().mode().equals(Optional.of(Mode.FULL_STOP))
                && !needed.values().stream().allMatch(Activation.RELOAD::equals);
        Optional<String> master = NodeStatus.masters(in.observations()).stream()
                .filter(node -> !choice.lastGood()
                        && Optional.ofNullable(in.observations().get(node))
                                .flatMap(NodeObservation::configuration)
                                .flatMap(ObservedConfiguration::activation)
                                .equals(Optional.of(Activation.MASTER_FIRST)))
                .filter(node -> !needed.containsKey(node) || (stops && seen.size() > 1))
                .findFirst();
        if (master.isPresent()) {
            return new Refused(
                    RefusalCode.SELECTION,
                    "the master " + master.get()
                            + " must restart first and keep its role; include it, and use --mode soft");
        }
        if (stops && !needed.containsValue(Activation.MASTER_FIRST)) {
            (in.recipe().clustering().clustered() ? seen : needed)
                    .keySet()
                    .forEach(node -> needed.put(node, Activation.RESTART));
        }
        SortedMap<String, Reconfiguration.Change> nodes = new TreeMap<>();
        needed.forEach((node, activation) -> {
            ObservedConfiguration c = Objects.requireNonNull(seen.get(node));
            nodes.put(
                    node,
                    new Reconfiguration.Change(
                            activation, c.digest(), c.changes(), choice.lastGood() ? List.of() : c.pending()));
        });
        Reconfiguration change = new Reconfiguration(nodes, choice.restart(), choice.lastGood());
        PlanResult result = RestartPlanner.plan(in, request, change);
        return result instanceof PlanResult.Planned planned
                ? new PlanResult.Planned(explained(planned.plan(), change))
                : result;
    }

    private Optional<Refused> unfit() {
        for (String node : in.selected(request.options().selection()).stream()
                .map(Inventory.Node::name)
                .toList()) {
            ObservedConfiguration c = seen.get(node);
            if (c == null || in.recipe().configuration().isEmpty()) {
                return Optional.of(new Refused(
                        RefusalCode.RECIPE_UNFIT,
                        "the recipe names no configuration files for the installation on " + node + "; 'rota restart "
                                + in.cluster().name() + "' activates edits without checking them"));
            } else if (choice.lastGood() && !c.changes().isEmpty() && !c.restorable()) {
                return Optional.of(new Refused(
                        RefusalCode.NO_LAST_GOOD, node + " has no copy from before the change of " + c.summary()));
            } else if (!c.error().isEmpty() && c.problems().isEmpty() && !(choice.lastGood() && c.restorable())) {
                return Optional.of(new Refused(
                        RefusalCode.QUERY_FAILED,
                        "the configuration of " + node + " could not be checked: " + c.error()));
            }
        }
        List<String> invalid = ConfigurationWarnings.byText(seen, c -> c.problems().stream());
        return invalid.isEmpty() || choice.lastGood()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.CONFIGURATION_INVALID,
                        "nothing was activated, because the configuration is invalid on " + NameLists.sentences(invalid)
                                + ". The files are still in place: correct them, or see 'rota recover "
                                + in.cluster().name() + "'"));
    }

    private Optional<Activation> activation(String node, ObservedConfiguration c) {
        if (choice.lastGood() ? c.changes().isEmpty() : c.activation().isEmpty()) {
            return Optional.empty();
        }
        Activation needed = choice.lastGood() && !c.loaded()
                ? Activation.RELOAD
                : c.activation().orElse(Activation.RESTART);
        boolean possible = switch (needed) {
            case RELOAD -> !choice.restart() && in.status(node) == NodeStatus.SERVING;
            case RESTART -> true;
            case MASTER_FIRST ->
                !choice.lastGood()
                        && NodeStatus.isMaster(node, in.observations())
                        && in.recipe()
                                .configuration()
                                .flatMap(Configuration::restartMaster)
                                .isPresent();
        };
        return Optional.of(possible ? needed : Activation.RESTART);
    }

    /** Replaces what a restart's plan says about its mode and its rollback. */
    private Plan explained(Plan plan, Reconfiguration change) {
        PlannedHop hop = plan.hops().get(0);
        List<Reason> reasons = change.keepsNodesInService()
                ? List.of(new Reason(Reason.Code.RELOAD, "no node needs a restart", true))
                : hop.reasons();
        List<String> without = change.nodes().keySet().stream()
                .filter(node -> Optional.ofNullable(seen.get(node))
                        .filter(c -> c.activation().isPresent() && !c.restorable())
                        .isPresent())
                .toList();
        RollbackNote note = new RollbackNote(
                without.isEmpty(),
                !without.isEmpty()
                        ? "not possible on " + NameLists.text(without) + ": there is no copy from before this change"
                        : choice.lastGood()
                                ? "the replaced files are kept beside the originals"
                                : change.rollbackObstacle(hop.mode()).isPresent()
                                        ? "a failure holds the full stop; 'rota recover " + plan.cluster()
                                                + "' then shows how to return to the last good files"
                                        : "a node that fails can return to its last good files; the rejected ones are kept beside them",
                Optional.empty());
        return plan.withHops(List.of(new PlannedHop(
                hop.from(),
                hop.to(),
                0,
                hop.mode(),
                hop.strategy(),
                reasons,
                List.of(),
                false,
                hop.artifact(),
                List.of(note),
                hop.rollbackPath(),
                Optional.empty())));
    }
}
