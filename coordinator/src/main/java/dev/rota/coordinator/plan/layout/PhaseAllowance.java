package dev.rota.coordinator.plan.layout;

import com.google.common.collect.Comparators;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.plan.ComposeProject;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Computes the time to reserve for each phase before a window closes. Uses measured durations with a margin, else twice
 * the recipe's estimate, else the phase timeout, which also caps the other two. Health gate waits count towards verify.
 */
public final class PhaseAllowance {
    private static final int MARGIN_OF_RECIPES = 2;
    private static final Set<Phase> COPYING = Set.of(Phase.CHECK, Phase.BACKUP, Phase.RESTORE);
    private static final long SLOW_DISK_BYTES_PER_SECOND = 40 << 20;

    private final Plan plan;
    private final Recipe recipe;
    private final DurationBounds longest;

    private PhaseAllowance(Plan plan, Recipe recipe, DurationBounds longest) {
        this.plan = plan;
        this.recipe = recipe;
        this.longest = longest;
    }

    /**
     * The allowance for each phase of the plan.
     *
     * @param recipe the recipe that the plan was made with
     */
    public static SortedMap<Phase, Duration> of(Plan plan, Recipe recipe, DurationBounds longest) {
        PhaseAllowance a = new PhaseAllowance(plan, recipe, longest);
        SortedMap<Phase, Duration> all = new TreeMap<>();
        plan.batches().stream()
                .flatMap(Plan.Batch::steps)
                .distinct()
                .forEach(step -> all.merge(step.phase(), a.of(step), Comparators::max));
        return Collections.unmodifiableSortedMap(all);
    }

    private Duration of(PlannedStep step) {
        Duration work = step.acts() ? work(step) : Duration.ZERO;
        return step.phase() == Phase.VERIFY ? work.plus(gates()) : work;
    }

    private Duration work(PlannedStep step) {
        if (step.phase().copies()) {
            // The service does not wait for a copy, so it may outlast the window.
            return Duration.ZERO;
        }
        if (step.phase().runsCommand()) {
            // The measurements of this phase may be those of another command.
            return step.within();
        }
        Duration most = Optional.ofNullable(longest.phases().get(step.phase()))
                .or(() -> spec(step)
                        .flatMap(PhaseSpec::estimate)
                        .map(e -> e.multipliedBy(MARGIN_OF_RECIPES).plus(copying(step))))
                .orElse(step.within());
        return Comparators.min(most, step.within());
    }

    /** A recipe's estimate cannot know how much data a Compose service has. The survey has measured that. */
    private Duration copying(PlannedStep step) {
        return Duration.ofSeconds(
                COPYING.contains(step.phase()) ? ComposeProject.mostBytes(plan) / SLOW_DISK_BYTES_PER_SECOND : 0);
    }

    private Optional<PhaseSpec> spec(PlannedStep step) {
        return plan.phase(recipe, step.phase(), step.back());
    }

    /** The gate's fixed waits plus the time to become healthy. If that time is unknown, it is assumed to equal the fixed waits. */
    private Duration gates() {
        Duration waits = plan.gate().initial().plus(plan.gate().stable());
        return waits.plus(
                Comparators.min(longest.settling().orElse(waits), plan.gate().retry()));
    }
}
