package dev.rota.coordinator.plan.rehearsal;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a hop's SQL and manual steps that a rehearsal can try: the statements that are due before the first node starts the
 * new release, whether Rota or the operator runs them.
 *
 * @param statements in the plan's order, without delimiters
 * @param later the number of statements that are due afterwards
 * @param manual the ids of the manual steps that are not tried
 */
public record RehearsalScope(List<String> statements, int later, List<String> manual) {
    public RehearsalScope {
        statements = List.copyOf(statements);
        manual = List.copyOf(manual);
    }

    public static RehearsalScope of(Plan plan, PlannedHop hop) {
        int start = firstStart(plan, hop);
        int end = plan.endOf(hop);
        // A manual step before the first batch of a later hop ends the previous hop.
        List<ManualStep> steps = plan.evidence().manual().stream()
                .filter(m -> m.beforeBatch() <= end && (m.beforeBatch() > hop.firstBatch() || hop.firstBatch() == 0))
                .toList();
        boolean oneDialect = oneDialect(steps);
        List<String> statements = new ArrayList<>();
        List<String> after = new ArrayList<>();
        List<String> manual = new ArrayList<>();
        for (int batch = hop.firstBatch(); batch <= end; batch++) {
            for (ManualStep step : steps) {
                if (step.beforeBatch() == batch) {
                    List<String> sql = oneDialect ? step.statements() : List.of();
                    (batch <= start ? statements : after).addAll(sql);
                    if (sql.isEmpty()) {
                        manual.add(step.id());
                    }
                }
            }
            if (batch < end) {
                (batch < start ? statements : after).addAll(plan.evidence().statements(batch));
            }
        }
        return new RehearsalScope(statements, after.size(), manual);
    }

    /** A plan that does not know the cluster's database lists alternatives, of which at most one can run. */
    private static boolean oneDialect(List<ManualStep> steps) {
        List<ManualStep.Sql> sql =
                steps.stream().flatMap(step -> step.sql().stream()).toList();
        return Stream.of(
                        sql.stream().map(ManualStep.Sql::database), sql.stream().map(ManualStep.Sql::schema))
                .allMatch(names ->
                        names.filter(name -> !name.isEmpty()).distinct().count() <= 1);
    }

    /** The batch in which the first node starts the hop's release. */
    static int firstStart(Plan plan, PlannedHop hop) {
        return plan.first(hop, Phase.START).orElse(plan.first(hop, Phase.VERIFY).orElse(plan.endOf(hop)));
    }

    /** The hops of a plan, as a rehearsal records them. */
    public static List<Rehearsal.Hop> hops(Plan plan) {
        return plan.hops().stream()
                .map(hop -> {
                    RehearsalScope scope = of(plan, hop);
                    return new Rehearsal.Hop(
                            hop.from(),
                            hop.to(),
                            hop.artifact().sha256(),
                            scope.digest(),
                            scope.statements().size());
                })
                .toList();
    }

    /** What a rehearsal of the plan does not try, for its report. */
    public static List<String> notTried(Plan plan) {
        List<RehearsalScope> scopes =
                plan.hops().stream().map(hop -> of(plan, hop)).toList();
        int later = scopes.stream().mapToInt(RehearsalScope::later).sum();
        List<String> manual = scopes.stream().flatMap(s -> s.manual().stream()).toList();
        List<String> lines = new ArrayList<>();
        if (later > 0) {
            lines.add(later + " SQL statement" + (later == 1 ? "" : "s") + " due after the first node");
        }
        if (!manual.isEmpty()) {
            lines.add(manual.size() == 1 ? "manual step " + manual.get(0) : manual.size() + " manual steps");
        }
        if (plan.safeguards().finalizes()) {
            lines.add("the finalize phase");
        }
        return lines;
    }

    String digest() {
        return Digest.sha256(statements.stream().map(Digest::sha256).collect(Collectors.joining()));
    }
}
