package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.notes.Citation;
import java.util.List;

/**
 * Statements from the release notes that one node runs for the whole cluster.
 *
 * @param batch index of the batch that consists of this step
 * @param statements in order, without their delimiters
 * @param cited the code blocks they come from
 */
public record SqlStep(int batch, List<String> statements, List<Citation> cited) {
    public SqlStep {
        statements = List.copyOf(statements);
        cited = List.copyOf(cited);
    }
}
