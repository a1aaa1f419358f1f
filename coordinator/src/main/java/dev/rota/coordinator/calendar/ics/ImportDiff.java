package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.domain.calendar.ImportOrigin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The changes that a calendar import would make. Empty if the file has errors.
 *
 * @param <T> windows or freezes
 * @param changes in the order of the file, then what goes
 * @param passed events that are over or called off
 */
public record ImportDiff<T>(List<ImportProblem> problems, List<Change<T>> changes, int passed) {
    /** Copies the lists. */
    public ImportDiff {
        problems = List.copyOf(problems);
        changes = List.copyOf(changes);
    }

    /** What becomes of a window or a freeze. */
    public enum Kind {
        /** It is new. */
        ADDED("added"),
        /** It takes the place of the one with its name. */
        REPLACED("replaced"),
        /** It is as it was. */
        UNCHANGED("unchanged"),
        /** Its event is no more. */
        REMOVED("removed");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** The word on the wire. */
        public String label() {
            return label;
        }
    }

    /** One of them. */
    public record Change<T>(Kind kind, T what) {}

    /**
     * How to look at windows, or at freezes.
     *
     * @param asBefore the first, as if it had been added when and by whom the second was
     */
    record Lens<T>(Function<T, String> name, Function<T, ImportOrigin> origin, BinaryOperator<T> asBefore) {}

    static <T> ImportDiff<T> none(List<ImportProblem> problems) {
        return new ImportDiff<>(problems, List.of(), 0);
    }

    /** Compares what a file makes now with what there is. */
    static <T> ImportDiff<T> of(ImportSource source, Collection<T> before, List<T> now, int passed, Lens<T> lens) {
        TreeMap<String, T> there = new TreeMap<>();
        before.forEach(one -> there.put(lens.name().apply(one), one));
        List<Change<T>> changes = new ArrayList<>();
        for (T one : now) {
            T other = there.remove(lens.name().apply(one));
            Kind kind = other == null
                    ? Kind.ADDED
                    : lens.asBefore().apply(one, other).equals(other) ? Kind.UNCHANGED : Kind.REPLACED;
            changes.add(new Change<>(kind, kind == Kind.UNCHANGED && other != null ? other : one));
        }
        Set<String> events = source.events().events().stream()
                .map(CalendarEvent::uid)
                .collect(Collectors.toCollection(TreeSet::new));
        events.addAll(source.events().skipped());
        for (T one : there.values()) {
            ImportOrigin origin = lens.origin().apply(one);
            if (origin.known()
                    && origin.calendar().equals(source.calendar())
                    && (source.prune() || events.contains(origin.uid()))) {
                changes.add(new Change<>(Kind.REMOVED, one));
            }
        }
        return new ImportDiff<>(List.of(), changes, passed);
    }
}
