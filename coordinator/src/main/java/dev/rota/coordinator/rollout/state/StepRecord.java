package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.BackupResult;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.immutables.value.Value;

/**
 * A step or gate that has ended, for reports.
 *
 * @param batch index of the batch it belonged to
 * @param gate what it guarded, if it was a gate
 * @param back whether it was part of a rollback
 * @param undo whether it undid its phase
 */
@Value.Builder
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
        boolean undo)
        implements WithStepRecord {
    private static final String CONFIGURATION = "configuration.digest";

    /** The fact that marks a step that ended without a result. */
    public static final String UNKNOWN = "rota.unknown";

    public StepRecord {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    public StepRecord withFact(String name, String value) {
        return withFacts(ImmutableSorted.with(facts, name, value));
    }

    /** Returns this attempt with a result that arrived late. */
    public StepRecord reported(StepReport r, Instant now) {
        return withOutcome(r.outcome())
                .withFinishedAt(now)
                .withCommandMs(r.commandMs())
                .withWaitMs(r.waitMs())
                .withMessage(r.message())
                .withFacts(r.facts());
    }

    /** Whether it ended without a result: it may have run, and may still be running. */
    public boolean unknown() {
        return facts.containsKey(UNKNOWN);
    }

    public StepKey key(String rolloutId) {
        return new StepKey(rolloutId, node, phase, attempt);
    }

    /** Milliseconds from its start to its end as the coordinator saw it. */
    public long tookMs() {
        return Math.max(0, Duration.between(startedAt, finishedAt).toMillis());
    }

    /** Milliseconds spent in the product's own commands or waiting for the product, at most {@link #tookMs}. */
    public long productMs() {
        return Math.min(tookMs(), commandMs + waitMs);
    }

    /** Whether it made the backup of its hop. One within a node's rollback has the data that was rejected. */
    public boolean madeBackup() {
        return phase == Phase.BACKUP && outcome == StepReport.Outcome.DONE && !back && backup().isPresent();
    }

    /** The verified backup that the step made. */
    public Optional<BackupResult> backup() {
        return BackupResult.of(facts);
    }

    /** The digest of the node's configuration that its gate saw. */
    public Optional<String> configuration() {
        return Optional.ofNullable(facts.get(CONFIGURATION));
    }

    public StepRecord withConfiguration(Map<String, NodeObservation> view) {
        return Optional.ofNullable(view.get(node))
                .flatMap(NodeObservation::configuration)
                .map(seen -> withFact(CONFIGURATION, seen.digest()))
                .orElse(this);
    }
}
