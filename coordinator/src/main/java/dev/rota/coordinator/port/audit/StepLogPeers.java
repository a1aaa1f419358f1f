package dev.rota.coordinator.port.audit;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads the step logs of another coordinator. */
public interface StepLogPeers {
    /** Calls {@link StepLogFiles#beyond} on that coordinator. */
    CompletableFuture<List<StepLogFiles.Piece>> fetch(
            String coordinator, Collection<String> rollouts, Map<String, Long> sizes);
}
