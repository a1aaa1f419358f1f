package dev.rota.coordinator.plan.mode;

import dev.rota.contract.Version;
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
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.path.Hop;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A product's release notes, parsed once for all hops of a plan. */
public final class ProductNotes {
    private final NotesReader reader;
    private final ParsedNotes notes;
    private final List<FoundHop> index;

    public ProductNotes(PlanInputs in) {
        this.reader = new NotesReader(RecipePhrases.of(in.recipe()));
        this.notes = ParsedNotes.of(in.notes());
        this.index = HopFinder.told(notes.documents());
    }

    /** What they say about a hop. */
    NotesReading read(Hop hop, Map<String, String> assumed) {
        var way = new VersionHop(hop.from(), hop.to());
        ParsedNotes concerned = new ParsedNotes(
                notes.documents().stream()
                        .filter(d -> HopFinder.concerns(d, way))
                        .toList(),
                notes.unreadable());
        return reader.read(concerned, way, new Assumptions(assumed));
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
