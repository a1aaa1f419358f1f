package dev.rota.coordinator.plan.rehearsal;

import com.google.common.collect.Comparators;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.rehearsal.HopTrial;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Feeds the times that rehearsals measured into a plan's estimates and window allowances. A rehearsed migration replaces the recipe's
 * guess and the history, which measured other migrations. A rehearsed start replaces only the guess: the copy joins no cluster, so
 * the history may know better.
 */
public final class RehearsedDurations {
    /** The margin of a single measurement, as for the history. */
    private static final int MARGIN = 2;

    private RehearsedDurations() {}

    /**
     * The plan with the rehearsed estimates.
     *
     * @param history the medians of past rollouts
     */
    public static Plan estimated(Rehearsals rehearsals, Plan plan, Map<Phase, Duration> history) {
        List<Batch> batches = new ArrayList<>(plan.batches());
        for (PlannedHop hop : plan.hops()) {
            for (Map.Entry<Phase, Duration> time :
                    measured(rehearsals, plan, hop).entrySet()) {
                Phase phase = time.getKey();
                Duration estimate = Comparators.max(time.getValue(), floor(phase, history));
                int end = phase.runsSql() ? RehearsalScope.firstStart(plan, hop) : plan.endOf(hop);
                for (int i = hop.firstBatch(); i < end; i++) {
                    batches.set(i, estimated(batches.get(i), phase, estimate));
                }
            }
        }
        return plan.reordered(batches, plan.turns());
    }

    private static Batch estimated(Batch batch, Phase phase, Duration estimate) {
        UnaryOperator<PlannedStep> timed = s -> s.phase() == phase && !s.undo()
                ? new PlannedStep(
                        phase, s.on(), s.within(), s.acts(), Optional.of(estimate), s.back(), false, s.check())
                : s;
        List<Lane> lanes = batch.lanes().stream()
                .map(l -> new Lane(l.node(), l.steps().stream().map(timed).toList()))
                .toList();
        return new Batch(batch.title(), lanes, batch.safePoint());
    }

    /**
     * The time to reserve for each phase before a window closes.
     *
     * @param unrehearsed the allowances without rehearsals; they still apply to steps that were not measured
     * @param history the upper estimates from past rollouts
     */
    public static SortedMap<Phase, Duration> allowances(
            Rehearsals rehearsals, Plan plan, SortedMap<Phase, Duration> unrehearsed, Map<Phase, Duration> history) {
        SortedMap<Phase, Duration> all = new TreeMap<>();
        for (PlannedHop hop : plan.hops()) {
            Map<Phase, Duration> times = measured(rehearsals, plan, hop);
            unrehearsed.forEach((phase, usual) -> {
                Duration time = times.get(phase);
                if (time != null) {
                    Duration most =
                            Comparators.max(time.multipliedBy(MARGIN), phase.runsSql() ? usual : floor(phase, history));
                    all.merge(phase, Comparators.min(most, timeout(plan, hop, phase)), Comparators::max);
                } else if (plan.first(hop, phase).isPresent()) {
                    all.merge(phase, usual, Comparators::max);
                }
            });
        }
        return all;
    }

    /** Why a plan reserves less of its window for a phase than the rehearsal needed. */
    static Optional<String> shortAllowance(Rehearsals rehearsals, Plan plan) {
        Map<Phase, Duration> reserved =
                plan.options().binding().map(WindowBinding::atMost).orElseGet(TreeMap::new);
        for (PlannedHop hop : plan.hops()) {
            for (Map.Entry<Phase, Duration> time :
                    measured(rehearsals, plan, hop).entrySet()) {
                Duration allowance = reserved.get(time.getKey());
                if (allowance != null
                        && allowance.compareTo(Comparators.min(time.getValue(), timeout(plan, hop, time.getKey())))
                                < 0) {
                    return Optional.of(took(hop, time) + ", and the plan reserves only " + Text.duration(allowance)
                            + " of the window for it");
                }
            }
        }
        return Optional.empty();
    }

    /** One warning for each phase that would time out if it took as long as in the rehearsal. */
    public static List<String> warnings(Rehearsals rehearsals, Plan plan) {
        return plan.hops().stream()
                .flatMap(hop -> measured(rehearsals, plan, hop).entrySet().stream()
                        .filter(time -> time.getValue().compareTo(timeout(plan, hop, time.getKey())) > 0)
                        .map(time -> took(hop, time) + ", which exceeds the recipe's time-out of "
                                + Text.duration(timeout(plan, hop, time.getKey()))))
                .toList();
    }

    private static String took(PlannedHop hop, Map.Entry<Phase, Duration> time) {
        return "phase " + time.getKey().label() + " of " + hop.to() + " took " + Text.duration(time.getValue())
                + " in the rehearsal";
    }

    /** The rehearsed times by the plan's corresponding phase; empty unless the hop's latest verdict is a pass. */
    private static Map<Phase, Duration> measured(Rehearsals rehearsals, Plan plan, PlannedHop hop) {
        Map<Phase, Duration> times = new EnumMap<>(Phase.class);
        rehearsals
                .verdict(plan, hop)
                .filter(trial -> trial.passed() && plan.operation() instanceof Operation.Upgrade)
                .flatMap(HopTrial::result)
                .ifPresent(result -> {
                    if (result.migrated() && !result.migration().isZero()) {
                        migrationPhase(plan, hop).ifPresent(phase -> times.put(phase, result.migration()));
                    }
                    if (result.started()
                            && !result.start().isZero()
                            && plan.first(hop, Phase.START).isPresent()) {
                        times.put(Phase.START, result.start());
                    }
                });
        return times;
    }

    /** The rehearsal's migration includes the plan's SQL. All of its time goes to the last of these phases. */
    private static Optional<Phase> migrationPhase(Plan plan, PlannedHop hop) {
        int start = RehearsalScope.firstStart(plan, hop);
        return Stream.of(Phase.MIGRATE, Phase.CONTRACT, Phase.EXPAND)
                .filter(phase -> plan.first(hop, phase).orElse(Integer.MAX_VALUE) <= start)
                .findFirst();
    }

    private static Duration floor(Phase phase, Map<Phase, Duration> history) {
        return phase == Phase.START ? history.getOrDefault(phase, Duration.ZERO) : Duration.ZERO;
    }

    private static Duration timeout(Plan plan, PlannedHop hop, Phase phase) {
        return plan.batches()
                .get(plan.first(hop, phase).orElseThrow())
                .steps()
                .filter(step -> step.phase() == phase)
                .map(PlannedStep::within)
                .findFirst()
                .orElseThrow();
    }
}
