package dev.rota.coordinator.domain.rehearsal;

import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import java.util.List;
import java.util.Optional;

/** One hop of one rehearsal. */
public record HopTrial(Rehearsal rehearsal, int index) {
    public Rehearsal.Hop hop() {
        return rehearsal.hops().get(index);
    }

    /** Empty if the hop was not begun, or the rehearsal still runs. */
    public Optional<RehearsalReport.HopResult> result() {
        return rehearsal
                .report()
                .filter(r -> index < r.hops().size())
                .map(r -> r.hops().get(index));
    }

    public boolean passed() {
        return rehearsal.report().filter(r -> r.passed(index)).isPresent();
    }

    public boolean failed() {
        return rehearsal.report().filter(r -> r.failed(index)).isPresent();
    }

    /** Whether nodes of the two releases work together. */
    public Answer together() {
        return result().map(RehearsalReport.HopResult::together).orElse(Answer.NONE);
    }

    /** Whether the old release works on the data that the new one left. */
    public Answer rollback() {
        return result().map(RehearsalReport.HopResult::rollback).orElse(Answer.NONE);
    }

    /** Whether the census lost nothing and the log has no new error. */
    public Answer intact() {
        return result().map(RehearsalReport.HopResult::intact).orElse(Answer.NONE);
    }

    /** The schema changes that old nodes cannot survive. */
    public List<RehearsalReport.SchemaChange> breakingChanges() {
        return result().filter(RehearsalReport.HopResult::schemaCompared).stream()
                .flatMap(r -> r.changes().stream())
                .filter(RehearsalReport.SchemaChange::breaksOldNodes)
                .toList();
    }

    /** Any trial can find a hazard, but only one that passed can show that there is none. */
    boolean decidesSchema() {
        return !breakingChanges().isEmpty()
                || (passed()
                        && result().filter(RehearsalReport.HopResult::schemaCompared)
                                .isPresent());
    }
}
