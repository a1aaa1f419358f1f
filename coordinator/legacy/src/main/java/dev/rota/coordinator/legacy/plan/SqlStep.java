package dev.rota.coordinator.legacy.plan;

import java.util.List;

/** Frozen copy of {@code domain.SqlStep} as of journal format 6. */
public record SqlStep(int batch, List<String> statements, List<Citation> cited) {
    public SqlStep {
        statements = List.copyOf(statements);
        cited = List.copyOf(cited);
    }
}
