package dev.rota.coordinator.plan.mode;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Citation;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.NotesReading;
import dev.rota.coordinator.notes.NotesVerdict;
import dev.rota.coordinator.notes.sql.Database;
import dev.rota.coordinator.notes.sql.Schema;
import dev.rota.coordinator.notes.sql.SqlBlock;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.path.Hop;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The analysis of one hop's release notes for a plan.
 *
 * @param assumed what was taken as known about the cluster
 * @param missing releases on the way that no note is about, although the recipe asks for notes
 */
public record HopNotes(
        NotesVerdict verdict, List<Finding> findings, SortedMap<String, String> assumed, List<Version> missing) {

    /** Reads the notes of the catalogue; nothing is read for the way back. */
    public static HopNotes of(PlanInputs in, OperationRequest.Upgrade request, Hop hop, ProductNotes notes) {
        SortedMap<String, String> assumed = in.survey().facts(in.assumptions(request));
        if (hop.to().compareTo(hop.from()) <= 0) {
            return new HopNotes(
                    new NotesVerdict(NotesVerdict.Outcome.SILENT, List.of()), List.of(), assumed, List.of());
        }
        // These select SQL blocks. As words of prose, "default" and "new" would answer unrelated conditions.
        SortedMap<String, String> forProse = new TreeMap<>(assumed);
        Stream.of(FactValues.SCHEMA, FactValues.APPLY_SQL)
                .filter(key -> !in.assumptions(request).containsKey(key))
                .forEach(forProse::remove);
        NotesReading reading = notes.read(hop, forProse);
        List<Version> missing =
                in.recipe().notes().required() ? notes.missing(in.recipe(), in.releases(), hop) : List.of();
        return new HopNotes(reading.verdict(), reading.findings(), assumed, missing);
    }

    /** Whether statements are for the database the cluster is known to use; what is not known concerns it. */
    public boolean concerns(SqlBlock sql) {
        String storage = assumed.getOrDefault("storage", "sql");
        String schema = assumed.getOrDefault("schema", "");
        if (sql.schema() != Schema.ANY
                && !schema.isEmpty()
                && !FactValues.matches(FactValues.SCHEMA, sql.schema().label(), schema)) {
            return false;
        }
        if (FactValues.of(FactValues.STORAGE, storage).contains("sql")) {
            return true;
        }
        Set<Database> named = Database.named(storage);
        return !named.isEmpty() && (sql.database() == Database.ANY || named.contains(sql.database()));
    }

    /** What the verdict rests on, if it rests on lines. */
    Optional<Citation> cited() {
        return verdict.evidence().map(HopNotes::citation);
    }

    /** Whether they have a step that stops the server. */
    boolean stops() {
        return findings.stream().anyMatch(f -> f.kind() == Finding.Kind.STOP_STEP && !f.optional());
    }

    /** A ban under a condition that is known not to hold. */
    Optional<Finding> passedBan() {
        return verdict.reasons().stream()
                .filter(r -> !r.decided())
                .flatMap(r -> r.finding().stream())
                .filter(f -> f.kind() == Finding.Kind.CONDITIONAL_BAN)
                .findFirst();
    }

    /** The first words of why. */
    String sentence() {
        return verdict.reasons().isEmpty() ? "" : verdict.reasons().get(0).sentence();
    }

    /** For the plan, as many as a person reads. */
    public List<Citation> citations() {
        return findings.stream()
                .map(HopNotes::citation)
                .distinct()
                .limit(Evidence.MAX_FINDINGS)
                .toList();
    }

    public static Citation citation(Finding f) {
        return new Citation(f.kind().label(), f.file(), f.firstLine(), f.lastLine(), f.quote());
    }
}
