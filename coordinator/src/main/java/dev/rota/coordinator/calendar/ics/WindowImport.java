package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.ImportOrigin;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Converts events to maintenance windows. */
public final class WindowImport {
    private static final Duration LONGEST = Duration.ofDays(31);

    private WindowImport() {}

    /** The changes that importing the file would make. */
    public static ImportDiff<Window> of(ImportSource source, Calendar calendar) {
        Map<ImportOrigin, String> known = calendar.windows().values().stream()
                .filter(w -> w.origin().known())
                .collect(Collectors.toMap(Window::origin, Window::name, (a, b) -> a));
        ImportNames names =
                new ImportNames(source.calendar(), known, calendar.windows().keySet());
        List<ImportProblem> problems = new ArrayList<>(source.events().problems());
        List<Window> windows = new ArrayList<>();
        int passed = source.events().skipped().size();
        for (CalendarEvent e : source.events().events()) {
            ImportOrigin origin = new ImportOrigin(source.calendar(), e.uid(), e.instance());
            Optional<String> problem = problem(window(e, "", source, origin), e, source.at());
            if (problem.isPresent()) {
                problems.add(new ImportProblem(e.line(), e.title(), problem.get()));
            } else if (!Openings.after(window(e, "", source, origin), source.at())
                    .hasNext()) {
                passed++;
            } else {
                String name = names.of(
                        origin,
                        e.title(),
                        e.start().toLocalDate(),
                        !e.instance().isEmpty());
                windows.add(window(e, name, source, origin));
            }
        }
        ImportDiff.Lens<Window> lens = new ImportDiff.Lens<>(
                Window::name,
                Window::origin,
                (one, stored) -> remainder(one, source.at()).equals(remainder(stored, source.at())) ? stored : one);
        return problems.isEmpty()
                ? ImportDiff.of(source, calendar.windows().values(), windows, passed, lens)
                : ImportDiff.none(problems);
    }

    /** What matters of a window from now on. A date that has passed since the last import is not a change. */
    private static Window remainder(Window w, Instant now) {
        LocalDateTime limit = ZoneCandidates.iana(w.zone())
                .map(zone -> EventZone.named(zone).local(now.minus(w.duration()).minus(PastEvents.CLOCK_CHANGE)))
                .orElse(LocalDateTime.MIN);
        UnaryOperator<List<LocalDateTime>> future =
                starts -> starts.stream().filter(limit::isBefore).sorted().toList();
        return w.withStarts(future.apply(w.dates()), future.apply(w.except())).added("", now);
    }

    private static Window window(CalendarEvent e, String name, ImportSource source, ImportOrigin origin) {
        EventZone zone = EventZone.named(e.zone());
        Instant first = zone.instant(e.start());
        Duration exact = Duration.between(first, e.end(first));
        // Old journal formats cannot store the flag, so it is set only where an elapsed duration would not do.
        boolean clocksChange = zone.rules().nextTransition(source.at().minus(exact)) != null;
        boolean wholeDays = e.days() > 0 && (e.recurs() ? clocksChange : exact.compareTo(LONGEST) > 0);
        return new Window(
                name,
                e.zone(),
                e.start(),
                e.rule(),
                e.dates(),
                e.except(),
                wholeDays || e.recurs() ? e.duration() : exact,
                wholeDays,
                source.scope(),
                source.by(),
                source.at(),
                origin);
    }

    /** What is wrong with an event as a window. It may be over, and all its occurrences may have been moved. */
    static Optional<String> problem(Window window, CalendarEvent e, Instant now) {
        Window w = window.added("", Instant.EPOCH);
        Optional<String> invalid = Openings.problem(w.withStarts(w.dates(), List.of()));
        if (invalid.isPresent()) {
            return invalid;
        }
        Instant running = now.minus(e.duration()).minus(PastEvents.CLOCK_CHANGE);
        Optional<String> ambiguous = startOutsideRule(e, now);
        if (ambiguous.isPresent() || !Openings.after(e.starts(), running).hasNext()) {
            return ambiguous;
        }
        return e.title().isEmpty() ? Optional.of("it has no SUMMARY to use as its name") : Openings.problem(w);
    }

    /** Programs disagree on whether such a start is an occurrence. Once it is over or excluded, only a COUNT depends on that. */
    private static Optional<String> startOutsideRule(CalendarEvent e, Instant now) {
        Instant first = EventZone.named(e.zone()).instant(e.start());
        boolean matters = e.rule().toUpperCase(Locale.ROOT).contains("COUNT=")
                || (e.end(first).isAfter(now) && !e.except().contains(e.start()));
        Iterator<Opening> ruled = Openings.after(e.starts().withStarts(List.of(), List.of()), first);
        return !matters || (ruled.hasNext() && ruled.next().from().equals(first))
                ? Optional.empty()
                : Optional.of("it starts at " + e.start() + ", which its rule '" + e.rule()
                        + "' does not match; start it on a day that matches the rule");
    }
}
