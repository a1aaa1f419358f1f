package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.StepReport;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public record StepRecord(
        int batch,
        String node,
        Phase phase,
        Optional<GatePurpose> gate,
        int attempt,
        String executor,
        StepReport.Outcome outcome,
        Instant startedAt,
        Instant finishedAt,
        long commandMs,
        long waitMs,
        String message,
        SortedMap<String, String> facts,
        boolean back,
        boolean undo) {
    public StepRecord {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    public StepRecord(
            int batch,
            String node,
            Phase phase,
            Optional<GatePurpose> gate,
            int attempt,
            String executor,
            StepReport.Outcome outcome,
            Instant startedAt,
            Instant finishedAt,
            long commandMs,
            long waitMs,
            String message,
            SortedMap<String, String> facts,
            boolean back) {
        this(
                batch,
                node,
                phase,
                gate,
                attempt,
                executor,
                outcome,
                startedAt,
                finishedAt,
                commandMs,
                waitMs,
                message,
                facts,
                back,
                false);
    }
}
