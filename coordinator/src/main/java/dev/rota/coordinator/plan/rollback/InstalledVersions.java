package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.BatchLayout;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Determines each node's release for a rollback or restore: the running version, else that of the installed artifact,
 * else the one the agent finds on disk, else the one left by the last rollout. Products whose nodes join each other need all nodes running. Running nodes are
 * not expected to list a stopped one.
 */
final class InstalledVersions {
    private final PlanInputs in;
    private final Map<String, Version> left;

    /** {@code left} holds the release that the last rollout left on each node, where known. */
    InstalledVersions(PlanInputs in, Map<String, Version> left) {
        this.in = in;
        this.left = Map.copyOf(left);
    }

    /** Why no plan can be made for the cluster; empty if it is ready. */
    Optional<Refused> notReady() {
        boolean allAnswer = in.observations().keySet().containsAll(in.cluster().nodeNames());
        boolean joinEachOther =
                BatchLayout.joins(in.recipe()) && in.cluster().nodes().size() > 1;
        if (joinEachOther || !allAnswer || stopped().isEmpty()) {
            return in.notReady();
        }
        return in.cluster().nodes().stream()
                .filter(n -> found(n).isEmpty())
                .findFirst()
                .flatMap(n -> in.notReady())
                .map(
                        r -> new Refused(
                                r.code(),
                                r.sentence()
                                        + ". The installed release cannot be determined from the node's files or an earlier rollout"));
    }

    /** The nodes whose product does not report a version. */
    List<String> stopped() {
        return in.cluster().nodes().stream()
                .map(Inventory.Node::name)
                .filter(n ->
                        in.observations().containsKey(n) && seen(n).version().isEmpty())
                .toList();
    }

    /** The node's release. Requires {@link #notReady} to be empty. */
    Version version(Inventory.Node n) {
        return in.spelling(found(n).orElseThrow());
    }

    /** The node as a plan records it. */
    Plan.Member member(Inventory.Node n) {
        NodeObservation seen = seen(n.name());
        return new Plan.Member(n.name(), seen.member(), n.zone(), version(n), seen.artifactSha256());
    }

    private Optional<Version> found(Inventory.Node n) {
        NodeObservation seen = seen(n.name());
        return seen.version()
                .or(() -> Release.from(seen.artifactSha256(), in.releases()).map(Release::version))
                .or(() -> seen.survey().flatMap(Survey::installed))
                .or(() -> Optional.ofNullable(left.get(n.name())))
                .or(() -> Optional.ofNullable(in.data().installed().get(n.name())));
    }

    private NodeObservation seen(String node) {
        return Objects.requireNonNull(in.observations().get(node));
    }
}
