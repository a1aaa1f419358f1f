package dev.rota.coordinator.domain.audit;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * The approvals of the plans that are still known. Immutable.
 *
 * @param all by {@link Approval#key}
 */
public record Approvals(SortedMap<String, Approval> all) {
    public static final Approvals NONE = new Approvals(TreePMap.empty());

    /** The approvals of a plan, or of a recipe for its rollout, oldest first. */
    public List<Approval> of(String planId, String recipeDigest) {
        return all.values().stream()
                .filter(a -> a.planId().equals(planId)
                        && a.recipeDigest().equals(recipeDigest)
                        && a.rejection().isEmpty())
                .sorted(Comparator.comparing(Approval::at))
                .toList();
    }

    public Optional<Approval> rejectionOf(String planId) {
        return all.values().stream()
                .filter(a -> a.planId().equals(planId) && !a.rejection().isEmpty())
                .findFirst();
    }

    /** Adds an approval, and drops those of plans that are not among {@code knownPlans}. */
    public Approvals with(Approval approval, Set<String> knownPlans) {
        SortedMap<String, Approval> kept = new TreeMap<>(all);
        kept.values().removeIf(a -> !knownPlans.contains(a.planId()));
        kept.put(approval.key(), approval);
        return new Approvals(TreePMap.fromSortedMap(kept));
    }
}
