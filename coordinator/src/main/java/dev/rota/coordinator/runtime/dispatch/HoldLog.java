package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each hold once per leader, without its sentence and evidence, which quote a product's output. Confined to the event loop. */
final class HoldLog {
    private static final Logger LOG = LoggerFactory.getLogger(HoldLog.class);

    private final Executor later;
    /** When and where the logged hold began, by rollout. */
    private final Map<String, String> logged = new HashMap<>();

    /** Lines are written on {@code later}. */
    HoldLog(Executor later) {
        this.later = later;
    }

    void committed(RolloutState s) {
        Optional<Instant> since = s.status()
                .waitsSince()
                .filter(time ->
                        s.status() instanceof RolloutStatus.Held || s.status() instanceof RolloutStatus.Unconfirmed);
        if (since.isEmpty()) {
            logged.remove(s.id());
        } else if (!(since.get() + place(s)).equals(logged.put(s.id(), since.get() + place(s)))) {
            String code = WaitExplanation.explain(s, node -> true, since.get()).code();
            later.execute(() -> LOG.info("rollout {} is held{}: {}", s.id(), place(s), LogText.code(code)));
        }
    }

    private static String place(RolloutState s) {
        return s.status() instanceof RolloutStatus.Held h && !h.node().isEmpty()
                ? " at step " + new StepKey(s.id(), h.node(), h.phase(), Math.max(1, s.attempts(h.node(), h.phase())))
                : "";
    }

    void clear() {
        logged.clear();
    }
}
