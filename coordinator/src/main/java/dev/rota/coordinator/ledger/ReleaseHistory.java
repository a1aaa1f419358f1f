package dev.rota.coordinator.ledger;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the ended rollouts of a cluster show about its releases. */
public final class ReleaseHistory {
    /** The upgrades, downgrades and rollbacks, oldest first. */
    private final List<RolloutState> changes;

    public ReleaseHistory(CoordinatorState s, String cluster, String product) {
        changes = s.inOrder().stream()
                .filter(r ->
                        r.plan().cluster().equals(cluster) && r.plan().product().equals(product))
                .filter(ReleaseHistory::isChange)
                .toList();
    }

    /** Whether the plan is a recovery that may install a withdrawn release: any but the reversal of a rollback. */
    public static boolean ignoresWithdrawals(CoordinatorState s, Plan plan) {
        return plan.operation().recovers()
                && plan.rollbackOf()
                        .flatMap(s::rollout)
                        .filter(r -> r.plan().returnsToOlder())
                        .isEmpty();
    }

    private static boolean isChange(RolloutState r) {
        return r.status().ended()
                && !r.plan().operation().keepsReleaseAndData()
                && !r.plan().from().equals(r.plan().to());
    }

    /** The rollout that did not reach the release or returned from it, unless a later one has installed it. */
    public Optional<RolloutState> failure(Version release) {
        return changes.stream()
                .filter(r -> r.plan().path().contains(release)
                        && release.compareTo(Collections.min(r.plan().path())) > 0)
                .reduce((a, b) -> b)
                .filter(r -> !upgraded(r));
    }

    /** The longest time from an upgrade of all nodes to the release until the next change, or until {@code now} if none followed. */
    public Optional<Duration> longestRun(Version release, Optional<Instant> now) {
        List<Duration> runs = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            RolloutState r = changes.get(i);
            if (upgraded(r)
                    && r.plan().to().equals(release)
                    && r.plan().safeguards().absent().isEmpty()
                    && r.nodes().keySet().stream().noneMatch(r::passedOver)) {
                Optional<Instant> end =
                        i + 1 < changes.size() ? Optional.of(changes.get(i + 1).startedAt()) : now;
                end.ifPresent(
                        at -> runs.add(Duration.between(r.status().endedAt().orElseThrow(), at)));
            }
        }
        return runs.stream().max(Comparator.naturalOrder());
    }

    /** Whether the rollout must stay in the history, so that no policy tries its release again. */
    static boolean remembers(CoordinatorState s, RolloutState r) {
        if (!isChange(r) || upgraded(r)) {
            return false;
        }
        Version release = Collections.max(r.plan().path());
        return new ReleaseHistory(s, r.plan().cluster(), r.plan().product())
                .changes.stream()
                        .dropWhile(other -> !other.id().equals(r.id()))
                        .skip(1)
                        .noneMatch(later -> later.plan().to().equals(release)
                                || (upgraded(later) && later.plan().to().compareTo(release) > 0));
    }

    private static boolean upgraded(RolloutState r) {
        return r.status() instanceof RolloutStatus.Succeeded
                && r.plan().to().compareTo(r.plan().from()) > 0;
    }
}
