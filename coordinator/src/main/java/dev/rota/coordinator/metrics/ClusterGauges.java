package dev.rota.coordinator.metrics;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.service.view.StatusViews;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns what {@code rota status} and {@code rota why} show into gauges. */
public final class ClusterGauges {
    private static final String HELD = "held";
    /** Exported even at 0, so that queries need no case for a missing series. */
    private static final List<String> STATES =
            List.of("running", "waiting", "pausing", "paused", HELD, "aborting", "succeeded", "aborted", "rolled-back");

    private final StateReader state;
    private final ClusterConfig config;
    private final StatusViews views;
    private final Clock clock;

    public ClusterGauges(StateReader state, ClusterConfig config, StatusViews views, Clock clock) {
        this.state = state;
        this.config = config;
        this.views = views;
        this.clock = clock;
    }

    /** The clusters of the inventory. */
    Set<String> names() {
        return config.inventory().clusters().stream()
                .map(Inventory.Cluster::name)
                .collect(Collectors.toSet());
    }

    /** Reads without a barrier, because a scrape must not write to the journal or wait for a majority. */
    void addTo(GaugeValues values) {
        Set<String> inventory = names();
        List<RolloutState> rollouts = state.get().inOrder();
        Status status = views.status(false);
        status.getReleasesList().forEach(releases -> releases(values, releases));
        for (Cluster cluster : status.getClustersList()) {
            String name = cluster.getName();
            // A self-upgrade is listed as a cluster of all agents, which would count them twice.
            if (inventory.contains(name)) {
                values.add(GaugeFamily.AGENTS_CONFIGURED, cluster.getNodes(), name);
                values.add(GaugeFamily.AGENTS_CONNECTED, cluster.getConnected(), name);
                values.add(GaugeFamily.NODES_SERVING, cluster.getServing(), name);
            }
            STATES.forEach(each -> values.add(GaugeFamily.ROLLOUTS, 0, name, each));
            rollouts.stream().filter(r -> r.plan().cluster().equals(name)).forEach(r -> rollout(values, r));
            mixedVersions(values, cluster);
            cluster.getAlarmCodesList().forEach(code -> values.add(GaugeFamily.ALARMS, 1, name, code));
        }
    }

    private static void releases(GaugeValues values, ClusterReleases r) {
        values.add(GaugeFamily.RELEASES_UNKNOWN, r.getProblem().isEmpty() ? 0 : 1, r.getCluster());
        if (r.getProblem().isEmpty()) {
            values.add(GaugeFamily.RELEASES_AVAILABLE, r.getAvailableCount(), r.getCluster());
        }
        if (!r.getPolicyCode().isEmpty()) {
            values.add(GaugeFamily.POLICY_BLOCKED, 1, r.getCluster(), r.getPolicyCode());
        }
    }

    private void rollout(GaugeValues values, RolloutState rollout) {
        String cluster = rollout.plan().cluster();
        values.add(GaugeFamily.ROLLOUTS, 1, cluster, rollout.status().label());
        if (rollout.status().label().equals(HELD)) {
            String code =
                    WaitExplanation.explain(rollout, node -> true, clock.now()).code();
            rollout.status()
                    .waitsSince()
                    .ifPresent(since -> values.add(GaugeFamily.HOLD_AGE, age(since), cluster, code));
        }
    }

    private void mixedVersions(GaugeValues values, Cluster cluster) {
        if (cluster.hasMixedSince()) {
            double limit = Integer.toUnsignedLong(cluster.getMixedLimitMs()) / 1000.0;
            values.add(GaugeFamily.MIXED_AGE, age(TimeCodec.instant(cluster.getMixedSince())), cluster.getName());
            values.add(GaugeFamily.MIXED_LIMIT, limit, cluster.getName());
        }
    }

    /** Never negative, although an earlier leader's clock may have been ahead. */
    private double age(Instant since) {
        return Math.max(0, Duration.between(since, clock.now()).toMillis()) / 1000.0;
    }
}
