package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.ClusterSurvey;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.List;
import java.util.Optional;

/** Finds the release that a rollback returns to, in the catalogue or on the nodes' disks. */
record PreviousRelease(PlanInputs in, Plan undone, InstalledVersions standing, Version version) {
    /** Refuses if the release cannot be installed. A withdrawn one can, unless the cluster was rolled back from it. */
    Optional<Refused> missing() {
        Optional<Release> listed = in.release(version);
        ClusterSurvey survey = in.survey();
        List<String> lacking = in.cluster().nodes().stream()
                .filter(n -> !standing.version(n).equals(version) && !survey.keeps(n.name(), version))
                .map(Inventory.Node::name)
                .toList();
        if (!listed.map(r -> r.withdrawn().isPresent() && undone.returnsToOlder())
                .orElse(!lacking.isEmpty())) {
            return Optional.empty();
        }
        String release = in.recipe().name() + " " + version;
        return Optional.of(new Refused(
                        RefusalCode.RELEASE_MISSING,
                        "the rollback needs " + release + ", which "
                                + (listed.isEmpty()
                                        ? "is neither in the catalogue nor on disk on " + String.join(", ", lacking)
                                                + ": add it"
                                        : "was withdrawn: remove it ('rota releases remove " + release
                                                + "') and add it again")
                                + " ('rota releases add " + release + " --file FILE'), then plan again")
                .lacking(listed.isEmpty() ? version.text() : ""));
    }

    /** {@link Release.ArtifactRef#NONE} if the nodes install it from their disks. */
    Release.ArtifactRef artifact() {
        return in.release(version)
                .filter(r -> !adopted())
                .map(Release::artifact)
                .orElse(Release.ArtifactRef.NONE);
    }

    RollbackLayout.Source source() {
        return artifact().equals(Release.ArtifactRef.NONE)
                ? RollbackLayout.Source.DISK
                : RollbackLayout.Source.CATALOGUE;
    }

    /** A release that Rota did not install is taken from the nodes' disks, because an artifact of that version may differ from it. */
    private boolean adopted() {
        ClusterSurvey survey = in.survey();
        return undone.members().stream()
                        .anyMatch(m -> m.version().equals(version)
                                && m.artifactSha256().isEmpty())
                && in.cluster().nodeNames().stream().allMatch(n -> survey.keeps(n, version));
    }
}
