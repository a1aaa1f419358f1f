package dev.rota.coordinator.explain;

import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.explain.WaitExplanation.Answer;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Explains why a rollout waits for the calendar and how it can continue. */
final class CalendarWaitExplanation {
    /** The waits that do not end with time alone. */
    private static final Set<String> NEED_AN_OPERATOR = Set.of(
            CalendarAdmission.STALE_PLAN,
            CalendarAdmission.ALL_HELD,
            CalendarAdmission.NO_WINDOW,
            CalendarAdmission.CLOCK_SKEW);

    private CalendarWaitExplanation() {}

    static WaitExplanation of(RolloutState s, WaitingForCalendar b, Calendar calendar, Instant now) {
        List<Answer> answers = new ArrayList<>(lifting(s, b, calendar, now));
        answers.addAll(WaitExplanation.answers(s));
        return WaitExplanation.of(s, b.code(), awaited(b, b.sentence()), evidence(s, b))
                .withSince(b.since())
                .withAnswers(answers);
    }

    private static List<String> evidence(RolloutState s, WaitingForCalendar b) {
        List<String> lines = new ArrayList<>();
        if (s.rollbacks().isEmpty() && s.currentBatch().isPresent()) {
            PlanSegment next = PlanSegment.from(s.plan(), s.batch());
            lines.add(
                    "the next batch, '" + s.currentBatch().get().title() + "', needs " + DurationText.text(next.needs())
                            + " of window time: " + DurationText.text(next.forward()) + " to run and "
                            + DurationText.text(next.back())
                            + " to roll back");
        }
        s.admission().until().ifPresent(end -> lines.add("turns may start until " + end));
        if (!b.code().equals(CalendarAdmission.STALE_PLAN)) {
            lines.add(b.next()
                    .map(t -> "the rollout resumes automatically at " + t)
                    .orElse("the rollout resumes automatically when this clears"));
        }
        return lines;
    }

    private static Awaited awaited(WaitingForCalendar b, String cause) {
        if (b.code().equals(CalendarAdmission.NOT_CHECKED)) {
            return Awaited.event("the agents: " + cause);
        }
        return NEED_AN_OPERATOR.contains(b.code()) ? Awaited.operator(cause) : Awaited.event("the calendar: " + cause);
    }

    private static List<Answer> lifting(RolloutState s, WaitingForCalendar b, Calendar calendar, Instant now) {
        return switch (b.code()) {
            case CalendarAdmission.FROZEN ->
                calendar.freezes().values().stream()
                        .filter(f -> f.covers(now) && f.stops(s.plan()))
                        .map(f -> new Answer(
                                "lift",
                                "remove the freeze for everything it covers (added by " + f.by() + ": " + f.reason()
                                        + ")",
                                "rota freezes remove " + f.name()))
                        .toList();
            case CalendarAdmission.ALL_HELD ->
                List.of(new Answer("release", "resume all rollouts", "rota hold --release"));
            default -> List.of();
        };
    }
}
