package dev.rota.coordinator.runtime.calendar;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.calendar.Forecast;
import dev.rota.coordinator.calendar.Timetable;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Predicts when window-bound plans and rollouts will run. The global pause has no known end, so it leaves a forecast with only its
 * alarm. Caches results briefly. Thread-safe.
 */
public final class Forecasts {

    private static final Duration KEPT = Duration.ofSeconds(15);
    private static final int MOST_KEPT = 500;
    private static final Forecast NOTHING = new Forecast(List.of(), "");

    private final Map<Key, Known> known = new ConcurrentHashMap<>();

    private record Key(String plan, int fromBatch) {}

    private record Known(Calendar calendar, Instant at, Forecast forecast) {}

    private final StateReader state;
    private final Clock clock;

    public Forecasts(StateReader state, Clock clock) {
        this.state = state;
        this.clock = clock;
    }

    /** The forecast for a whole plan if it were applied now. */
    public Forecast of(Plan plan) {
        return of(plan, 0, clock.now());
    }

    /**
     * The forecast for the rest of a rollout, excluding the segment in progress, which runs to its safe point regardless of the calendar.
     * It is empty if the rollout has ended, or if it has no window and is not waiting for the calendar.
     */
    public Forecast of(RolloutState r) {
        Rest rest = rest(r, clock.now());
        return asked(r) ? of(r.plan(), rest.batch(), rest.from()) : NOTHING;
    }

    /** The forecast for the rest of a rollout under another calendar. */
    public Forecast of(RolloutState r, Calendar other) {
        Rest rest = rest(r, clock.now());
        return asked(r) ? worked(other, r.plan(), rest.batch(), rest.from()) : NOTHING;
    }

    /** Refuses a window-bound plan that does not fit into the upcoming openings. */
    public void fits(Plan plan) throws Refusal {
        Optional<WindowBinding> binding = plan.options().binding();
        String alarm = binding.isEmpty() ? "" : of(plan).alarm();
        if (!alarm.isEmpty()) {
            String window = binding.get().window();
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NEVER_FITS,
                    "the " + plan.operation().label() + " of " + plan.cluster() + " does not fit: " + alarm
                            + "; 'rota windows preview " + (window.isEmpty() ? "--cluster " + plan.cluster() : window)
                            + "' lists the next openings; add or extend openings, or shorten the health gate (--stable)");
        }
    }

    private static boolean asked(RolloutState r) {
        boolean waits = r.status() instanceof RolloutStatus.WaitingForCalendar;
        return !r.status().ended() && (waits || r.plan().options().binding().isPresent());
    }

    private record Rest(int batch, Instant from) {}

    /** Where and when the rest of a rollout starts. A segment in progress counts in full, because its start time is unknown here. */
    private static Rest rest(RolloutState r, Instant now) {
        boolean stands = r.status() instanceof RolloutStatus.WaitingForCalendar
                || r.status() instanceof RolloutStatus.Paused
                || r.status() instanceof RolloutStatus.Unconfirmed;
        return PlanSegment.of(r.plan()).stream()
                .filter(s -> !stands && s.first() <= r.batch() && r.batch() < s.end())
                .findFirst()
                .map(begun -> new Rest(begun.end(), now.plus(begun.forward())))
                .orElseGet(() -> new Rest(r.batch(), now));
    }

    private Forecast of(Plan plan, int fromBatch, Instant from) {
        Calendar calendar = state.get().calendar();
        Key key = new Key(plan.id(), fromBatch);
        Known before = known.get(key);
        if (before != null
                && before.calendar().equals(calendar)
                && Duration.between(before.at(), from).abs().compareTo(KEPT) < 0) {
            return before.forecast();
        }
        Forecast forecast = worked(calendar, plan, fromBatch, from);
        if (known.size() >= MOST_KEPT) {
            known.clear();
        }
        known.put(key, new Known(calendar, from, forecast));
        return forecast;
    }

    private static Forecast worked(Calendar calendar, Plan plan, int fromBatch, Instant from) {
        if (fromBatch >= plan.batches().size()) {
            return NOTHING;
        }
        Forecast unpaused = new Timetable(calendar.with(Optional.empty())).forecast(plan, fromBatch, from);
        return calendar.globalPause().isPresent() ? new Forecast(List.of(), unpaused.alarm()) : unpaused;
    }

    /** The time that must remain before a window closes: the longest turn from {@code fromBatch} on, including its rollback. */
    public static Duration needs(Plan plan, int fromBatch) {
        return PlanSegment.of(plan).stream()
                .filter(s -> s.touches() && s.end() > fromBatch)
                .map(PlanSegment::room)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
