package dev.rota.coordinator.domain.rehearsal;

import dev.rota.contract.text.Labelled;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * How a rehearsal ended.
 *
 * @param code the cause, unless it passed
 * @param restored a fresh backup was restored
 * @param hops the hops that were started
 * @param leftOut what the agent did not copy or try
 */
public record RehearsalReport(
        Outcome outcome,
        String code,
        String message,
        String failedStage,
        String outputTail,
        boolean restored,
        Duration backup,
        Duration restore,
        List<HopResult> hops,
        List<String> leftOut,
        Instant at) {
    public RehearsalReport {
        hops = List.copyOf(hops);
        leftOut = List.copyOf(leftOut);
    }

    /** Only {@link #PASSED} and {@link #FAILED} say something about the upgrade. */
    public enum Outcome implements Labelled {
        PASSED,
        FAILED,
        REFUSED,
        INTERRUPTED
    }

    /**
     * What happened in one hop.
     *
     * @param changes meaningful only if the schema was compared; those that break old nodes first
     * @param together whether nodes of the two releases work together
     * @param rollback whether the old release works on the data that the new one left
     * @param intact whether the census lost nothing and the log has no new error
     */
    public record HopResult(
            boolean migrated,
            boolean started,
            boolean verified,
            Duration migration,
            Duration start,
            boolean schemaCompared,
            List<SchemaChange> changes,
            int changesOmitted,
            Answer together,
            Answer rollback,
            Answer intact) {
        public HopResult {
            changes = List.copyOf(changes);
        }
    }

    /** The answer to a question about a hop, with its cause, or the limit of a yes. */
    public record Answer(Verdict verdict, String cause) {
        /** The answer to a question that the rehearsal did not test. */
        public static final Answer NONE = new Answer(Verdict.UNANSWERED, "");

        /** Parses the stored form. An unknown verdict counts as unanswered. */
        public static Answer of(String verdict, String cause) {
            return new Answer(
                    verdict.equals("yes") ? Verdict.YES : verdict.equals("no") ? Verdict.NO : Verdict.UNANSWERED,
                    cause);
        }

        public String label() {
            return verdict.name().toLowerCase(Locale.ROOT);
        }
    }

    public enum Verdict {
        YES,
        NO,
        UNANSWERED
    }

    /** A difference between the schemas before and after a hop. */
    public record SchemaChange(String store, String object, String change, boolean breaksOldNodes) {}

    /** The report of a rehearsal that ended without a result from its agent. */
    public static RehearsalReport interrupted(String code, String message, Instant at) {
        return new RehearsalReport(
                Outcome.INTERRUPTED,
                code,
                message,
                "",
                "",
                false,
                Duration.ZERO,
                Duration.ZERO,
                List.of(),
                List.of(),
                at);
    }

    /** Whether the hop with this index ran to its end. */
    public boolean passed(int hop) {
        return outcome == Outcome.PASSED || (outcome == Outcome.FAILED && hop < firstSuspect());
    }

    /** Whether the failure may concern the hop with this index. A failure before the first hop concerns all hops. */
    public boolean failed(int hop) {
        return outcome == Outcome.FAILED && hop >= firstSuspect() && (hop < hops.size() || hops.isEmpty() || !restored);
    }

    private int firstSuspect() {
        return IntStream.range(0, hops.size())
                .filter(i -> !hops.get(i).verified())
                .findFirst()
                .orElse(Math.max(0, hops.size() - 1));
    }
}
