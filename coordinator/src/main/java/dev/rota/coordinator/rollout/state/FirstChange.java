package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/** Locates the step with which a rollout begins to change its cluster. Until then, the plan's requirements must be met. */
public final class FirstChange {
    private static final Set<Phase> HARMLESS =
            EnumSet.of(Phase.STAGE, Phase.CHECK, Phase.CLEANUP, Phase.PREPARE_COPY, Phase.COPY, Phase.DRILL);
    private static final Set<Phase> LEADS = EnumSet.of(Phase.ANNOUNCE, Phase.BACKUP);

    private FirstChange() {}

    /** Whether the rollout has changed no node and may still do so. A repair only undoes changes, and has no requirements. */
    public static boolean ahead(RolloutState s) {
        return !s.status().ended()
                && !s.plan().operation().onlyCompensates()
                && s.rollbacks().isEmpty()
                && s.facts().outOfService().isEmpty()
                && s.untouched()
                && s.nodes().keySet().stream().noneMatch(node -> s.attempts(node, Phase.FINALIZE) > 0);
    }

    /** Whether the step changes the cluster, or is an announcement or backup that leads to a change. */
    public static boolean needsAdmission(PlannedStep step) {
        return !step.undo() && !step.back() && !HARMLESS.contains(step.phase());
    }

    /** Whether a transition takes a node out of service or starts a step that changes the cluster. */
    public static boolean begins(RolloutState before, RolloutState after) {
        return after.facts().outOfService().size()
                        > before.facts().outOfService().size()
                || starts(before, after, step -> needsAdmission(step) && !LEADS.contains(step.phase()));
    }

    /** Whether a transition starts an announcement or a backup. */
    public static boolean approaches(RolloutState before, RolloutState after) {
        return starts(before, after, step -> needsAdmission(step) && LEADS.contains(step.phase()));
    }

    private static boolean starts(RolloutState before, RolloutState after, Predicate<PlannedStep> kind) {
        return after.nodes().entrySet().stream()
                .anyMatch(e -> e.getValue() instanceof NodeState.Working w
                        && !HARMLESS.contains(w.phase())
                        && !w.equals(before.node(e.getKey()))
                        && w.step() < after.lane(e.getKey()).size()
                        && kind.test(after.lane(e.getKey()).get(w.step())));
    }
}
