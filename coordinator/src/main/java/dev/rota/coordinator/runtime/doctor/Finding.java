package dev.rota.coordinator.runtime.doctor;

import java.time.Instant;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * A problem that needs an operator's attention.
 *
 * @param id identifies it for a repair; empty if Rota cannot repair it
 * @param node empty if it concerns no node
 * @param code a stable identifier for the kind of problem
 * @param rollout the rollout that caused it; empty if none did
 * @param repairable whether a repair would undo it now
 * @param advice what to do if the adviser has no remedy
 */
@Value.Builder
public record Finding(
        String id,
        String cluster,
        String node,
        String code,
        String sentence,
        Optional<Instant> since,
        String rollout,
        boolean repairable,
        String advice)
        implements WithFinding {

    /** {@code code} comes from a hold or a refusal. */
    public Finding(String cluster, String code, String sentence, String advice) {
        this("", cluster, "", code, sentence, Optional.empty(), "", false, advice);
    }

    public Finding(String cluster, Enum<?> cause, String sentence, String advice) {
        this(cluster, cause.name(), sentence, advice);
    }

    public Finding withSince(Instant time) {
        return withSince(Optional.of(time));
    }

    public boolean is(Enum<?> cause) {
        return code.equals(cause.name());
    }
}
