package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.time.Duration;
import java.util.Optional;

/** Combines operator options, configuration and recipe into a monitoring policy. */
public final class MonitoringPlanner {
    private MonitoringPlanner() {}

    public static MonitoringPolicy of(PlanInputs in, PlanRequest request) {
        MonitoringPolicy asked = request.options().monitoring();
        Duration between = in.recipe().monitoring().betweenStable();
        return new MonitoringPolicy(
                in.monitoring().probe(),
                asked.budget(),
                in.monitoring().blockers(),
                asked.blockedLimit(),
                asked.between().or(() -> between.isZero() ? Optional.empty() : Optional.of(between)),
                BaselineProblem.of(
                        in.cluster().nodeNames(),
                        in.observations(),
                        in.monitoring().probeSays()));
    }

    /** Refuses a budget if the cluster has no probe to measure it. */
    public static Optional<Refused> refused(PlanInputs in, PlanRequest request) {
        return request.options().monitoring().budget().unlimited()
                        || in.monitoring().probe().isPresent()
                ? Optional.empty()
                : Optional.of(
                        new Refused(
                                RefusalCode.NO_PROBE,
                                "a budget for downtime or failed probes needs an outside probe, and cluster "
                                        + in.cluster().name()
                                        + " has none: add 'probe:' to the cluster in the coordinator's configuration, or plan without a budget"));
    }
}
