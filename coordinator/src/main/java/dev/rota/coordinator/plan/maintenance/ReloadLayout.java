package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lays out the batches of a reload. Phases that cannot affect the service run first on all nodes.
 *
 * @param measured how long the phases took before, in rollouts of this kind
 */
record ReloadLayout(ModuleSpec modules, Map<Phase, Duration> measured, GateSettings gate) {
    private static final List<Phase> PREPARE = List.of(Phase.STAGE, Phase.CHECK);
    private static final List<Phase> TURN = List.of(Phase.INSTALL, Phase.RELOAD, Phase.VERIFY);

    /** The batches, for nodes in the order of their turns. Only the canaries wait for the stable time. */
    List<Batch> of(List<String> nodes, List<String> canaries) {
        List<Batch> batches = new ArrayList<>();
        add(batches, "prepare", nodes, PREPARE, false);
        nodes.forEach(n -> add(batches, "reload " + n, List.of(n), TURN, canaries.contains(n)));
        add(batches, "clean up", nodes, List.of(Phase.CLEANUP), false);
        return List.copyOf(batches);
    }

    /**
     * The batches that roll back a reload, for nodes in turn order. There is no check phase: the previous files replace whatever is
     * installed. A stable time passes after the last node, so that it delays no node's rollback.
     */
    List<Batch> rollbackBatches(List<String> nodes) {
        List<Batch> batches = new ArrayList<>();
        for (String node : nodes) {
            boolean last = batches.size() == nodes.size() - 1;
            List<PlannedStep> steps = TURN.stream()
                    .flatMap(p -> modules.phase(p, true).stream())
                    .map(s -> new PlannedStep(
                            s.phase(), s.on(), s.within(), true, s.estimate(), false, false, check(s.phase(), last)))
                    .toList();
            batches.add(new Batch("roll back " + node, List.of(new Lane(node, steps)), true));
        }
        return List.copyOf(batches);
    }

    /** Index of the batch that changes the first node. */
    int firstTurn() {
        return has(Phase.STAGE) || has(Phase.CHECK) ? 1 : 0;
    }

    /** The recipe's dedicated rollback steps for a node. */
    List<PlannedStep> rollbackSteps() {
        return modules.rollback().values().stream()
                .map(s -> new PlannedStep(s.phase(), s.on(), s.within(), true, s.estimate(), true))
                .toList();
    }

    private void add(List<Batch> batches, String title, List<String> nodes, List<Phase> phases, boolean watched) {
        List<PlannedStep> steps = phases.stream()
                .filter(p -> has(p) || p == Phase.VERIFY)
                .map(p -> step(p, check(p, watched)))
                .toList();
        if (!steps.isEmpty()) {
            batches.add(
                    new Batch(title, nodes.stream().map(n -> new Lane(n, steps)).toList(), true));
        }
    }

    private boolean has(Phase phase) {
        return modules.phases().containsKey(phase);
    }

    private HealthCheck check(Phase phase, boolean watched) {
        boolean skipsStableTime =
                phase == Phase.VERIFY && !watched && !gate.stable().isZero();
        return skipsStableTime ? HealthCheck.ONCE : HealthCheck.STABLE;
    }

    private PlannedStep step(Phase phase, HealthCheck check) {
        Optional<PhaseSpec> spec = Optional.ofNullable(modules.phases().get(phase));
        Optional<Duration> work = spec.isEmpty()
                ? Optional.of(Duration.ZERO)
                : Optional.ofNullable(measured.get(phase)).or(() -> spec.get().estimate());
        Optional<Duration> estimate =
                phase == Phase.VERIFY ? work.map(w -> w.plus(gate.initial()).plus(check.stable(gate))) : work;
        return spec.map(s -> new PlannedStep(phase, s.on(), s.within(), true, estimate, false, false, check))
                .orElseGet(() -> new PlannedStep(phase, On.SELF, Duration.ZERO, false, estimate, false, false, check));
    }
}
