package dev.rota.coordinator.runtime.calendar;

import dev.rota.coordinator.calendar.Timetable;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/**
 * Commits calendar admissions for active rollouts. Reevaluates at calendar boundaries, on calendar changes and on every
 * tick, since clocks can jump. Confined to the event loop.
 */
public final class AdmissionScheduler {
    private final Map<String, Reading> readings = new HashMap<>();
    private Optional<Alarm> alarm = Optional.empty();

    private final StateReader state;
    private final Proposer proposer;
    private final Clock clock;
    private final ClockSkewMonitor clocks;
    private final ScheduledExecutorService loop;
    private final BiPredicate<String, Event> propose;
    private final Restriction waiting;

    public AdmissionScheduler(
            StateReader state,
            Proposer proposer,
            Clock clock,
            ClockSkewMonitor clocks,
            ScheduledExecutorService loop,
            BiPredicate<String, Event> propose,
            Restriction waiting) {
        this.state = state;
        this.proposer = proposer;
        this.clock = clock;
        this.clocks = clocks;
        this.loop = loop;
        this.propose = propose;
        this.waiting = waiting;
    }

    /**
     * The calendar's admission of a plan at one time.
     *
     * @param changes when the admission changes if the calendar does not; empty if never
     */
    private record Reading(Calendar calendar, Instant at, CalendarAdmission admission, Optional<Instant> changes) {
        static Reading of(Calendar calendar, Plan plan, Instant now) {
            Timetable t = new Timetable(calendar);
            return new Reading(calendar, now, t.admission(plan, now), t.changes(plan, now));
        }

        boolean holds(Calendar now, Instant t) {
            return calendar.equals(now)
                    && !t.isBefore(at)
                    && changes.filter(c -> !t.isBefore(c)).isEmpty();
        }
    }

    /** A further condition for rollouts that the calendar admits. */
    public interface Restriction {
        CalendarAdmission admission(
                CoordinatorState tip, RolloutState rollout, CalendarAdmission calendar, Instant now);
    }

    private record Alarm(Instant at, ScheduledFuture<?> timer) {}

    /** The admission that a plan would get if it were applied now. */
    public CalendarAdmission of(Plan plan) {
        Instant now = clock.now();
        return judged(new Timetable(state.get().calendar()).admission(plan, now), Optional.empty());
    }

    /** Reevaluates the admissions of all active rollouts. Does nothing on a follower. */
    public void read() {
        Optional<CoordinatorState> tip = proposer.tip();
        if (tip.isEmpty()) {
            return;
        }
        Instant now = clock.now();
        Calendar calendar = tip.get().calendar();
        List<RolloutState> active = tip.get().rollouts().values().stream()
                .filter(r -> !r.status().ended())
                .sorted(ClusterQueue.ORDER)
                .toList();
        readings.keySet().retainAll(active.stream().map(RolloutState::id).toList());
        Set<String> surveying = new HashSet<>();
        for (RolloutState listed : active) {
            // An admission changes what the next rollout of the same cluster may do.
            CoordinatorState current = proposer.tip().orElseGet(tip::get);
            RolloutState r = current.rollout(listed.id()).orElse(listed);
            Reading reading = readings.compute(
                    r.id(),
                    (id, last) ->
                            last != null && last.holds(calendar, now) ? last : Reading.of(calendar, r.plan(), now));
            CalendarAdmission admission = waiting.admission(
                    current, r, judged(reading.admission(), r.admission().next()), now);
            // A pending calendar change stops rollouts at once, but releases them only when it is committed.
            boolean premature = admission.open(now)
                    && !r.admission().open(now)
                    && !calendar.equals(state.get().calendar());
            boolean queued = admission.open(now) && surveying.contains(r.plan().cluster());
            if (!premature && !queued && !admission.equals(r.admission())) {
                // The guard drops the event until the survey for it has been answered. The rollout keeps its place
                // meanwhile.
                boolean evaluated = propose.test(r.id(), new Event.Admitted(admission, now));
                if (!evaluated) {
                    surveying.add(r.plan().cluster());
                }
            }
        }
        readings.values().stream()
                .flatMap(r -> r.changes().stream())
                .min(Instant::compareTo)
                .ifPresentOrElse(next -> wake(next, now), this::sleep);
    }

    /**
     * Closes an admission that depends on the time if the local clock is skewed.
     *
     * @param next the last known next opening, kept so that a missed opening can be reported
     */
    private CalendarAdmission judged(CalendarAdmission read, Optional<Instant> next) {
        boolean asksTheClock =
                !read.equals(CalendarAdmission.FREE) && !read.code().equals(CalendarAdmission.ALL_HELD);
        return clocks.problem()
                .filter(p -> asksTheClock)
                .map(p -> CalendarAdmission.closed(CalendarAdmission.CLOCK_SKEW, p, next))
                .orElse(read);
    }

    private void wake(Instant next, Instant now) {
        if (alarm.filter(a -> a.at().equals(next) && !a.timer().isDone()).isEmpty()) {
            sleep();
            long delay = Math.max(0, Duration.between(now, next).toMillis()) + 1;
            alarm = Optional.of(new Alarm(next, loop.schedule(this::read, delay, TimeUnit.MILLISECONDS)));
        }
    }

    /** Cancels the timer, so that only ticks trigger an evaluation. */
    public void sleep() {
        alarm.ifPresent(a -> a.timer().cancel(false));
        alarm = Optional.empty();
    }
}
