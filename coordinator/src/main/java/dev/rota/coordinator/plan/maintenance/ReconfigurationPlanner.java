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
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which nodes have a configuration to activate, and how. {@link RestartPlanner} gives them their turns. */
public final class ReconfigurationPlanner {
    private final PlanInputs in;
    private final PlanRequest request;
    private final OperationRequest.Reconfigure choice;
    private final Optional<Past> past;
    private final SortedMap<String, ObservedConfiguration> seen = new TreeMap<>();

    /**
     * The reconfiguration to undo.
     *
     * @param accepted the nodes whose last good files it has become, and that are not rolled back yet
     */
    public record Past(String rollout, Reconfiguration change, Set<String> accepted) {}

    private ReconfigurationPlanner(
            PlanInputs in, PlanRequest request, OperationRequest.Reconfigure choice, Optional<Past> past) {
        this.in = in;
        this.past = past;
        this.request = request;
        this.choice = choice;
        in.observations().values().stream()
                .filter(o -> request.options().selection().includes(o.node()))
                .forEach(o -> o.configuration()
                        .ifPresent(c -> seen.put(
                                o.node(), past.map(p -> toUndo(p, o.node(), c)).orElse(c))));
    }

    /** The node's report as if the files of that reconfiguration were pending edits. A node that it did not concern keeps its edits. */
    private static ObservedConfiguration toUndo(Past past, String node, ObservedConfiguration c) {
        Reconfiguration.Change done = past.change().nodes().get(node);
        if (done == null || done.files().isEmpty()) {
            return c.withChanges(new TreeMap<>(), Optional.empty());
        }
        if (!c.undoable().equals(past.rollout())) {
            return c;
        }
        SortedMap<String, String> files = new TreeMap<>(c.changes());
        files.putAll(done.files());
        return c.withChanges(
                files,
                Stream.concat(Stream.of(done.activation()), c.activation().stream())
                        .max(Comparator.naturalOrder()));
    }

    /** Why a node that has accepted the files cannot return to those before them. */
    private Optional<Refused> withoutPreviousCopy(Past undone) {
        for (String node : undone.accepted()) {
            ObservedConfiguration c = seen.get(node);
            if (c != null && !c.undoable().equals(undone.rollout())) {
                boolean onlySettings = Optional.ofNullable(
                                undone.change().nodes().get(node))
                        .filter(done -> done.files().isEmpty())
                        .isPresent();
                return Optional.of(new Refused(
                        RefusalCode.NO_LAST_GOOD,
                        onlySettings
                                ? undone.rollout() + " activated settings that are in no file of " + node
                                        + "; change them back, and run 'rota reconfigure "
                                        + in.cluster().name() + "'"
                                : node + " has no copy from directly before " + undone.rollout()
                                        + ": its files have changed since, or its agent was older than 1.4.0. 'rota-agent configuration --restore --previous' there restores the copy before the last good one, for 'rota reconfigure "
                                        + in.cluster().name() + "'"));
            }
        }
        return Optional.empty();
    }

    public static PlanResult plan(PlanInputs in, PlanRequest request, OperationRequest.Reconfigure choice) {
        return plan(in, request, choice, Optional.empty());
    }

    /** Plans the return to the files from before a reconfiguration, also on the nodes where they are still pending. */
    public static PlanResult undo(PlanInputs in, PlanRequest request, Past past) {
        return plan(in, request, new OperationRequest.Reconfigure(past.change().restart(), true), Optional.of(past));
    }

    private static PlanResult plan(
            PlanInputs in, PlanRequest request, OperationRequest.Reconfigure choice, Optional<Past> past) {
        boolean revives =
                choice.lastGood() && !in.unanswering().isEmpty() && !in.recipe().acceptsStoppedNodes();
        return new ReconfigurationPlanner(revives ? in.withRecipe(asMember(in.recipe())) : in, request, choice, past)
                .plan();
    }

    /** A node that is down can neither be backed up nor leave. It is started as the member that it still is. */
    private static Recipe asMember(Recipe recipe) {
        Map<Phase, PhaseSpec> phases = new EnumMap<>(recipe.phases());
        phases.keySet().removeAll(Set.of(Phase.BACKUP, Phase.LEAVE, Phase.JOIN));
        return recipe.with(phases);
    }

    private PlanResult plan() {
        Optional<Refused> refused = new SameVersionPlan(in, request)
                .refused(false)
                .or(() -> past.flatMap(this::withoutPreviousCopy))
                .or(this::unfit);
        if (refused.isPresent()) {
            return refused.get();
        }
        SortedMap<String, Activation> needed = new TreeMap<>();
        seen.forEach((node, c) -> activation(node, c).ifPresent(a -> needed.put(node, a)));
        if (needed.isEmpty() && past.isPresent()) {
            return new Refused(
                    RefusalCode.NOTHING_TO_TAKE_BACK,
                    "no node has a file that rollout " + past.get().rollout() + " activated");
        }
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
        Reconfiguration change =
                new Reconfiguration(nodes, choice.restart(), choice.lastGood(), past.map(Past::rollout));
        PlanResult result = RestartPlanner.plan(in, request, change);
        return result instanceof PlanResult.Planned planned
                ? new PlanResult.Planned(explained(planned.plan(), change).withWarnings(laterEdits()))
                : result;
    }

    /** An agent reports its last good copy only while edits are pending. */
    private boolean restorable(ObservedConfiguration c) {
        return c.restorable()
                || past.filter(undone -> undone.rollout().equals(c.undoable())).isPresent();
    }

    private List<String> laterEdits() {
        List<String> nodes = past.stream()
                .flatMap(undone -> undone.accepted().stream())
                .filter(node -> Optional.ofNullable(in.observations().get(node))
                        .flatMap(NodeObservation::configuration)
                        .filter(c -> !c.changes().isEmpty())
                        .isPresent())
                .toList();
        return nodes.isEmpty()
                ? List.of()
                : List.of("it also replaces the edits made since on " + NameLists.text(nodes)
                        + ", and keeps them among the rejected files");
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
            } else if (choice.lastGood() && !c.changes().isEmpty() && !restorable(c)) {
                return Optional.of(new Refused(
                        RefusalCode.NO_LAST_GOOD, node + " has no copy from before the change of " + c.summary()));
            } else if (!c.error().isEmpty() && c.problems().isEmpty() && !(choice.lastGood() && restorable(c))) {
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
                        .filter(c -> c.activation().isPresent() && !restorable(c))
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
