package dev.rota.coordinator.runtime.advice;

import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Picks the few remedies that are shown by default: the best one, and the next ones that address the cause. */
final class Shortlist {
    private static final int MAX_CHOICES = 3;

    private Shortlist() {}

    /** The names of the chosen remedies. {@code ranked} is best first. */
    static Set<String> of(Situation s, List<Remedy> ranked) {
        List<Remedy> chosen = new ArrayList<>();
        for (Remedy remedy : ranked) {
            boolean worthShowing = addressesCause(s, remedy, ranked)
                    && !repeats(remedy, chosen)
                    && (!remedy.lastResort() || lacksWayOut(chosen));
            if (chosen.isEmpty() || (chosen.size() < MAX_CHOICES && worthShowing)) {
                chosen.add(remedy);
            }
        }
        return chosen.stream().map(Remedy::name).collect(Collectors.toSet());
    }

    private static boolean addressesCause(Situation s, Remedy remedy, List<Remedy> all) {
        return !remedy.unrelated()
                && switch (remedy.type()) {
                    // A skip leaves the cause in place.
                    case SKIP -> false;
                    // Rolling back a restart starts the same release again. That differs from a retry only if it undoes
                    // an edit.
                    case ROLLBACK, ROLLBACK_ALL ->
                        s.active()
                                        .filter(r -> r.plan().operation() instanceof Operation.Restart)
                                        .isEmpty()
                                || (remedy.type() == RemedyType.ROLLBACK
                                        && s.nodes().anyMatch(s::failsWithEdit));
                    // So does a new restart, if the held rollout can retry the start.
                    case RESTART ->
                        all.stream()
                                .noneMatch(other ->
                                        other.type() == RemedyType.RETRY && !other.lastResort() && !other.blocked());
                    // A node that fails because of an edit would fail with the data of its peers too.
                    case REJOIN -> s.nodes().noneMatch(s::failsWithEdit);
                    default -> true;
                };
    }

    /** Whether a better choice leads to the same release with the same data. The rollbacks of one node and of all differ in that. */
    private static boolean repeats(Remedy remedy, List<Remedy> better) {
        return switch (remedy.type()) {
            case DOWNGRADE ->
                has(better, RemedyType.ROLLBACK_ALL)
                        || (has(better, RemedyType.ROLLBACK)
                                && remedy.verifiedNodes().size() == 1);
            // A restore only loses more than a rollback that keeps the data.
            case RESTORE ->
                better.stream()
                        .anyMatch(other -> other.direction() == Direction.ROLLBACK
                                && !other.loses()
                                && other.precondition().isEmpty());
            default -> false;
        };
    }

    private static boolean has(List<Remedy> remedies, RemedyType type) {
        return remedies.stream().anyMatch(remedy -> remedy.type() == type && !remedy.blocked());
    }

    /** A last resort is shown only if all that ranks above it is a last resort too. */
    private static boolean lacksWayOut(List<Remedy> chosen) {
        return chosen.stream().allMatch(Remedy::lastResort);
    }
}
