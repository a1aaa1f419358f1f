package dev.rota.coordinator.legacy.script;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Policy;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code plan.PlanRequest} as of journal format 6. */
public record PlanRequest(
        String cluster,
        Version to,
        Optional<Mode> mode,
        Optional<Duration> gateWait,
        Optional<Duration> gateStable,
        Optional<Duration> gateRetry,
        Optional<Duration> gateEvery,
        int maxUnavailable,
        int minServing,
        boolean allowDowngrade,
        SortedMap<String, String> assume,
        String overrideNotes,
        boolean dryRun,
        Policy policy,
        String again,
        TurnRequest turns) {
    public PlanRequest {
        assume = Collections.unmodifiableSortedMap(new TreeMap<>(assume));
    }

    public PlanRequest with(Policy other) {
        return with(other, dryRun);
    }

    private PlanRequest with(Policy other, boolean dry) {
        return new PlanRequest(
                cluster,
                to,
                mode,
                gateWait,
                gateStable,
                gateRetry,
                gateEvery,
                maxUnavailable,
                minServing,
                allowDowngrade,
                assume,
                overrideNotes,
                dry,
                other,
                again,
                turns);
    }
}
