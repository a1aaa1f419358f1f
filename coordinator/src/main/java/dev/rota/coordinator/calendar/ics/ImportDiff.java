package dev.rota.coordinator.calendar.ics;

import dev.rota.contract.text.Labelled;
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
 * @param changes in file order, followed by the removals
 * @param passed the number of past or cancelled events
 */
public record ImportDiff<T>(List<ImportProblem> problems, List<Change<T>> changes, int passed) {
    public ImportDiff {
        problems = List.copyOf(problems);
        changes = List.copyOf(changes);
    }

    /** The effect on a window or a freeze. */
    public enum Kind implements Labelled {
        ADDED,
        /** Replaces the one with the same name. */
        REPLACED,
        UNCHANGED,
        /** Its event no longer exists. */
        REMOVED
    }

    public record Change<T>(Kind kind, T what) {}

    /**
     * Accessors that let windows and freezes share the comparison.
     *
     * @param asBefore copies the author and time of the second argument to the first
     */
    record Lens<T>(Function<T, String> name, Function<T, ImportOrigin> origin, BinaryOperator<T> asBefore) {}

    static <T> ImportDiff<T> none(List<ImportProblem> problems) {
        return new ImportDiff<>(problems, List.of(), 0);
    }

    /** Compares the file's windows or freezes with the existing ones. */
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
