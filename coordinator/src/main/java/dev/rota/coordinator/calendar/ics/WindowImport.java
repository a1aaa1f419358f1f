package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.ImportOrigin;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts events to maintenance windows. */
public final class WindowImport {
    private static final ImportDiff.Lens<Window> LENS =
            new ImportDiff.Lens<>(Window::name, Window::origin, (one, other) -> one.added(other.by(), other.at()));

    private WindowImport() {}

    /** What importing the file changes. */
    public static ImportDiff<Window> of(ImportSource source, Calendar calendar) {
        Map<ImportOrigin, String> known = calendar.windows().values().stream()
                .filter(w -> w.origin().known())
                .collect(Collectors.toMap(Window::origin, Window::name, (a, b) -> a));
        ImportNames names =
                new ImportNames(source.calendar(), known, calendar.windows().keySet());
        List<ImportProblem> problems = new ArrayList<>(source.events().problems());
        List<Window> windows = new ArrayList<>();
        int passed = 0;
        for (CalendarEvent e : source.events().events()) {
            ImportOrigin origin = new ImportOrigin(source.calendar(), e.uid(), e.instance());
            Optional<String> problem = e.cancelled() ? Optional.empty() : problem(window(e, "", source, origin), e);
            if (problem.isPresent()) {
                problems.add(new ImportProblem(e.line(), e.title(), problem.get()));
            } else if (e.cancelled()
                    || !Openings.after(window(e, "", source, origin), source.at())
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
        return problems.isEmpty()
                ? ImportDiff.of(source, calendar.windows().values(), windows, passed, LENS)
                : ImportDiff.none(problems);
    }

    private static Window window(CalendarEvent e, String name, ImportSource source, ImportOrigin origin) {
        return new Window(
                name,
                e.zone(),
                e.start(),
                e.rule(),
                e.dates(),
                e.except(),
                e.duration(),
                source.scope(),
                source.by(),
                source.at(),
                origin);
    }

    /** What is wrong with a window, or with the event as one; it may be over. */
    static Optional<String> problem(Window w, CalendarEvent e) {
        if (e.title().isEmpty()) {
            return Optional.of("it has no SUMMARY to be called by");
        }
        return Openings.problem(w.added("", Instant.EPOCH)).or(() -> besideItsRule(w));
    }

    /** Some programs show the first start although the rule does not name it, others do not. */
    private static Optional<String> besideItsRule(Window w) {
        if (w.rule().isEmpty()) {
            return Optional.empty();
        }
        Window ruled = new Window(
                "", w.zone(), w.start(), w.rule(), List.of(), List.of(), w.duration(), w.scope(), "", Instant.EPOCH);
        Window once = new Window(
                "", w.zone(), w.start(), "", List.of(), List.of(), w.duration(), w.scope(), "", Instant.EPOCH);
        Instant first = Openings.after(once, Instant.EPOCH).next().from();
        return Openings.after(ruled, Instant.EPOCH).next().from().equals(first)
                ? Optional.empty()
                : Optional.of("it begins at " + w.start() + ", which its rule '" + w.rule()
                        + "' does not name; let it begin on a day that the rule names");
    }
}
