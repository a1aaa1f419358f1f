package dev.rota.coordinator.plan.mode;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.notes.Citation;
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
 * @param assumed the detected and assumed facts about the cluster
 * @param missing the releases on the path that have no notes, although the recipe requires notes
 */
public record HopNotes(
        NotesVerdict verdict, List<Finding> findings, SortedMap<String, String> assumed, List<Version> missing) {

    /** Reads the catalogue's notes for a hop. A downgrade reads none. */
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
        if (in.cluster().nodeNames().size() == 1) {
            assumed.putIfAbsent(FactValues.APP_SERVERS, "one");
        }
        NotesReading reading = notes.read(hop, forProse);
        List<Version> missing =
                in.recipe().notes().required() ? notes.missing(in.recipe(), in.releases(), hop) : List.of();
        return new HopNotes(reading.verdict(), reading.findings(), assumed, missing);
    }

    /** Whether an SQL block applies to the cluster's database. An unknown database or schema counts as a match. */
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

    /** The lines that the verdict is based on, if any. */
    Optional<Citation> cited() {
        return verdict.evidence().map(HopNotes::citation);
    }

    /** Whether the notes have a mandatory step that stops the server. */
    boolean stops() {
        return findings.stream().anyMatch(f -> f.kind() == Finding.Kind.STOP_STEP && !f.optional());
    }

    /** A conditional ban whose condition is known to be false. */
    Optional<Finding> passedBan() {
        return verdict.reasons().stream()
                .filter(r -> !r.decided())
                .flatMap(r -> r.finding().stream())
                .filter(f -> f.kind() == Finding.Kind.CONDITIONAL_BAN)
                .findFirst();
    }

    /** The verdict's first reason, or an empty string. */
    String sentence() {
        return verdict.reasons().isEmpty() ? "" : verdict.reasons().get(0).sentence();
    }

    /** The citations for the plan, at most {@link Evidence#MAX_FINDINGS}. */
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
