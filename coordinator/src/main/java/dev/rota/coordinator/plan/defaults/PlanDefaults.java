package dev.rota.coordinator.plan.defaults;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.RolloutOptions.GateOverrides;
import java.time.Duration;
import java.util.Optional;

/** A cluster's default plan options. An empty value leaves the option as it is. */
public record PlanDefaults(
        Optional<Mode> mode,
        Optional<CountOrPercent> maxUnavailable,
        Optional<CountOrPercent> minServing,
        Optional<Canaries> canaries,
        GateOverrides gate,
        Optional<FailurePolicy.Then> onFailure,
        Optional<Integer> retries,
        Optional<Duration> retryBackoff,
        boolean deferFinalize,
        boolean watchDrained,
        TurnCommands commands) {
    /** No defaults. */
    public static final PlanDefaults NONE = new PlanDefaults(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            GateOverrides.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            TurnCommands.NONE);

    /** Sets the failure policy, unless these defaults already have one. */
    public PlanDefaults orOnFailure(FailurePolicy.Then then) {
        return new PlanDefaults(
                mode,
                maxUnavailable,
                minServing,
                canaries,
                gate,
                onFailure.or(() -> Optional.of(then)),
                retries,
                retryBackoff,
                deferFinalize,
                watchDrained,
                commands);
    }

    /** The options with every value that is present here replaced. */
    public RolloutOptions applyTo(RolloutOptions o) {
        return new RolloutOptions(
                mode.or(o::mode),
                new GateOverrides(
                        gate.initial().or(o.gate()::initial),
                        gate.stable().or(o.gate()::stable),
                        gate.retry().or(o.gate()::retry),
                        gate.every().or(o.gate()::every)),
                maxUnavailable.orElse(o.maxUnavailable()),
                minServing.orElse(o.minServing()),
                canaries.orElse(o.canaries()),
                new FailurePolicy(
                        retries.orElse(o.failure().retries()),
                        retryBackoff.orElse(o.failure().backoff()),
                        onFailure.orElse(o.failure().then())),
                o.mixedLimit(),
                o.monitoring(),
                o.binding(),
                o.image(),
                o.selection(),
                deferFinalize || o.deferFinalize(),
                watchDrained || o.watchDrained(),
                o.restores(),
                commands.or(o.commands()));
    }

    /**
     * The options without a default that a refusal shows not to apply: canaries in a full stop or with too few nodes, and an automatic
     * rollback where none is possible. Empty if the refusal has another cause.
     */
    public Optional<RolloutOptions> withoutInapplicable(RolloutOptions o, String refusalCode) {
        if (RefusalCode.CANARY.matches(refusalCode) && canaries.equals(Optional.of(o.canaries()))) {
            return Optional.of(o.withCanaries(Canaries.NONE));
        }
        FailurePolicy failure = o.failure();
        if (RefusalCode.NO_WAY_BACK.matches(refusalCode)
                && failure.then() != FailurePolicy.Then.HOLD
                && onFailure.equals(Optional.of(failure.then()))) {
            return Optional.of(
                    o.with(new FailurePolicy(failure.retries(), failure.backoff(), FailurePolicy.Then.HOLD)));
        }
        return Optional.empty();
    }
}
