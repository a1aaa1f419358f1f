package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.engine.SafetyRules.Violation;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

final class Reloading {
    static final Set<Phase> CHANGES = EnumSet.of(Phase.INSTALL, Phase.RELOAD);

    private Reloading() {}

    static boolean begins(RolloutState s, String node, int index) {
        List<PlannedStep> lane = s.lane(node);
        PlannedStep step = lane.get(index);
        return s.plan().reload().isPresent()
                && !step.back()
                && CHANGES.contains(step.phase())
                && lane.subList(0, index).stream().noneMatch(p -> CHANGES.contains(p.phase()));
    }

    static SortedSet<String> unproven(RolloutState s) {
        SortedSet<String> all = new TreeSet<>();
        if (s.plan().reload().isPresent()) {
            s.plan().members().stream()
                    .map(Plan.Member::node)
                    .filter(n -> CHANGES.stream().anyMatch(p -> s.attempts(n, p) > 0)
                            && !s.facts().verified().contains(n))
                    .forEach(all::add);
        }
        return all;
    }

    static Optional<Violation> oneAtATime(RolloutState before, RolloutState after) {
        if (after.plan().reload().isEmpty()) {
            return Optional.empty();
        }
        SortedSet<String> out = after.facts().outOfService();
        if (!out.isEmpty()) {
            return Optional.of(new Violation(
                    1, out.first(), Phase.RELOAD, "rule 1: " + out + " would leave service to load modules"));
        }
        SortedSet<String> unproven = unproven(after);
        return unproven.size() > 1
                ? Optional.of(new Violation(
                        1,
                        unproven.last(),
                        Phase.RELOAD,
                        "rule 1: " + unproven + " would run what nobody has proven at the same time"))
                : Optional.empty();
    }
}
