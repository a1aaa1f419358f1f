package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the token that tells two executions with the same step id apart. It depends on committed state only, so every leader derives
 * the same one. Agents store tokens: changing the derivation would fail the steps that are in flight while Rota is upgraded.
 */
final class ExecutionTokens {
    private static final int PLAN_DIGITS = 12;
    private static final Pattern TOKEN = Pattern.compile(".*-(\\d{1,18})");

    private ExecutionTokens() {}

    /** The token of a step in progress; empty if the rollout does not wait for that step. */
    static Optional<String> awaited(RolloutState rollout, StepKey key) {
        return rollout.nodes().get(key.node()) instanceof NodeState.Working w
                        && w.phase() == key.phase()
                        && w.attempt() == key.attempt()
                ? Optional.of(of(rollout, w.since()))
                : Optional.empty();
    }

    /** The token of a step in progress or with a recorded result. */
    static Optional<String> recorded(RolloutState rollout, StepKey key) {
        return awaited(rollout, key)
                .or(() -> rollout.historyOf(key.node()).stream()
                        .filter(r -> r.phase() == key.phase()
                                && r.attempt() == key.attempt()
                                && r.gate().isEmpty())
                        .findFirst()
                        .map(r -> of(rollout, r.startedAt())));
    }

    /** When the step with this token was decided, on a coordinator's clock; empty if it is not a token. */
    static Optional<Instant> decidedAt(String token) {
        Matcher parts = TOKEN.matcher(token);
        return parts.matches() ? Optional.of(Instant.ofEpochMilli(Long.parseLong(parts.group(1)))) : Optional.empty();
    }

    private static String of(RolloutState rollout, Instant decided) {
        String plan = rollout.plan().id();
        return plan.substring(0, Math.min(PLAN_DIGITS, plan.length())) + "-" + decided.toEpochMilli();
    }
}
