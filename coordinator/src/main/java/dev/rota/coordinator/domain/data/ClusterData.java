package dev.rota.coordinator.domain.data;

/** What step results prove about a cluster's data. */
public record ClusterData() {
    /** The record of a cluster that Rota has not changed. */
    public static final ClusterData UNKNOWN = new ClusterData();
}
