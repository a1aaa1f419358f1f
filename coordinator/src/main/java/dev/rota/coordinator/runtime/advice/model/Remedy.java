package dev.rota.coordinator.runtime.advice.model;

import com.google.common.collect.Sets;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * A way out of a cluster's trouble. A source drafts it with the request that it would send, and a check completes it with the cost.
 *
 * @param subject tells remedies of one type apart, such as the node of manual work; otherwise empty
 * @param title a few words for a button, distinct among the remedies of a cluster
 * @param steps the ordinary requests that the client sends; empty if all the work is manual
 * @param partial the steps do not end the trouble
 * @param result the active rollout after the remedy's command, if the remedy continues that rollout
 * @param plan the plan that it would apply
 * @param failures how often its work has already failed
 * @param doubt what production has shown against it; empty if nothing
 * @param unrelated nothing suggests that it addresses the cause
 * @param submitted its plan is stored, and only waits for an approval, a review or a rehearsal
 */
@Value.Builder
public record Remedy(
        RemedyType type,
        String subject,
        String title,
        Direction direction,
        String effect,
        List<RemedyStep> steps,
        Optional<Precondition> precondition,
        DataEffect data,
        Downtime downtime,
        List<String> warnings,
        boolean partial,
        boolean needsAdmin,
        boolean needsReason,
        Optional<RolloutState> result,
        Optional<Plan> plan,
        int failures,
        String doubt,
        Set<Drawback> drawbacks,
        boolean unrelated,
        boolean submitted)
        implements WithRemedy {

    /** A remedy that is not checked yet, and so has no cost. */
    public static Remedy draft(RemedyType type, Direction direction, String effect, RemedyStep... steps) {
        return new RemedyBuilder()
                .type(type)
                .subject("")
                .title(type.title())
                .direction(direction)
                .effect(effect)
                .steps(List.of(steps))
                .precondition(Optional.empty())
                .data(DataEffect.CURRENT)
                .downtime(Downtime.NONE)
                .warnings(List.of())
                .partial(false)
                .needsAdmin(false)
                .needsReason(false)
                .result(Optional.empty())
                .plan(Optional.empty())
                .failures(0)
                .doubt("")
                .drawbacks(Set.of())
                .unrelated(false)
                .submitted(false)
                .build();
    }

    /** Identifies it among the remedies of a cluster. */
    public String name() {
        return subject.isEmpty() ? type.label() : type.label() + "-" + subject;
    }

    public Remedy then(RemedyStep step) {
        return withSteps(Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    /** Adds a task that Rota cannot check. A task that is known to block the remedy matters more, and stays. */
    public Remedy assuming(String code, String task) {
        return blocked() || task.isEmpty() ? this : withPrecondition(Optional.of(new Precondition(code, task, false)));
    }

    /** Adds a task that Rota sees has not been done. The first such task stays. */
    public Remedy blockedBy(String code, String task) {
        return blocked() ? this : withPrecondition(Optional.of(new Precondition(code, task, true)));
    }

    public Remedy despite(Drawback drawback) {
        return withDrawbacks(Sets.union(drawbacks, Set.of(drawback)).immutableCopy());
    }

    public Remedy refutedBy(String evidence) {
        return withDoubt(evidence).despite(Drawback.REFUTED);
    }

    public boolean blocked() {
        return precondition.filter(Precondition::blocks).isPresent();
    }

    public boolean lastResort() {
        return !drawbacks.isEmpty();
    }

    public boolean loses() {
        return !data.loses().isEmpty();
    }

    /** One failure may be an accident. A second one suggests that the work itself is wrong. */
    public boolean failedRepeatedly() {
        return failures > 1;
    }

    public boolean continuesRollout() {
        return result.isPresent();
    }

    /** The nodes that its plan returns to service. */
    public Set<String> verifiedNodes() {
        return plan.<Set<String>>map(p -> p.nodesWith(Phase.VERIFY)).orElse(Set.of());
    }
}
