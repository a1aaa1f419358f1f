package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.List;
import java.util.Map;

/** Names the hot fixes that a plan would drop. */
public final class HotFixWarnings {
    private HotFixWarnings() {}

    /** The plan with a warning, if it drops any. */
    public static Plan added(Plan plan, Map<String, NodeObservation> survey) {
        boolean changesRelease = !plan.from().equals(plan.to());
        List<NodeObservation> stopped =
                survey.values().stream().filter(o -> stops(plan, o.node())).toList();
        String dropped = HotFix.describe(stopped, fix -> changesRelease || fix.onlyLoaded());
        if (dropped.isEmpty()) {
            return plan;
        }
        return plan.withWarnings(List.of(
                changesRelease
                        ? "installing " + plan.to() + " drops these hot fixes, so check that it contains them: "
                                + dropped
                        : "the restart drops these hot fixes, because their files do not have the running code: "
                                + dropped));
    }

    private static boolean stops(Plan plan, String node) {
        return plan.batches().stream()
                .flatMap(batch -> batch.lane(node).stream())
                .flatMap(lane -> lane.steps().stream())
                .anyMatch(step -> step.phase() == Phase.STOP || step.phase() == Phase.START);
    }
}
