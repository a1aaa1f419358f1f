package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.plan.MonitoringPlanner;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.TurnOrder;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The checks and plan construction shared by operations that keep the installed release. */
final class SameVersionPlan {
    private final PlanInputs in;
    private final PlanRequest request;

    SameVersionPlan(PlanInputs in, PlanRequest request) {
        this.in = in;
        this.request = request;
    }

    /** Why no plan can be made for the cluster; empty if it is ready. */
    Optional<Refused> refused(boolean needsProduct) {
        return notReady(needsProduct).or(this::mixed);
    }

    /** The same for work that takes no turns, so that the nodes may run different releases. */
    Optional<Refused> notReady(boolean needsProduct) {
        return (needsProduct ? in.notReady() : in.notReady(request.options().selection()))
                .or(() -> MonitoringPlanner.refused(in, request));
    }

    private Optional<Refused> mixed() {
        TreeMap<Version, String> byVersion = nodes().stream()
                .collect(Collectors.groupingBy(
                        n -> in.version(n),
                        TreeMap::new,
                        Collectors.mapping(Inventory.Node::name, Collectors.joining(","))));
        if (byVersion.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(new Refused(
                RefusalCode.MIXED_VERSIONS,
                "the nodes of " + in.cluster().name() + " run different versions " + byVersion.keySet()
                        + "; upgrade them to one version first ('rota plan "
                        + in.cluster().name() + " --to " + byVersion.lastKey()
                        + "'), or plan for one version at a time: --nodes "
                        + String.join(", then --nodes ", byVersion.values())));
    }

    /** Refuses invalid canaries. */
    Optional<Refused> canaries(List<Inventory.Node> nodes) {
        return TurnOrder.refused(in, request.options().canaries(), nodes)
                .map(why -> new Refused(RefusalCode.CANARY, why));
    }

    List<Inventory.Node> nodes() {
        return in.selected(request.options().selection());
    }

    /** The version that the selected nodes run. */
    Version version() {
        return in.version(nodes().get(0));
    }

    /**
     * The artifact that all selected nodes run. It has no name if it is not in the catalogue, and no digest if that is unknown or the nodes
     * differ.
     */
    ArtifactRef artifact() {
        List<String> digests = nodes().stream()
                .map(Inventory.Node::name)
                .flatMap(n -> Optional.ofNullable(in.observations().get(n)).stream())
                .map(NodeObservation::artifactSha256)
                .distinct()
                .toList();
        String same = digests.size() == 1 ? digests.get(0) : "";
        return Release.from(same, in.releases()).map(Release::artifact).orElseGet(() -> new ArtifactRef(same, 0, ""));
    }
}
