package dev.rota.coordinator.metrics;

import io.prometheus.metrics.core.metrics.Gauge;

/** The gauges, whose values are derived for each scrape. */
enum GaugeFamily {
    LEADER("rota_leader", "1 if this coordinator is the leader, otherwise 0."),
    HAS_LEADER("rota_has_leader", "1 if this coordinator knows a leader, otherwise 0."),
    HEALTHY("rota_healthy", "1 if the event loop of this coordinator runs, otherwise 0."),
    CERTIFICATE_EXPIRY(
            "rota_certificate_expiry_timestamp_seconds", "When the first certificate of a kind expires.", "kind"),
    COPY_TIME(
            "rota_backup_copy_timestamp_seconds",
            "When the newest backup of a node that is in its repository was made.",
            "cluster",
            "node"),
    COPY_PROBLEM(
            "rota_backup_copy_problem",
            "1 if a node cannot read its repository, or its copies have failed or are old, otherwise 0.",
            "cluster",
            "node"),
    AGENTS_CONFIGURED("rota_agents_configured", "Nodes in the inventory.", "cluster"),
    AGENTS_CONNECTED("rota_agents_connected", "Nodes whose agent is connected.", "cluster"),
    NODES_SERVING("rota_nodes_serving", "Nodes that are connected, healthy and in service.", "cluster"),
    ROLLOUTS("rota_rollouts", "Rollouts in the retained history.", "cluster", "state"),
    HOLD_AGE("rota_hold_age_seconds", "How long the cluster's rollout has been held.", "cluster", "code"),
    MIXED_AGE("rota_mixed_versions_age_seconds", "How long the cluster has run two versions.", "cluster"),
    MIXED_LIMIT("rota_mixed_versions_limit_seconds", "How long the cluster may run two versions.", "cluster"),
    RELEASES_AVAILABLE(
            "rota_releases_available",
            "Newer releases in the cluster's source; absent while that is unknown.",
            "cluster"),
    RELEASES_UNKNOWN(
            "rota_releases_unknown",
            "1 if the last check did not show which releases are available, otherwise 0.",
            "cluster"),
    POLICY_BLOCKED(
            "rota_release_policy_blocked",
            "1 while the cluster's release policy needs an operator.",
            "cluster",
            "code"),
    ALARMS("rota_alarms", "Alarms that rota status shows.", "cluster", "code");

    private final String metric;
    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // never changed or handed out
    private final String[] labels;

    GaugeFamily(String metric, String help, String... labels) {
        this.metric = metric;
        this.help = help;
        this.labels = labels;
    }

    Gauge create() {
        return Gauge.builder()
                .name(metric)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .build();
    }
}
