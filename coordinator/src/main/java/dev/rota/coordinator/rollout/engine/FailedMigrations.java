package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.MigrationFacts;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the migrations that an operator may accept, or has accepted, as repaired manually. A recipe opts in by printing
 * {@code failed-migration: NAME}. The step is never skipped, since it may contain further migrations: it runs again with the accepted
 * names.
 */
public final class FailedMigrations {
    private static final String MARKER = "failed-migration: ";

    private FailedMigrations() {}

    /** The record with the name of the failed migration, if the output has one. */
    static StepRecord annotate(StepRecord step, String output) {
        if (step.phase() != Phase.MIGRATE
                || step.outcome() != StepReport.Outcome.FAILED
                || step.back()
                || step.undo()) {
            return step;
        }
        return output.lines()
                .filter(line -> line.matches(MARKER + "\\S{1,200}"))
                .reduce((first, last) -> last)
                .map(line -> step.withFact(MigrationFacts.FAILED, line.substring(MARKER.length())))
                .orElse(step);
    }

    /** The failed steps at which nodes are held now, and whose migration has not been accepted before. */
    public static List<StepRecord> acceptable(RolloutState s) {
        return withFact(s, MigrationFacts.FAILED)
                .filter(step -> s.node(step.node()) instanceof NodeState.Stuck
                        && !s.rollbacks().containsKey(step.node())
                        && step.attempt() == s.attempts(step.node(), Phase.MIGRATE)
                        && accepted(s, step.node()).stream()
                                .noneMatch(earlier -> name(earlier).equals(name(step))))
                .toList();
    }

    /** The node's failed steps in the current batch whose migration was accepted. */
    public static List<StepRecord> accepted(RolloutState s, String node) {
        return withFact(s, MigrationFacts.ACCEPTED)
                .filter(step -> step.node().equals(node))
                .toList();
    }

    /** The names of these steps' migrations, separated by spaces. */
    public static String names(List<StepRecord> steps) {
        return steps.stream().map(FailedMigrations::name).distinct().collect(Collectors.joining(" "));
    }

    private static String name(StepRecord step) {
        return step.facts().getOrDefault(MigrationFacts.FAILED, "");
    }

    private static Stream<StepRecord> withFact(RolloutState s, String fact) {
        return s.history().stream()
                .filter(step -> step.batch() == s.batch() && step.facts().containsKey(fact));
    }
}
