package dev.rota.coordinator.runtime.catalogue;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.ParsedNotes;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.notefile.NoteNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Parses stored notes once, within a budget for each product, and keeps the results of analyses. Only one analysis runs at a time, so
 * the memory does not grow with the number of requests. Thread-safe; never use it on the event loop.
 */
final class NoteCache {
    /** Parsed notes take up to eight times their {@link #cost} in memory. */
    static final int BUDGET = 16 << 20;

    private static final int PART_COST = 32;
    private static final int HEADING_PARTS = 16;

    /** Beyond this length the words count too, because those of a paragraph are in memory together. */
    private static final int LONG_PARAGRAPH = 1 << 20;

    private static final int MAX_RESULTS = 1_000;
    private static final int MAX_NAMED = 5;

    private final ArtifactStore store;
    private final Cache<List<?>, Object> results =
            CacheBuilder.newBuilder().maximumSize(MAX_RESULTS).softValues().build();
    private final Cache<List<NoteRef>, Loaded> parsed = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(BUDGET)
            .weigher((List<NoteRef> refs, Loaded loaded) -> loaded.cost())
            .softValues()
            .build();

    /** Without {@code intact}, the store lacks a note that it may yet receive. */
    private record Loaded(ParsedNotes notes, int cost, boolean intact) {}

    NoteCache(ArtifactStore store) {
        this.store = store;
    }

    NoteSource source(List<NoteRef> stored, Predicate<String> isNote) {
        if (stored.isEmpty()) {
            return NoteSource.NONE;
        }
        Set<String> ignored = ignored(stored.stream().map(NoteRef::path).toList(), isNote);
        List<NoteRef> refs =
                stored.stream().filter(ref -> !ignored.contains(ref.path())).toList();
        return new NoteSource() {
            @Override
            @SuppressWarnings("unchecked") // Equal keys name the same function.
            public <T> T analyse(List<?> key, Function<ParsedNotes, T> analysis) {
                Object known = results.getIfPresent(List.of(refs, key));
                return (T) (known != null ? known : compute(refs, key, analysis));
            }

            @Override
            public Optional<String> ignored() {
                return ignored.isEmpty()
                        ? Optional.empty()
                        : Optional.of("files that the recipe does not list as upgrade notes are ignored: "
                                + ignored.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                                + (ignored.size() > MAX_NAMED ? " and " + (ignored.size() - MAX_NAMED) + " more" : ""));
            }
        };
    }

    /**
     * Older releases do not mark the files of {@code --notes}. Such a file is usually alone in its directory, or the catalogue does not
     * follow the vendor's layout at all, so nothing is ignored in those cases.
     */
    private static Set<String> ignored(List<String> paths, Predicate<String> isNote) {
        if (paths.stream().noneMatch(isNote)) {
            return Set.of();
        }
        return paths.stream()
                .filter(path -> !path.startsWith(NoteRef.NAMED) && !path.endsWith(NoteNames.SKIPPED))
                .collect(Collectors.groupingBy(path -> path.substring(0, path.lastIndexOf('/') + 1)))
                .values()
                .stream()
                .filter(directory -> directory.size() > 1)
                .flatMap(List::stream)
                .filter(isNote.negate())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private synchronized Object compute(List<NoteRef> refs, List<?> key, Function<ParsedNotes, ?> analysis) {
        Object known = results.getIfPresent(List.of(refs, key));
        if (known != null) {
            return known;
        }
        Loaded loaded = Objects.requireNonNullElseGet(parsed.getIfPresent(refs), () -> load(refs));
        Object result = analysis.apply(loaded.notes());
        if (loaded.intact()) {
            parsed.put(refs, loaded);
            results.put(List.of(refs, key), result);
        }
        return result;
    }

    /** Smallest first, so that a large changelog does not displace the upgrade notes. */
    private Loaded load(List<NoteRef> refs) {
        List<Note> notes = new ArrayList<>();
        long left = BUDGET;
        boolean intact = true;
        for (NoteRef ref : refs.stream()
                .sorted(Comparator.comparingLong(NoteRef::sizeBytes))
                .toList()) {
            if (ref.sizeBytes() <= left) {
                Note note = StoredNotes.read(store, ref);
                intact &= note instanceof SourceText;
                long cost = note instanceof SourceText text ? Math.max(ref.sizeBytes(), cost(text)) : 0;
                if (cost <= left) {
                    left -= cost;
                    notes.add(note);
                    continue;
                }
            }
            notes.add(
                    new Note.Unreadable(
                            ref.path(),
                            "was not read: a product's notes may have " + (BUDGET >> 20)
                                    + " MiB, or less with very short lines or very long paragraphs; import only the upgrade notes, with --prune"));
        }
        notes.sort(Comparator.comparing(Note::path));
        return new Loaded(ParsedNotes.of(notes), (int) (BUDGET - left), intact);
    }

    /**
     * Estimates the objects that parsing creates, as bytes of ordinary text: one for each line, statement, tag, table cell and level of
     * nesting. A line inherits the cells and the nesting of its paragraph.
     */
    private static long cost(SourceText note) {
        long parts = note.text().chars().filter(c -> c == ';' || c == '<').count();
        long width = 0;
        long paragraph = 0;
        for (int number = 1; number <= note.lines(); number++) {
            String line = note.line(number);
            long cells = line.chars().filter(c -> c == '|').count();
            long margin = line.chars()
                    .takeWhile(c -> " \t>-*+.)0123456789".indexOf(c) >= 0)
                    .map(c -> c == ' ' ? 1 : c == '>' || c == '\t' ? 2 : 0)
                    .sum();
            width = line.isBlank() ? 0 : Math.max(width, cells + (margin + 1) / 2);
            parts += (line.startsWith("#") ? HEADING_PARTS : 1) + width;
            paragraph = line.isBlank() ? 0 : paragraph + line.length();
            parts += paragraph > LONG_PARAGRAPH ? line.length() / 4 : 0;
        }
        return parts * PART_COST;
    }
}
