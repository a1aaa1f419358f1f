package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.rollout.state.HoldCode;
import java.util.List;

/**
 * What needs an operator in one cluster. Every view presents this.
 *
 * @param trouble what is wrong with the nodes or their rollout, most urgent first; the adviser has remedies for it
 * @param upkeep what endangers later work, such as a backup, a script or the next upgrade
 * @param warnings what needs no repair
 * @param nobodyServes every node has answered, and none is healthy
 */
public record Assessment(List<Finding> trouble, List<Finding> upkeep, List<String> warnings, boolean nobodyServes) {
    private static final List<Enum<?>> NOTICED_BY_USERS = List.of(
            HoldCode.SMOKE_FAILED,
            HoldCode.PROBE_FAILS,
            HoldCode.MEMBERS_DISAGREE,
            DiagnosticCode.QUORUM_LOST,
            DiagnosticCode.SERVICE_DOWN);

    public boolean affectsUsers(Finding finding) {
        return trouble.contains(finding)
                && (nobodyServes || NOTICED_BY_USERS.stream().anyMatch(finding::is));
    }
}
