package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.monitoring.Budget;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import dev.rota.coordinator.domain.monitoring.ProbeSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The accumulated external probe results of a rollout.
 *
 * @param watchedUntil when the last probe was sent; before the first probe, when the rollout started
 * @param down whether the last probe failed
 * @param said the message of the last failed probe
 * @param excused the service was down before the rollout began and no probe has succeeded since
 * @param total the availability over the whole rollout
 * @param batches the availability during each probed batch, by index
 * @param spent the amount excluded from the budget, because it was excused or an operator resumed
 * @param periods oldest first; without those from before feature level 7
 */
public record ProbeLog(
        Instant watchedUntil,
        boolean down,
        String said,
        boolean excused,
        Availability total,
        SortedMap<Integer, Availability> batches,
        Spent spent,
        List<ProbePeriod> periods) {
    public ProbeLog {
        periods = List.copyOf(periods);
        batches = Collections.unmodifiableSortedMap(new TreeMap<>(batches));
    }

    /** An amount of downtime and failed probes. */
    public record Spent(Duration down, long failed) {
        static Spent of(Availability a) {
            return new Spent(a.down(), a.failed());
        }
    }

    static ProbeLog begin(Instant at, boolean excused) {
        return new ProbeLog(
                at, false, "", excused, Availability.none(), new TreeMap<>(), new Spent(Duration.ZERO, 0), List.of());
    }

    /** Adds a span of probes that ran during that batch. */
    public ProbeLog and(ProbeSpan span, int batch, Duration hole) {
        Duration since = Duration.between(watchedUntil, span.first());
        Duration gap = since.isNegative() ? Duration.ZERO : since;
        SortedMap<Integer, Availability> each = new TreeMap<>(batches);
        each.put(batch, each.getOrDefault(batch, Availability.none()).and(down, gap, hole, span));
        Availability all = total.and(down, gap, hole, span);
        boolean still = excused && !span.ok();
        Instant first = watchedUntil.plus(gap);
        Instant last = span.last().isAfter(first) ? span.last() : first;
        List<ProbePeriod> before = periodsUntil(first, hole);
        return new ProbeLog(
                last,
                !span.ok(),
                span.ok() ? said : span.said(),
                still,
                all,
                each,
                excused ? Spent.of(all) : spent,
                span.ok() ? before : new ProbePeriod(ProbePeriod.Kind.UNAVAILABLE, first, last).appendTo(before));
    }

    /** Ends a calendar wait, during which no probes run. The wait is recorded as a period, but is not part of the totals. */
    public ProbeLog resumed(Instant now) {
        if (!now.isAfter(watchedUntil)) {
            return this;
        }
        List<ProbePeriod> all = new ProbePeriod(ProbePeriod.Kind.UNWATCHED, watchedUntil, now).appendTo(periods);
        return new ProbeLog(now, down, said, excused, total, batches, spent, all);
    }

    /** Describes how the budget is exceeded; empty if it is not. */
    public Optional<String> exceeds(Budget budget) {
        Duration more = total.down().minus(spent.down());
        long failed = total.failed() - spent.failed();
        if (budget.downtime().filter(max -> more.compareTo(max) > 0).isPresent()) {
            return Optional.of("the service was unavailable for " + more.toMillis() + " ms, the budget is "
                    + budget.downtime().get().toMillis() + " ms");
        }
        return budget.failedProbes()
                .filter(max -> failed > max)
                .map(max -> failed + " probes failed, the budget is " + max);
    }

    /** Restarts the budget from the current totals when an operator resumes the rollout. */
    public ProbeLog budgetReset() {
        return new ProbeLog(watchedUntil, down, said, excused, total, batches, Spent.of(total), periods);
    }

    /** The availability of the whole rollout up to {@code end}, including the time since the last probe. */
    public Availability until(Instant end, ProbePlan plan) {
        Duration gap = Duration.between(watchedUntil, end);
        return gap.isNegative() ? total : total.passed(down, gap, plan.hole());
    }

    /** The periods that {@link #until} counts: the time since the last probe is included. */
    public List<ProbePeriod> periodsUntil(Instant end, Duration hole) {
        List<ProbePeriod> all = periods;
        if (down && end.isAfter(watchedUntil)) {
            all = new ProbePeriod(ProbePeriod.Kind.UNAVAILABLE, watchedUntil, end).appendTo(all);
        }
        if (end.isAfter(watchedUntil.plus(hole))) {
            all = new ProbePeriod(ProbePeriod.Kind.UNWATCHED, watchedUntil, end).appendTo(all);
        }
        return all;
    }
}
