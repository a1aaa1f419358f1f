package dev.rota.coordinator.plan.mode;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.domain.review.PlannedReview.Alarm;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.notes.Citation;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.NotesReading;
import dev.rota.coordinator.notes.NotesVerdict;
import dev.rota.coordinator.notes.ReviewSelection;
import dev.rota.coordinator.plan.path.Hop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a reviewer of a hop is shown. Facts only remove passages: the digest and the objections are the same for all clusters.
 *
 * @param passages most suspicious first
 * @param others notes of the hop without a passage
 * @param facts the facts that filtered the list; none if they removed nothing
 * @param omitted sentences that describe what is not shown
 * @param objections the reader's reasons against a soft upgrade
 */
public record ReviewReading(
        Hop hop,
        String digest,
        List<ReviewSelection.Shown> passages,
        List<Citation> others,
        ReviewFacts facts,
        List<String> omitted,
        List<NotesVerdict.Reason> objections,
        NotesVerdict.Outcome outcome) {
    private static final Set<Finding.Kind> BANS = Set.of(Finding.Kind.BAN, Finding.Kind.CONDITIONAL_BAN);
    private static final int MAX_NAMED = 10;

    /** Reads the notes of a hop to a newer release. */
    public static ReviewReading of(
            Recipe recipe, Collection<Release> releases, ProductNotes notes, Hop hop, ReviewFacts facts) {
        ReviewSelection selection = notes.select(hop, facts);
        NotesReading reading = selection.reading();
        List<Citation> passages = new ArrayList<>();
        List<Version> missing = notes.missing(recipe, releases, hop);
        if (!missing.isEmpty()) {
            passages.add(
                    new Citation(PlannedReview.MISSING, "", 0, 0, "there are no release notes for " + named(missing)));
        }
        List<ReviewSelection.Shown> listed = selection.passages().stream()
                .filter(p -> !p.cited().kind().equals(PlannedReview.MISSING)
                        && !notes.onlyReassures(p.cited().file(), selection.reading()))
                .toList();
        List<ReviewSelection.Shown> breaking = notes.breaking(hop).stream()
                .filter(b -> listed.stream().noneMatch(p -> contains(p.cited(), b.cited())))
                .toList();
        List<ReviewSelection.Shown> shown = Stream.of(
                        passages.stream().map(p -> new ReviewSelection.Shown(p, "")),
                        breaking.stream(),
                        listed.stream())
                .flatMap(stream -> stream)
                .toList();
        List<String> omitted = new ArrayList<>();
        if (selection.hidden() > 0) {
            omitted.add(selection.hidden() + (selection.hidden() == 1 ? " passage" : " passages")
                    + " that cannot concern a cluster with " + String.join(" and ", facts.pairs()));
        }
        notes.ignored().ifPresent(omitted::add);
        reading.review().stream()
                .filter(p -> !p.topic().equals(PlannedReview.MISSING))
                .forEach(p -> passages.add(p.citation()));
        return new ReviewReading(
                hop,
                digest(selection.sources(), passages),
                shown,
                selection.others(),
                selection.hidden() > 0 ? facts : ReviewFacts.NONE,
                omitted,
                objections(recipe, hop, reading),
                reading.verdict().outcome());
    }

    private static boolean contains(Citation outer, Citation inner) {
        return outer.file().equals(inner.file())
                && outer.firstLine() <= inner.firstLine()
                && inner.lastLine() <= outer.lastLine();
    }

    /** The summary that a plan stores. */
    public PlannedReview list(Alarm alarm) {
        return new PlannedReview(
                hop.from(),
                hop.to(),
                digest,
                passages.stream()
                        .limit(PlannedReview.MAX_PASSAGES)
                        .map(ReviewSelection.Shown::cited)
                        .toList(),
                passages.size(),
                alarm,
                PlannedReview.Effect.NONE);
    }

    /** Whether a stop step in the notes turns the product's soft procedure into a full stop. */
    static boolean stopStepsDecide(Recipe recipe, Hop hop) {
        return recipe.upgrades().procedure().soft(hop.change(), false)
                && !recipe.upgrades().procedure().soft(hop.change(), true);
    }

    private static List<NotesVerdict.Reason> objections(Recipe recipe, Hop hop, NotesReading reading) {
        List<NotesVerdict.Reason> all = new ArrayList<>();
        if (reading.verdict().forbidsSoft()) {
            reading.verdict().reasons().stream()
                    .filter(r -> r.decided()
                            || r.finding().filter(f -> BANS.contains(f.kind())).isPresent())
                    .forEach(all::add);
        }
        if (stopStepsDecide(recipe, hop)) {
            reading.findings().stream()
                    .filter(f -> f.kind() == Finding.Kind.STOP_STEP && !f.optional())
                    .forEach(f ->
                            all.add(new NotesVerdict.Reason("the procedure stops the server", true, Optional.of(f))));
        }
        return List.copyOf(all);
    }

    private static String named(List<Version> versions) {
        return versions.size() > MAX_NAMED
                ? versions.size() + " releases from " + versions.get(0) + " to " + versions.get(versions.size() - 1)
                : versions.stream().map(Version::text).collect(Collectors.joining(", "));
    }

    /** The passages count too, because another release of Rota or of the recipe may list others for the same notes. */
    private static String digest(List<String> sources, List<Citation> passages) {

        Stream<String> listed = passages.stream().map(p -> p.file() + "\n" + p.firstLine() + "\n" + p.quote());
        return Digest.sha256(
                Stream.concat(sources.stream(), listed).map(Digest::sha256).collect(Collectors.joining()));
    }
}
