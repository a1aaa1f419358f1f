package dev.rota.coordinator.history;

import com.google.common.collect.Lists;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A cluster's newest upgrade, whatever became of it. Rolling it back does not change which one that is.
 *
 * @param parts its rollout, then the earlier ones whose work it continued
 * @param previous the release before it
 */
public record LastUpgrade(List<RolloutState> parts, Version previous) {
    /** {@code rollouts} are those of one cluster, oldest first. */
    public static Optional<LastUpgrade> of(List<RolloutState> rollouts) {
        List<RolloutState> parts = new ArrayList<>();
        for (RolloutState r : Lists.reverse(rollouts)) {
            Plan plan = r.plan();
            if (!upgrades(plan)) {
                continue;
            }
            if (!parts.isEmpty() && !continues(parts.get(parts.size() - 1).plan(), plan)) {
                break;
            }
            parts.add(r);
        }
        return parts.stream()
                .map(RolloutState::plan)
                .filter(plan -> !plan.from().equals(plan.to()))
                .findFirst()
                .map(plan -> new LastUpgrade(List.copyOf(parts), plan.from()));
    }

    /** Rolling back a rollback is an upgrade too, and a downgrade is none. */
    private static boolean upgrades(Plan plan) {
        int direction = plan.to().compareTo(plan.from());
        return plan.operation() instanceof Operation.Upgrade
                ? direction >= 0
                : plan.operation() instanceof Operation.Rollback && direction > 0;
    }

    private static boolean continues(Plan later, Plan earlier) {
        return later.members().stream()
                .map(Plan.Member::version)
                .anyMatch(v -> (v.compareTo(later.from()) > 0 || v.equals(later.to()))
                        && (earlier.path().indexOf(v) > 0 || v.equals(earlier.to())));
    }

    public RolloutState rollout() {
        return parts.get(0);
    }

    /** Whether that rollout is a part of the upgrade, or rolls one back. */
    public boolean involves(RolloutState r) {
        return parts.stream()
                .anyMatch(part ->
                        part.id().equals(r.id()) || r.plan().rollbackOf().equals(Optional.of(part.id())));
    }

    /** Whether the node was excluded or skipped throughout. */
    public boolean passedOver(String node) {
        return parts.stream().allMatch(part -> part.passedOver(node));
    }
}
