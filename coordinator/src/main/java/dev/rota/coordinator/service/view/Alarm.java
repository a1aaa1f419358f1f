package dev.rota.coordinator.service.view;

import dev.rota.wire.operator.v1.Cluster;

/** A condition of a cluster that needs attention, with a stable code. */
record Alarm(String code, String sentence) {
    void addTo(Cluster.Builder cluster) {
        cluster.addAlarms(code + ": " + sentence).addAlarmCodes(code);
    }
}
