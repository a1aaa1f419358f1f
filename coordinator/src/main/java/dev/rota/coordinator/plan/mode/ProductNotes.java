package dev.rota.coordinator.plan.mode;

import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.FoundHop;
import dev.rota.coordinator.notes.HopFinder;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notes.NotesReader;
import dev.rota.coordinator.notes.NotesReading;
import dev.rota.coordinator.notes.ParsedNotes;
import dev.rota.coordinator.notes.RecipePhrases;
import dev.rota.coordinator.notes.ReviewSelection;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.sql.SqlConditions;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.plan.path.Hop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A product's release notes, as a recipe reads them. */
public final class ProductNotes {
    private final RecipePhrases phrases;
    private final boolean application;
    private final NoteSource notes;
    private final List<FoundHop> index;

    public ProductNotes(Recipe recipe, NoteSource notes) {
        this.phrases = RecipePhrases.of(recipe);
        this.application = ComposeProducts.isApplication(recipe.name());
        this.notes = notes;
        this.index = notes.analyse(List.of("hops"), parsed -> HopFinder.told(parsed.documents()));
    }

    /** Analyzes the notes for a hop. */
    NotesReading read(Hop hop, Map<String, String> assumed) {
        VersionHop versions = new VersionHop(hop.from(), hop.to());
        Assumptions facts = new Assumptions(assumed);
        return notes.analyse(
                List.of("reading", phrases, hop.from().text(), hop.to().text(), facts),
                parsed -> new NotesReader(phrases).read(concerning(parsed, versions), versions, facts));
    }

    /** What a reviewer is shown for a cluster with these facts. */
    ReviewSelection select(Hop hop, ReviewFacts facts) {
        VersionHop versions = new VersionHop(hop.from(), hop.to());
        return notes.analyse(
                List.of("review", phrases, hop.from().text(), hop.to().text(), facts),
                parsed -> ReviewSelection.of(
                        phrases, concerning(parsed, versions), versions, new Assumptions(facts.values())));
    }

    /** The text of a release on GitHub belongs to that release alone, whatever else it mentions. */
    private ParsedNotes concerning(ParsedNotes parsed, VersionHop hop) {
        List<Document> documents = new ArrayList<>(fromGitHub(parsed, hop));
        parsed.concerning(hop).documents().stream()
                .filter(d -> release(d).isEmpty())
                .forEach(documents::add);
        return new ParsedNotes(documents, parsed.unreadable(), parsed.skippedFiles());
    }

    private List<Document> fromGitHub(ParsedNotes parsed, VersionHop hop) {
        return parsed.documents().stream()
                .filter(d -> release(d)
                        .filter(v -> v.compareTo(hop.from()) > 0 && v.compareTo(hop.to()) <= 0)
                        .isPresent())
                .toList();
    }

    private Optional<Version> release(Document note) {
        return Optional.of(note.source().path())
                .filter(path -> application && path.startsWith(NoteRef.GITHUB))
                .flatMap(path ->
                        Version.tryParse(path.substring(NoteRef.GITHUB.length()).replaceFirst("\\.md$", "")));
    }

    /** For an application of the generic recipe, the passages that its releases on GitHub mark as breaking. */
    List<ReviewSelection.Shown> breaking(Hop hop) {
        return application
                ? notes.analyse(
                        List.of("breaking", hop.from().text(), hop.to().text()),
                        parsed -> fromGitHub(parsed, new VersionHop(hop.from(), hop.to())).stream()
                                .flatMap(note -> BreakingChanges.in(note).stream())
                                .toList())
                : List.of();
    }

    /** Whether an application's note is listed only for saying that nothing breaks. */
    boolean onlyReassures(String file, NotesReading reading) {
        return application
                && reading.review().stream()
                        .filter(p -> p.file().equals(file))
                        .allMatch(p -> BreakingChanges.isDenial(p.quote()));
    }

    Optional<String> ignored() {
        return notes.ignored();
    }

    /** The releases of a hop that have no notes. */
    List<Version> missing(Recipe recipe, Collection<Release> releases, Hop hop) {
        return Stream.concat(hop.skipped().stream(), Stream.of(hop.to()))
                .filter(v -> lacksNotes(recipe, releases, v))
                .toList();
    }

    /** A release added with --soft or --full-stop needs no notes, because the operator has decided. */
    private boolean lacksNotes(Recipe recipe, Collection<Release> releases, Version release) {
        // Nothing says that an application of the generic recipe has notes, and its mode does not depend on them.
        return !application
                && !recipe.notes().none().contains(release)
                && releases.stream()
                        .noneMatch(r -> r.version().equals(release) && r.soft().isPresent())
                && !about(release);
    }

    /** Whether a note covers the release, either as its target or within its range of source releases. */
    boolean about(Version release) {
        return index.stream()
                .filter(hop -> !hop.to().text().endsWith("+"))
                .anyMatch(hop -> hop.to().contains(release)
                        || hop.from()
                                .filter(from ->
                                        from.contains(release) && !from.low().equals(from.high()))
                                .isPresent());
    }

    /**
     * A warning if the notes end in a series before that of a release that should have some. A vendor that moves its notes may leave the old
     * file in place.
     */
    public Optional<String> endBefore(Recipe recipe, Collection<Release> releases, Version target) {
        boolean expected = recipe.notes().required()
                || !recipe.installation().releases().notes().isEmpty();
        return index.stream()
                .filter(hop -> expected && !hop.to().text().endsWith("+"))
                .max(Comparator.comparing(hop -> hop.to().high()))
                .filter(last -> last.to().high().compareTo(target) < 0
                        && !last.to()
                                .high()
                                .sameSeries(target, recipe.versioning().seriesParts())
                        && lacksNotes(recipe, releases, target))
                .map(last -> "the release notes end at " + last.to().low() + " (" + last.file() + "), before " + target
                        + "; if the vendor has moved them, run 'rota releases import " + recipe.name()
                        + " DIRECTORY' with the new ones");
    }

    /** The release whose notes contain a finding; empty for general documentation. */
    Optional<Version> releaseOf(Finding f) {
        return index.stream()
                .filter(h ->
                        h.file().equals(f.file()) && h.firstLine() <= f.firstLine() && f.firstLine() <= h.lastLine())
                .min(Comparator.comparingInt(h -> h.lastLine() - h.firstLine()))
                .map(h -> h.to().low());
    }

    /** A condition of an SQL finding that only an operator can evaluate. */
    Optional<String> openCondition(Finding f) {
        return notes.analyse(
                List.of("condition", f),
                parsed -> parsed.documents().stream()
                        .filter(d -> d.source().path().equals(f.file()))
                        .findFirst()
                        .flatMap(d -> f.sql().flatMap(sql -> SqlConditions.unanswered(d, sql))));
    }
}
