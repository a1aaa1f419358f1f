package dev.rota.coordinator.plan;

import dev.rota.contract.Recipe.GateSettings;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.NodeObservation;
import dev.rota.coordinator.domain.Release;
import dev.rota.coordinator.domain.Release.ArtifactRef;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What plans have in common whose nodes keep the release they have. */
final class Staying {
    private final PlanInputs in;
    private final PlanRequest request;

    Staying(PlanInputs in, PlanRequest request) {
        this.in = in;
        this.request = request;
    }

    /** What keeps the cluster from being planned for. */
    Optional<Refused> refused() {
        return in.notReady().or(() -> Overseeing.refused(in, request)).or(this::mixed);
    }

    private Optional<Refused> mixed() {
        TreeSet<Version> versions = in.cluster().nodes().stream()
                .map(n -> in.version(n))
                .collect(Collectors.toCollection(TreeSet::new));
        return versions.size() > 1
                ? Optional.of(new Refused(
                        RefusalCode.MIXED_VERSIONS,
                        "the nodes of " + in.cluster().name() + " run the versions " + versions
                                + "; bring them to one first ('rota plan "
                                + in.cluster().name() + " --to " + versions.last() + "'), then plan again"))
                : Optional.empty();
    }

    /** Why the canaries that were asked for cannot be. */
    Optional<Refused> canaries(List<Inventory.Node> nodes) {
        return TurnOrder.refused(in, request.options().canaries(), nodes).map(why -> new Refused(RefusalCode.CANARY, why));
    }

    /** What all nodes run. */
    Version version() {
        return in.version(in.cluster().nodes().get(0));
    }

    /** What all nodes run from; without a name where that is no release of the catalogue, without a digest where they differ or it is not known. */
    ArtifactRef artifact() {
        List<String> digests = in.cluster().nodeNames().stream()
                .flatMap(n -> Optional.ofNullable(in.observations().get(n)).stream())
                .map(NodeObservation::artifactSha256)
                .distinct()
                .toList();
        String same = digests.size() == 1 ? digests.get(0) : "";
        return Release.from(same, in.releases()).map(Release::artifact).orElseGet(() -> new ArtifactRef(same, 0, ""));
    }

    /** How long phases take. */
    Estimates estimates(GateSettings gate) {
        return new Estimates(in.recipe(), in.measured(), gate);
    }
}
