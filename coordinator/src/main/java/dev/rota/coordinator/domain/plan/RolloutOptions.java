package dev.rota.coordinator.domain.plan;

import dev.rota.contract.recipe.GateSettings;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.immutables.value.Value;

/**
 * The options common to all operations, shared by requests, script steps and plans. {@code mode}, {@code gate} and {@code canaries} are
 * input for planners only: a rollout follows the resulting hops, gate and turns, and plans in journal formats 1 to 6 omit the three.
 *
 * @param mode the mode the operator insists on; soft is refused where it is forbidden
 * @param gate changes to the recipe's health gate
 * @param maxUnavailable most nodes out of service at once in soft mode
 * @param minServing fewest nodes in service in soft mode
 * @param canaries the nodes that go first
 * @param failure the response to a failed step
 * @param mixedLimit how long the cluster may run two versions before an alarm
 * @param monitoring external monitoring; the planner adds the configured probe and blockers
 * @param binding the maintenance window; empty to start when applied
 * @param image the image repository to which a Compose service may move; empty if none was named
 * @param selection the nodes to work on
 * @param deferFinalize leave the last finalize phase to {@code rota rollouts finalize}
 * @param watchDrained in a full stop, keep each node drained for the stable time of its health gate
 * @param verify a backup operation makes no backup, but proves the newest one in a drill
 * @param restores set at planning
 * @param commands the operator's commands in each turn
 */
@Value.Builder
public record RolloutOptions(
        Optional<Mode> mode,
        GateOverrides gate,
        CountOrPercent maxUnavailable,
        CountOrPercent minServing,
        Canaries canaries,
        FailurePolicy failure,
        Duration mixedLimit,
        MonitoringPolicy monitoring,
        Optional<WindowBinding> binding,
        String image,
        NodeSelection selection,
        boolean deferFinalize,
        boolean watchDrained,
        boolean verify,
        RestorePolicy restores,
        TurnCommands commands)
        implements WithRolloutOptions {
    /** The default, and longest, mixed-version limit. */
    public static final Duration DEFAULT_MIXED_LIMIT = Duration.ofHours(24);

    /** Every option at its default. */
    public static final RolloutOptions DEFAULT = new RolloutOptions(
            Optional.empty(),
            GateOverrides.NONE,
            CountOrPercent.ONE,
            CountOrPercent.ONE,
            Canaries.NONE,
            FailurePolicy.DEFAULT,
            DEFAULT_MIXED_LIMIT,
            MonitoringPolicy.none(),
            Optional.empty(),
            "",
            NodeSelection.ALL,
            false,
            false,
            false,
            RestorePolicy.UNGUARDED,
            TurnCommands.NONE);

    /** The options that are stored just as they are requested. They need no code in a codec. */
    public static final List<Plain<?>> PLAIN = List.of(
            new Plain<>("mixed_limit_ms", Duration.class, RolloutOptions::mixedLimit, RolloutOptions::withMixedLimit),
            new Plain<>("image", String.class, RolloutOptions::image, RolloutOptions::withImage),
            new Plain<>(
                    "defer_finalize", Boolean.class, RolloutOptions::deferFinalize, RolloutOptions::withDeferFinalize),
            new Plain<>("watch_drained", Boolean.class, RolloutOptions::watchDrained, RolloutOptions::withWatchDrained),
            new Plain<>("verify", Boolean.class, RolloutOptions::verify, RolloutOptions::withVerify));

    /** A boolean, integer, text or duration, with the name of its field in both the request and the journal. */
    public record Plain<T>(
            String field,
            Class<T> type,
            Function<RolloutOptions, T> getter,
            BiFunction<RolloutOptions, T, RolloutOptions> setter) {
        public T get(RolloutOptions options) {
            return getter.apply(options);
        }

        public RolloutOptions set(RolloutOptions options, Object value) {
            return setter.apply(options, type.cast(value));
        }
    }

    /** Health gate settings that replace the recipe's where present. */
    public record GateOverrides(
            Optional<Duration> initial, Optional<Duration> stable, Optional<Duration> retry, Optional<Duration> every) {
        /** Keeps the recipe's settings. */
        public static final GateOverrides NONE =
                new GateOverrides(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /** The effective settings. */
        public GateSettings applyTo(GateSettings recipe) {
            return new GateSettings(
                    initial.orElse(recipe.initial()),
                    stable.orElse(recipe.stable()),
                    retry.orElse(recipe.retry()),
                    every.orElse(recipe.every()));
        }
    }

    public RolloutOptions with(FailurePolicy other) {
        return withFailure(other);
    }

    public RolloutOptions with(MonitoringPolicy other) {
        return withMonitoring(other);
    }

    public RolloutOptions with(WindowBinding other) {
        return withBinding(Optional.of(other));
    }

    public RolloutOptions unbound() {
        return withBinding(Optional.empty());
    }

    public RolloutOptions withBounds(CountOrPercent unavailable, CountOrPercent serving) {
        return withMaxUnavailable(unavailable).withMinServing(serving);
    }

    public RolloutOptions with(NodeSelection other) {
        return withSelection(other);
    }
}
