package dev.rota.coordinator.plan.layout;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Estimates phase durations from past rollouts, else from the recipe. Health gate waits count towards verify. */
public record Estimates(Recipe recipe, Map<Phase, Duration> measured, GateSettings gate) {

    public Optional<Duration> of(Phase phase) {
        Optional<PhaseSpec> spec = Optional.ofNullable(recipe.phases().get(phase));
        Optional<Duration> work = spec.isEmpty()
                ? Optional.of(Duration.ZERO)
                : Optional.ofNullable(measured.get(phase)).or(() -> spec.get().estimate());
        return phase == Phase.VERIFY ? work.map(w -> w.plus(gate.initial()).plus(gate.stable())) : work;
    }
}
