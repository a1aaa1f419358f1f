package dev.rota.coordinator.service.view;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.Explanation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Shows what the last check of each cluster's source found, and the state of its release policy. */
public final class AvailableReleaseViews {
    private final StateReader state;
    private final ClusterConfig config;
    private final PolicyConditions conditions;

    public AvailableReleaseViews(StateReader state, ClusterConfig config, AgentRegistry agents, Clock clock) {
        this.state = state;
        this.config = config;
        this.conditions = new PolicyConditions(state, config, agents, clock);
    }

    /** The releases of the clusters that were checked or should be, including those that only a policy names. */
    List<ClusterReleases> all() {
        SortedSet<String> names = new TreeSet<>(config.releases().policies().keySet());
        config.inventory().clusters().stream().filter(this::watched).forEach(c -> names.add(c.name()));
        return names.stream().map(this::of).toList();
    }

    private boolean watched(Inventory.Cluster cluster) {
        return state.get().registry().watch(cluster).isPresent()
                || config.releases().interval(cluster).isPresent();
    }

    public ClusterReleases of(String name) {
        ClusterReleases.Builder b =
                ClusterReleases.newBuilder().setCluster(name).setState("unknown");
        Optional<Inventory.Cluster> cluster = config.inventory().cluster(name);
        Optional<ReleaseWatch> watch = cluster.flatMap(state.get().registry()::watch);
        if (config.releases().policy(name).isPresent()) {
            ReleaseWatch.PolicyState policy = watch.map(ReleaseWatch::policy).orElse(ReleaseWatch.PolicyState.NEW);
            b.setPolicy(policy.sentence()).setPolicyCode(policy.code());
        }
        if (watch.isEmpty()) {
            return b.setProblem(cluster.isEmpty() ? "there is no such cluster" : "the source has not been checked yet")
                    .build();
        }
        b.setSource(watch.get().source())
                .setCheckedAt(TimeCodec.timestamp(watch.get().checkedAt()))
                .setProblem(problem(cluster.orElseThrow(), watch.get()));
        conditions.oldest(cluster.orElseThrow()).ifPresent(v -> b.setRunning(v.text()));
        conditions
                .available(cluster.orElseThrow(), watch.get().offers().keySet())
                .forEach(v -> b.addAvailable(v.text()));
        if (b.getProblem().isEmpty()) {
            b.setState(b.getAvailableCount() == 0 ? "up-to-date" : "available");
        }
        return b.build();
    }

    private String problem(Inventory.Cluster cluster, ReleaseWatch watch) {
        if (!watch.problem().isEmpty()) {
            return watch.problem();
        }
        Map<String, Version> versions = conditions.versions(cluster);
        return cluster.nodeNames().stream()
                .filter(node -> !versions.containsKey(node))
                .findFirst()
                .map(node -> "the version of node " + node + " is unknown")
                .or(() -> conditions
                        .oldest(cluster)
                        .filter(v -> watch.offers().tailMap(v).isEmpty())
                        .map(v -> "neither " + v + " nor a newer release was found in " + watch.source()))
                .orElse("");
    }

    /** The withdrawn releases that nodes of the cluster run. */
    List<Finding> withdrawn(Inventory.Cluster cluster) {
        String advice = "upgrade to another release, or roll back; 'rota releases list " + cluster.recipe()
                + "' shows the catalogue";
        return Withdrawals.of(state.get(), cluster.recipe()).stream()
                .filter(r -> conditions.versions(cluster).containsValue(r.version()))
                .flatMap(
                        r -> r
                                .withdrawn()
                                .map(w -> r.version() + ", which was withdrawn by " + w.by() + ": " + w.reason())
                                .stream())
                .map(release -> new Finding(
                        cluster.name(), RefusalCode.RELEASE_WITHDRAWN, cluster.name() + " runs " + release, advice))
                .toList();
    }

    /** The withdrawn releases that run, the policies that need an operator, and the scheduled checks that have failed. Without a name: the policies of unknown clusters. */
    public List<Finding> findings(String name) {
        List<Finding> problems = new ArrayList<>();
        config.inventory().cluster(name).map(this::withdrawn).ifPresent(problems::addAll);
        for (ClusterReleases r : all()) {
            Optional<Inventory.Cluster> cluster = config.inventory().cluster(r.getCluster());
            boolean sourceFails = r.hasCheckedAt()
                    && !r.getProblem().isEmpty()
                    && cluster.flatMap(config.releases()::interval).isPresent();
            if (cluster.isEmpty() && name.isEmpty()) {
                problems.add(new Finding(
                        r.getCluster(),
                        DiagnosticCode.CONFIGURATION,
                        "a release policy names the unknown cluster " + r.getCluster(),
                        "correct 'policies' in the configuration, and reload it"));
            } else if (r.getCluster().equals(name) && sourceFails) {
                problems.add(new Finding(
                        name,
                        DiagnosticCode.SOURCE_FAILED,
                        "the available releases are unknown: " + r.getProblem(),
                        "rota releases check " + name));
            } else if (r.getCluster().equals(name) && !r.getPolicyCode().isEmpty()) {
                problems.add(new Finding(
                        name, r.getPolicyCode(), "the release policy needs an operator: " + r.getPolicy(), ""));
            }
        }
        return problems;
    }

    void explain(Inventory.Cluster cluster, Explanation.Builder b) {
        if (!watched(cluster)) {
            return;
        }
        ClusterReleases r = of(cluster.name());
        if (r.getPolicyCode().isEmpty() && !r.getPolicy().isEmpty()) {
            b.addEvidence("release policy: " + r.getPolicy());
        }
        if (!r.getProblem().isEmpty()) {
            b.addEvidence("the available releases are unknown: " + r.getProblem());
            b.addAnswers(ExplanationViews.answer(
                    "check", "check the source again", "rota releases check " + cluster.name()));
        } else if (r.getAvailableCount() > 0) {
            b.addEvidence("available releases: " + NameLists.text(Lists.reverse(r.getAvailableList())));
        }
    }
}
