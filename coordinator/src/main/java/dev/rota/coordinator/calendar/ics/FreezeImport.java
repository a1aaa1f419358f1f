package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.ImportOrigin;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts events to freezes. A recurring event yields one freeze per occurrence in the next year. */
public final class FreezeImport {
    static final Duration LONGEST = Duration.ofDays(400);
    /** How far ahead a recurring event is expanded. Later occurrences are added by a later import. */
    private static final Duration AHEAD = Duration.ofDays(400);

    private static final int MAX_TIMES = 100;
    private static final int MAX_REASON = 500;
    private static final ImportDiff.Lens<Freeze> LENS =
            new ImportDiff.Lens<>(Freeze::name, Freeze::origin, (one, other) -> one.added(other.by(), other.at()));

    private final ImportSource source;
    private final ImportNames names;

    private FreezeImport(ImportSource source, ImportNames names) {
        this.source = source;
        this.names = names;
    }

    /** The changes that importing the file would make. */
    public static ImportDiff<Freeze> of(ImportSource source, Calendar calendar) {
        Map<ImportOrigin, String> known = calendar.freezes().values().stream()
                .filter(f -> f.origin().known())
                .collect(Collectors.toMap(Freeze::origin, Freeze::name, (a, b) -> a));
        FreezeImport all = new FreezeImport(
                source,
                new ImportNames(source.calendar(), known, calendar.freezes().keySet()));
        List<ImportProblem> problems = new ArrayList<>(source.events().problems());
        List<Freeze> freezes = new ArrayList<>();
        int passed = source.events().skipped().size();
        for (CalendarEvent e : source.events().events()) {
            Optional<String> problem = problem(e, source.at());
            List<Freeze> times = problem.isPresent() ? List.of() : all.times(e);
            if (times.size() > MAX_TIMES) {
                problem = Optional.of("it starts more than " + MAX_TIMES + " times in " + AHEAD.toDays()
                        + " days; use windows for events that recur this often");
            }
            problem.ifPresent(p -> problems.add(new ImportProblem(e.line(), e.title(), p)));
            passed += times.isEmpty() ? 1 : 0;
            freezes.addAll(times);
        }
        List<Freeze> before = calendar.freezes().values().stream()
                .filter(f -> f.to().isAfter(source.at()))
                .toList();
        return problems.isEmpty() ? ImportDiff.of(source, before, freezes, passed, LENS) : ImportDiff.none(problems);
    }

    private static Optional<String> problem(CalendarEvent e, Instant now) {
        if (e.duration().isZero()) {
            return Optional.of("it does not end after it starts");
        }
        return e.duration().compareTo(LONGEST) > 0
                ? Optional.of("it lasts " + e.duration().toDays() + " days; a freeze lasts at most " + LONGEST.toDays())
                : WindowImport.problem(e.starts(), e, now);
    }

    /** The occurrences that have not ended. Returns one more than the limit if the limit is exceeded. */
    private List<Freeze> times(CalendarEvent e) {
        List<Freeze> times = new ArrayList<>();
        Instant end = e.recurs() ? source.at().plus(AHEAD) : Instant.MAX;
        Instant from = source.at().minus(e.duration()).minus(Duration.ofDays(1));
        Iterator<Opening> starts = Openings.after(e.starts(), from);
        while (starts.hasNext() && times.size() <= MAX_TIMES) {
            Freeze next = freeze(e, starts.next().from());
            if (!next.from().isBefore(end)) {
                break;
            } else if (next.to().isAfter(source.at())) {
                times.add(next);
            }
        }
        return times;
    }

    private Freeze freeze(CalendarEvent e, Instant from) {
        var begins = from.atZone(ZoneId.of(e.zone()));
        String instance = e.recurs() ? begins.toLocalDateTime().toString() : e.instance();
        ImportOrigin origin = new ImportOrigin(source.calendar(), e.uid(), instance);
        return new Freeze(
                names.of(origin, e.title(), begins.toLocalDate(), !instance.isEmpty()),
                from,
                e.end(from),
                source.scope(),
                e.title().substring(0, Math.min(e.title().length(), MAX_REASON)),
                source.by(),
                source.at(),
                origin);
    }
}
