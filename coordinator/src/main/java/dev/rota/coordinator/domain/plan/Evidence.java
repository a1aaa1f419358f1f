package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.notes.Citation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The release note findings and survey facts behind a plan.
 *
 * @param findings the findings for the upgrade path, in the order of the notes; at most {@value #MAX_FINDINGS}
 * @param manual the operator's tasks
 * @param assumed the assumptions about the cluster, such as {@code storage} = {@code sql}
 * @param override the reason for overriding unclear notes, or empty
 * @param again the reason for retrying a rolled-back version, or empty
 * @param detected facts that all nodes reported alike; the plan is stale when one changes
 * @param warnings what an operator should know before applying the plan
 * @param sql the statements that Rota runs
 * @param review one list for each hop of an upgrade; none in plans of journal formats before 7
 */
public record Evidence(
        List<Citation> findings,
        List<ManualStep> manual,
        SortedMap<String, String> assumed,
        String override,
        String again,
        SortedMap<String, String> detected,
        List<String> warnings,
        List<SqlStep> sql,
        List<PlannedReview> review) {
    /** An operator would not read more findings than this. */
    public static final int MAX_FINDINGS = 200;

    public Evidence {
        findings = List.copyOf(findings);
        manual = List.copyOf(manual);
        assumed = Collections.unmodifiableSortedMap(new TreeMap<>(assumed));
        detected = Collections.unmodifiableSortedMap(new TreeMap<>(detected));
        warnings = List.copyOf(warnings);
        sql = List.copyOf(sql);
        review = List.copyOf(review);
    }

    /** The evidence of a plan that uses no release notes. */
    public static Evidence none() {
        return of(List.of(), List.of());
    }

    /** The evidence of a plan that has only manual steps and warnings. */
    public static Evidence of(List<ManualStep> manual, List<String> warnings) {
        return new Evidence(
                List.of(), manual, new TreeMap<>(), "", "", new TreeMap<>(), warnings, List.of(), List.of());
    }

    /** The SQL statements of a batch; none for most. */
    public List<String> statements(int batch) {
        return sql.stream()
                .filter(s -> s.batch() == batch)
                .flatMap(s -> s.statements().stream())
                .toList();
    }

    Evidence withManual(List<ManualStep> steps) {
        List<ManualStep> numbered = new ArrayList<>();
        steps.stream()
                .sorted(Comparator.comparingInt(ManualStep::beforeBatch))
                .forEach(step -> numbered.add(new ManualStep(
                        "m" + (numbered.size() + 1),
                        step.beforeBatch(),
                        step.title(),
                        step.lines(),
                        step.cited(),
                        step.only(),
                        step.sql())));
        return new Evidence(findings, numbered, assumed, override, again, detected, warnings, sql, review);
    }

    Evidence warning(List<String> more) {
        List<String> all = new ArrayList<>(warnings);
        all.addAll(more);
        return new Evidence(findings, manual, assumed, override, again, detected, all, sql, review);
    }

    /** The facts by which the review lists are filtered. */
    public ReviewFacts reviewFacts() {
        SortedMap<String, String> facts = new TreeMap<>(detected);
        facts.putAll(assumed);
        return new ReviewFacts(facts);
    }
}
