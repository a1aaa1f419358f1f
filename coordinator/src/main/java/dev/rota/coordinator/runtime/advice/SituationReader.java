package dev.rota.coordinator.runtime.advice;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Projection;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.doctor.Assessment;
import dev.rota.coordinator.runtime.doctor.ClusterAssessor;
import dev.rota.coordinator.runtime.doctor.RolloutExplainer;
import dev.rota.coordinator.runtime.drift.DataMonitor;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Collects what the adviser needs to know about a cluster. */
public record SituationReader(
        StateReader state,
        ClusterRecipes recipes,
        DataMonitor data,
        ClusterAssessor assessor,
        RolloutExplainer explainer,
        Clock clock) {
    Situation read(Inventory.Cluster cluster, ClusterObserver.Report survey) throws Refusal {
        CoordinatorState current = state.get();
        Instant now = clock.now();
        Optional<RolloutState> active = current.active(cluster.name());
        CoordinatorState aborted = Projection.aborted(
                current, cluster.name(), abortTime(active, survey).orElse(now));
        CoordinatorState idle = state.assuming(aborted, () -> data.corrected(cluster, survey.nodes()));
        Assessment afterAbort = state.assuming(idle, () -> assessor.of(cluster, survey));
        return new Situation(
                cluster,
                recipes.product(cluster),
                survey,
                active.map(explainer::withCurrentBan),
                active.map(explainer::why),
                idle,
                afterAbort.trouble(),
                active.isEmpty() ? afterAbort : assessor.of(cluster, survey),
                now);
    }

    /** An observation shows drift only from an older record, so a waiting rollout is taken to end just before the survey. */
    private static Optional<Instant> abortTime(Optional<RolloutState> active, ClusterObserver.Report survey) {
        Optional<Instant> waitsSince = active.flatMap(r -> r.status().waitsSince());
        return survey.nodes().values().stream()
                .map(seen -> seen.at().minusMillis(1))
                .min(Comparator.naturalOrder())
                .filter(beforeSurvey -> waitsSince.filter(beforeSurvey::isAfter).isPresent());
    }
}
