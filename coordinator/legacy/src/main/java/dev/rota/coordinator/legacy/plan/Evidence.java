package dev.rota.coordinator.legacy.plan;

import dev.rota.wire.journal.v1.SqlStepRecord;
import java.util.List;

/** What the engine needs of a plan's evidence. */
public record Evidence(List<ManualStep> manual, List<SqlStepRecord> sql) {
    public List<String> statements(int batch) {
        return sql.stream()
                .filter(s -> s.getBatch() == batch)
                .flatMap(s -> s.getStatementsList().stream())
                .toList();
    }
}
