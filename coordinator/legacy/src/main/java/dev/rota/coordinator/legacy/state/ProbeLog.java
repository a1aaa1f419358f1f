package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.domain.ProbeSpan;
import dev.rota.coordinator.legacy.plan.Budget;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public record ProbeLog(
        Instant watchedUntil,
        boolean down,
        String said,
        boolean excused,
        Availability total,
        SortedMap<Integer, Availability> batches,
        Spent spent) {
    public ProbeLog {
        batches = Collections.unmodifiableSortedMap(new TreeMap<>(batches));
    }

    public record Spent(Duration down, long failed) {
        static Spent of(Availability a) {
            return new Spent(a.down(), a.failed());
        }
    }

    static ProbeLog begin(Instant at, boolean excused) {
        return new ProbeLog(at, false, "", excused, Availability.none(), new TreeMap<>(), new Spent(Duration.ZERO, 0));
    }

    public ProbeLog and(ProbeSpan span, int batch, Duration hole) {
        Duration since = Duration.between(watchedUntil, span.first());
        Duration gap = since.isNegative() ? Duration.ZERO : since;
        SortedMap<Integer, Availability> each = new TreeMap<>(batches);
        each.put(batch, each.getOrDefault(batch, Availability.none()).and(down, gap, hole, span));
        Availability all = total.and(down, gap, hole, span);
        boolean still = excused && !span.ok();
        return new ProbeLog(
                span.last().isAfter(watchedUntil) ? span.last() : watchedUntil,
                !span.ok(),
                span.ok() ? said : span.said(),
                still,
                all,
                each,
                excused ? Spent.of(all) : spent);
    }

    public ProbeLog goesOn(Instant now) {
        return new ProbeLog(now.isAfter(watchedUntil) ? now : watchedUntil, down, said, excused, total, batches, spent);
    }

    public Optional<String> exceeds(Budget budget) {
        Duration more = total.down().minus(spent.down());
        long failed = total.failed() - spent.failed();
        if (budget.downtime().filter(max -> more.compareTo(max) > 0).isPresent()) {
            return Optional.of("the service was unavailable for " + more.toMillis() + " ms, the budget is "
                    + budget.downtime().get().toMillis() + " ms");
        }
        return budget.failedProbes()
                .filter(max -> failed > max)
                .map(max -> failed + " probes have failed, the budget is " + max);
    }

    public ProbeLog forgiven() {
        return new ProbeLog(watchedUntil, down, said, excused, total, batches, Spent.of(total));
    }
}
