package dev.rota.coordinator.service.view;

import dev.rota.coordinator.calendar.Forecast;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the window and forecast parts of plan and rollout responses. */
public final class ScheduleViews {
    private ScheduleViews() {}

    /** The window a plan is bound to, without a forecast; empty where it is bound to none. */
    static Optional<Binding> binding(Plan plan, int fromBatch) {
        return plan.options()
                .binding()
                .map(w -> Binding.newBuilder()
                        .setWindow(w.window())
                        .setAtClose(w.atClose().label())
                        .setNeedsMs(Forecasts.needs(plan, fromBatch).toMillis())
                        .build());
    }

    /** The plan's window binding, with its forecast. */
    public static Optional<Binding> binding(Plan plan, Forecast forecast) {
        return binding(plan, 0).map(b -> with(b, "", plan, forecast));
    }

    public static Binding with(Binding b, String rollout, Plan plan, Forecast forecast) {
        return b.toBuilder()
                .addAllForecast(slots(rollout, plan, forecast))
                .setAlarm(forecast.alarm())
                .build();
    }

    /** Adds the alarm that the rollout does not fit into the upcoming openings, without the forecast slots. */
    public static Rollout alarmed(Rollout r, String alarm) {
        return alarm.isEmpty()
                ? r
                : r.toBuilder()
                        .setBinding(r.getBinding().toBuilder().setAlarm(alarm))
                        .build();
    }

    /** Adds what the committed state says about a rollout's schedule: its window, why it waits, and where it would stop. */
    static void add(Rollout.Builder b, RolloutState s) {
        binding(s.plan(), s.batch()).ifPresent(b::setBinding);
        barred(s).ifPresent(b::setBarred);
        if (s.status().ended()) {
            return;
        }
        s.admission().until().ifPresent(t -> b.setClosesAt(TimeCodec.timestamp(t)));
        if (s.status().waitsSince().isEmpty() && s.batch() < s.plan().batches().size()) {
            b.setStopsAfter(s.plan()
                    .batches()
                    .get(PlanSegment.from(s.plan(), s.batch()).end() - 1)
                    .title());
        }
    }

    static Optional<Barred> barred(RolloutState s) {
        if (!(s.status() instanceof RolloutStatus.WaitingForCalendar w)) {
            return Optional.empty();
        }
        Barred.Builder b = Barred.newBuilder()
                .setCode(w.code())
                .setSentence(w.sentence())
                .setSince(TimeCodec.timestamp(w.since()));
        w.next().ifPresent(t -> b.setNext(TimeCodec.timestamp(t)));
        return Optional.of(b.build());
    }

    /** Assigns the slots that touch nodes to openings. A slot that directly follows another shares its opening. */
    static List<dev.rota.wire.operator.v1.Forecast> slots(String rollout, Plan plan, Forecast forecast) {
        List<dev.rota.wire.operator.v1.Forecast> all = new ArrayList<>();
        int opening = 0;
        Optional<Instant> end = Optional.empty();
        for (Forecast.Slot slot : forecast.slots()) {
            boolean touches = slot.stretch().touches();
            if (touches
                    && (opening == 0 || end.filter(t -> t.equals(slot.from())).isEmpty())) {
                opening++;
            }
            end = Optional.of(slot.to());
            all.add(dev.rota.wire.operator.v1.Forecast.newBuilder()
                    .setRollout(rollout)
                    .setPlanId(plan.id())
                    .setCluster(plan.cluster())
                    .setTitle(plan.batches().get(slot.stretch().first()).title())
                    .setFrom(TimeCodec.timestamp(slot.from()))
                    .setTo(TimeCodec.timestamp(slot.to()))
                    .setOpening(touches ? opening : 0)
                    .build());
        }
        return all;
    }
}
