package dev.rota.coordinator.service.view;

import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.wire.operator.v1.Cluster;
import java.util.Optional;

/** A condition of a cluster that needs attention, with a stable code. */
record Alarm(String code, String sentence) {
    void addTo(Cluster.Builder cluster) {
        cluster.addAlarms(code + ": " + sentence).addAlarmCodes(code);
    }

    /** {@code rollout} is empty unless it is an alarm of the active rollout. */
    Doctor.Finding finding(String cluster, String rollout) {
        return new Doctor.Finding(
                "",
                cluster,
                "",
                code,
                sentence,
                Optional.empty(),
                rollout,
                false,
                rollout.isEmpty() ? "" : "rota why " + rollout);
    }
}
