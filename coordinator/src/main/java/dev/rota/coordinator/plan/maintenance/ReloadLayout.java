package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.ModuleSpec;
import dev.rota.coordinator.domain.plan.Plan.Batch;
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

    /** The batches, for nodes in the order of their turns. */
    List<Batch> of(List<String> nodes) {
        List<Batch> batches = new ArrayList<>();
        add(batches, "prepare", nodes, PREPARE);
        nodes.forEach(n -> add(batches, "reload " + n, List.of(n), TURN));
        add(batches, "clean up", nodes, List.of(Phase.CLEANUP));
        return List.copyOf(batches);
    }

    /**
     * The batches that roll back a reload, for nodes in turn order. There is no check phase: the previous files replace whatever is
     * installed.
     */
    List<Batch> rollbackBatches(List<String> nodes) {
        List<PlannedStep> steps = TURN.stream()
                .flatMap(p -> modules.phase(p, true).stream())
                .map(s -> new PlannedStep(s.phase(), s.on(), s.within(), true, s.estimate(), false))
                .toList();
        return nodes.stream()
                .map(n -> new Batch("roll back " + n, List.of(new Lane(n, steps)), true))
                .toList();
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

    private void add(List<Batch> batches, String title, List<String> nodes, List<Phase> phases) {
        List<PlannedStep> steps = phases.stream()
                .filter(p -> has(p) || p == Phase.VERIFY)
                .map(this::step)
                .toList();
        if (!steps.isEmpty()) {
            batches.add(
                    new Batch(title, nodes.stream().map(n -> new Lane(n, steps)).toList(), true));
        }
    }

    private boolean has(Phase phase) {
        return modules.phases().containsKey(phase);
    }

    private PlannedStep step(Phase phase) {
        Optional<PhaseSpec> spec = Optional.ofNullable(modules.phases().get(phase));
        Optional<Duration> work = spec.isEmpty()
                ? Optional.of(Duration.ZERO)
                : Optional.ofNullable(measured.get(phase)).or(() -> spec.get().estimate());
        Optional<Duration> estimate =
                phase == Phase.VERIFY ? work.map(w -> w.plus(gate.initial()).plus(gate.stable())) : work;
        return spec.map(s -> new PlannedStep(phase, s.on(), s.within(), true, estimate, false))
                .orElseGet(() -> new PlannedStep(phase, On.SELF, Duration.ZERO, false, estimate, false));
    }
}
