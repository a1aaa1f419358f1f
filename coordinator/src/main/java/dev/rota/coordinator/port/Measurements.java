package dev.rota.coordinator.port;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import java.time.Duration;

/**
 * Receives what this coordinator measures while it leads. Followers and a replay of the journal report nothing, so no event is reported
 * twice. Called on the event loop or the journal's thread: an implementation must neither wait nor throw.
 */
public interface Measurements {
    /** Discards everything. */
    Measurements NONE = new Measurements() {};

    /** A proposed record was committed and applied. */
    default void committed(Duration latency) {}

    /** A proposed record was not committed, or its outcome is unknown. */
    default void commitFailed() {}

    /** The result of a step was committed. */
    default void stepEnded(String cluster, Phase phase, StepReport.Outcome outcome, Duration duration) {}

    /** The probe of a cluster was answered or timed out. */
    default void probed(String cluster, boolean ok) {}
}
