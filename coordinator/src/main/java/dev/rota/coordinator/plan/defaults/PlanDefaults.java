package dev.rota.coordinator.plan.defaults;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.option.PlanOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A cluster's default plan options.
 *
 * @param values as {@link PlanOption#get} spells them, in the order of the options
 */
public record PlanDefaults(Map<PlanOption, String> values) {
    public static final PlanDefaults NONE = new PlanDefaults(Map.of());

    public PlanDefaults {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    public Optional<String> value(PlanOption option) {
        return Optional.ofNullable(values.get(option));
    }

    public PlanDefaults only(Predicate<PlanOption> kept) {
        Map<PlanOption, String> some = new TreeMap<>(values);
        some.keySet().removeIf(kept.negate());
        return new PlanDefaults(some);
    }

    public Optional<Canaries> canaries() {
        return value(PlanOption.CANARY)
                .map(count ->
                        new Canaries(Integer.parseInt(count), List.of(), values.containsKey(PlanOption.PAUSE_AFTER)));
    }

    public Optional<FailurePolicy.Then> onFailure() {
        return value(PlanOption.ON_FAILURE).flatMap(FailurePolicy.Then::of);
    }

    /** Sets the failure policy, unless these defaults already have one. It may be one that no request can ask for. */
    public PlanDefaults orOnFailure(FailurePolicy.Then then) {
        Map<PlanOption, String> more = new TreeMap<>(values);
        more.putIfAbsent(PlanOption.ON_FAILURE, then.label());
        return new PlanDefaults(more);
    }

    /**
     * The options without a default that a refusal shows not to apply: canaries in a full stop or with too few nodes, and an automatic
     * rollback where none is possible. Empty if the refusal has another cause.
     */
    public Optional<RolloutOptions> withoutInapplicable(RolloutOptions o, String refusalCode) {
        if (RefusalCode.CANARY.matches(refusalCode) && canaries().equals(Optional.of(o.canaries()))) {
            return Optional.of(o.withCanaries(Canaries.NONE));
        }
        FailurePolicy failure = o.failure();
        if (RefusalCode.NO_WAY_BACK.matches(refusalCode)
                && failure.then() != FailurePolicy.Then.HOLD
                && onFailure().equals(Optional.of(failure.then()))) {
            return Optional.of(o.with(failure.then(FailurePolicy.Then.HOLD)));
        }
        return Optional.empty();
    }
}
