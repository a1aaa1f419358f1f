package dev.rota.coordinator.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * A script that runs once in each opening of its window.
 *
 * @param by the operator who submitted it; its runs are theirs
 * @param dueFrom the openings that begin at or after this time have been neither used nor missed
 * @param pausedBy empty unless it is paused
 * @param missed describes the last opening that it has missed since its last run; empty if there is none
 * @param losslessDefault whether it was submitted since a Compose upgrade's default has been a rollback that loses nothing
 */
public record StandingScript(
        Script script,
        String by,
        Instant submittedAt,
        Instant dueFrom,
        String pausedBy,
        String missed,
        boolean losslessDefault) {

    /** The maximum number of standing scripts. */
    public static final int MAX = 20;

    public String name() {
        return script.name();
    }

    public boolean paused() {
        return !pausedBy.isEmpty();
    }

    /**
     * The script for a run. Release 1.3.0 stored its default, a rollback that may lose writes, as if the script had chosen it.
     *
     * @param defaults the present default failure policy of each cluster
     */
    public Script toRun(Function<String, Optional<Then>> defaults) {
        if (losslessDefault) {
            return script;
        }
        return script.withSteps(script.steps().stream()
                .map(step -> step.operation()
                        .filter(o -> o.kind() == OperationKind.UPGRADE)
                        .filter(o -> o.request().options().failure().then() == Then.ROLLBACK_NODE)
                        .filter(o -> defaults.apply(o.cluster()).equals(Optional.of(Then.ROLLBACK_LOSSLESS)))
                        .map(o -> new Script.Step(step.title(), lossless(o), step.continues(), step.onlyIf()))
                        .orElse(step))
                .toList());
    }

    private static Task lossless(Task.Operation upgrade) {
        RolloutOptions options = upgrade.request().options();
        FailurePolicy policy = options.failure().then(Then.ROLLBACK_LOSSLESS);
        return new Task.Operation(upgrade.request().with(options.with(policy)), upgrade.toLatest());
    }

    /** A copy that has dealt with the openings before that time. */
    public StandingScript servedUntil(Instant time, String whatWasMissed) {
        return new StandingScript(script, by, submittedAt, time, pausedBy, whatWasMissed, losslessDefault);
    }

    public StandingScript pausedBy(String operator) {
        return new StandingScript(script, by, submittedAt, dueFrom, operator, missed, losslessDefault);
    }
}
