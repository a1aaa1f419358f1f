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
import java.util.Optional;
import java.util.Set;

/** Explains why a rollout waits for the calendar and how it can continue. */
final class CalendarWaitExplanation {
    /** What time alone does not end. */
    private static final Set<String> NEEDS_A_PERSON = Set.of(
            CalendarAdmission.STALE_PLAN,
            CalendarAdmission.ALL_HELD,
            CalendarAdmission.NO_WINDOW,
            CalendarAdmission.CLOCK_SKEW);

    private CalendarWaitExplanation() {}

    static WaitExplanation of(RolloutState s, WaitingForCalendar b, Calendar calendar, Instant now) {
        List<Answer> answers = new ArrayList<>(lifting(s, b, calendar, now));
        answers.addAll(WaitExplanation.answers(s));
        return new WaitExplanation(
                b.code(),
                b.label(),
                (NEEDS_A_PERSON.contains(b.code()) ? "a person: " : "the calendar: ") + b.sentence(),
                Optional.of(b.since()),
                Optional.empty(),
                Optional.empty(),
                evidence(s, b),
                answers);
    }

    private static List<String> evidence(RolloutState s, WaitingForCalendar b) {
        List<String> lines = new ArrayList<>();
        if (s.rollbacks().isEmpty() && s.currentBatch().isPresent()) {
            PlanSegment next = PlanSegment.from(s.plan(), s.batch());
            lines.add("next: '" + s.currentBatch().get().title() + "', which needs " + DurationText.text(next.needs())
                    + " before the close: " + DurationText.text(next.forward()) + ", and "
                    + DurationText.text(next.back())
                    + " to take it back");
        }
        s.admission().until().ifPresent(end -> lines.add("turns may begin until " + end));
        lines.add(b.next().map(t -> "it goes on by itself at " + t).orElse(without(b)));
        return lines;
    }

    private static String without(WaitingForCalendar b) {
        return b.code().equals(CalendarAdmission.STALE_PLAN)
                ? "it goes on by itself only if all is again as it was"
                : "it goes on by itself once that is so no more";
    }

    private static List<Answer> lifting(RolloutState s, WaitingForCalendar b, Calendar calendar, Instant now) {
        return switch (b.code()) {
            case CalendarAdmission.FROZEN ->
                calendar.freezes().values().stream()
                        .filter(f -> f.covers(now) && f.stops(s.plan()))
                        .map(f -> new Answer(
                                "lift",
                                "end the freeze for all it is about; " + f.by() + " had it made: " + f.reason(),
                                "rota freezes remove " + f.name()))
                        .toList();
            case CalendarAdmission.ALL_HELD ->
                List.of(new Answer("release", "let everything go on that was stopped", "rota hold --release"));
            default -> List.of();
        };
    }
}
