package dev.rota.coordinator.plan.mode;

import dev.rota.contract.Recipe;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.FoundHop;
import dev.rota.coordinator.notes.HopFinder;
import dev.rota.coordinator.notes.NotesReader;
import dev.rota.coordinator.notes.NotesReading;
import dev.rota.coordinator.notes.ParsedNotes;
import dev.rota.coordinator.notes.RecipePhrases;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.sql.SqlConditions;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.plan.path.Hop;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A product's release notes, parsed once for all hops of a plan. */
public final class ProductNotes {
    private final NotesReader reader;
    private final ParsedNotes notes;
    private final List<FoundHop> index;

    public ProductNotes(Recipe recipe, List<Note> all) {
        this.reader = new NotesReader(RecipePhrases.of(recipe));
        this.notes = ParsedNotes.of(all);
        this.index = HopFinder.told(notes.documents());
    }

    /** What they say about a hop. */
    NotesReading read(Hop hop, Map<String, String> assumed) {
        return reader.read(concerning(hop), new VersionHop(hop.from(), hop.to()), new Assumptions(assumed));
    }

    /** The notes that are read for a hop. */
    ParsedNotes concerning(Hop hop) {
        return notes.concerning(new VersionHop(hop.from(), hop.to()));
    }

    /** The releases of a hop that no note is about. An operator who added one with --soft or --full-stop has said what its notes say. */
    List<Version> missing(Recipe recipe, Collection<Release> releases, Hop hop) {
        return Stream.concat(hop.skipped().stream(), Stream.of(hop.to()))
                .filter(v -> !recipe.notes().none().contains(v))
                .filter(v -> releases.stream()
                        .noneMatch(r -> r.version().equals(v) && r.soft().isPresent()))
                .filter(v -> !about(v))
                .toList();
    }

    /** Whether a note is about the release: it leads there, or from a range of releases that contains it. */
    boolean about(Version release) {
        return index.stream()
                .filter(hop -> !hop.to().text().endsWith("+"))
                .anyMatch(hop -> hop.to().contains(release)
                        || hop.from()
                                .filter(from ->
                                        from.contains(release) && !from.low().equals(from.high()))
                                .isPresent());
    }

    /** The release in whose notes a finding stands; empty for general documentation. */
    Optional<Version> releaseOf(Finding f) {
        return index.stream()
                .filter(h ->
                        h.file().equals(f.file()) && h.firstLine() <= f.firstLine() && f.firstLine() <= h.lastLine())
                .min(Comparator.comparingInt(h -> h.lastLine() - h.firstLine()))
                .map(h -> h.to().low());
    }

    /** A condition of an SQL finding that only a person can answer. */
    Optional<String> openCondition(Finding f) {
        return notes.documents().stream()
                .filter(d -> d.source().path().equals(f.file()))
                .findFirst()
                .flatMap(d -> f.sql().flatMap(sql -> SqlConditions.unanswered(d, sql)));
    }
}
