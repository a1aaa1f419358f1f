package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.rollout.engine.SafetyRules.Violation;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Limits reloads to one node at a time. The node stays in service but occupies the slot until it passes its health
 * gate.
 */
public final class ReloadRules {
    /** The phases that change a node. */
    public static final Set<Phase> CHANGES = EnumSet.of(Phase.INSTALL, Phase.RELOAD);

    private ReloadRules() {}

    /** Whether the step is the first that changes the node. Rollback steps do not count, because they need no gate. */
    static boolean begins(RolloutState s, String node, int index) {
        List<PlannedStep> lane = s.lane(node);
        PlannedStep step = lane.get(index);
        return s.plan().reloads(node)
                && s.hop().mode() == Mode.SOFT
                && !step.back()
                && CHANGES.contains(step.phase())
                && lane.subList(0, index).stream().noneMatch(p -> CHANGES.contains(p.phase()));
    }

    /** The nodes that have reloaded, or may have, and that have not passed their health gate since. */
    public static SortedSet<String> unproven(RolloutState s) {
        SortedSet<String> all = new TreeSet<>();
        if (applies(s.plan())) {
            s.plan().members().stream()
                    .map(Plan.Member::node)
                    .filter(n -> CHANGES.stream().anyMatch(p -> s.attempts(n, p) > 0)
                            && !s.facts().verified().contains(n))
                    .forEach(all::add);
        }
        return all;
    }

    /** Rule 1 for reloads, in which no node leaves service. */
    static Optional<Violation> oneAtATime(RolloutState before, RolloutState after) {
        if (!applies(after.plan())) {
            return Optional.empty();
        }
        SortedSet<String> out = after.facts().outOfService();
        if (!out.isEmpty()) {
            return Optional.of(
                    new Violation(1, out.first(), Phase.RELOAD, "rule 1: " + out + " would leave service to reload"));
        }
        SortedSet<String> unproven = unproven(after);
        return unproven.size() > 1
                ? Optional.of(new Violation(
                        1,
                        unproven.last(),
                        Phase.RELOAD,
                        "rule 1: " + unproven + " would be unverified at the same time"))
                : Optional.empty();
    }

    private static boolean applies(Plan plan) {
        return plan.operation().keepsNodesInService() && plan.operation().operatesProduct();
    }
}
