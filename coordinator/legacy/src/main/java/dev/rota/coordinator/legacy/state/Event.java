package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.NodeObservation;
import dev.rota.coordinator.legacy.domain.ProbeSpan;
import dev.rota.coordinator.legacy.domain.Sight;
import dev.rota.coordinator.legacy.domain.StepKey;
import dev.rota.coordinator.legacy.domain.StepReport;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

public sealed interface Event {
    Instant at();

    record Began(Instant at) implements Event {}

    record StepReported(StepKey key, StepReport report, Instant at) implements Event {}

    record Looked(
            String node,
            GatePurpose purpose,
            int attempt,
            SortedMap<String, NodeObservation> view,
            Sight sight,
            Instant at)
            implements Event {}

    record Probed(List<ProbeSpan> spans, Instant at) implements Event {}

    record Admitted(Admission admission, Instant at) implements Event {}

    record TimePassed(Instant at) implements Event {}

    record Controlled(Control control, String by, Instant at) implements Event {}

    record Confirmed(List<String> steps, String by, Instant at) implements Event {}

    enum Control {
        PAUSE,
        RESUME,
        ABORT,
        RETRY,
        ROLLBACK,
        ROLLBACK_ALL,
        SKIP
    }
}
