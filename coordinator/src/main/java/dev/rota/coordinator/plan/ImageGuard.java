package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.internal.release.ImageNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps the images of other repositories out of a plan, because all clusters of a recipe share its catalogue. Each node checks again, also
 * what is unknown here.
 *
 * @param running the image of each node
 * @param offered the images in the catalogue, by the digest of their artifact
 * @param ran the digests of the artifacts that the cluster has run
 */
public record ImageGuard(SortedMap<String, String> running, Map<String, List<String>> offered, Set<String> ran) {
    public Planner guarding(Planner planner) {
        return running.isEmpty() ? planner : (in, request) -> plan(planner, in, request);
    }

    private PlanResult plan(Planner planner, PlanInputs in, PlanRequest request) {
        Optional<Version> target = request.operation() instanceof OperationRequest.Upgrade upgrade
                ? Optional.of(upgrade.to())
                : Optional.empty();
        // Without another service's release of the old version, a rollback uses the image that the nodes have kept.
        List<Release> own = in.releases().stream()
                .filter(r -> isOwn(r.artifact())
                        || target.map(to -> to.equals(r.version()) || !runs(in, r.version()))
                                .orElseGet(() ->
                                        fits(r.artifact(), request.options().image())))
                .toList();
        Optional<Refused> wrongTarget = target.flatMap(to -> refusal(in, request, List.of(to)));
        PlanResult result = wrongTarget.isPresent() ? wrongTarget.get() : planner.plan(in.withReleases(own), request);
        if (!(result instanceof PlanResult.Planned planned)) {
            return result;
        }
        Plan plan = planned.plan();
        Optional<Refused> wrongHop = target.flatMap(to ->
                refusal(in, request, plan.hops().stream().map(PlannedHop::to).toList()));
        // Staleness is judged by the whole catalogue.
        SortedMap<String, String> basis = new TreeMap<>(plan.basis());
        PlanBasis.of(in.cluster(), in.releases(), in.notesDigest(), plan.from(), plan.to())
                .forEach(basis::replace);
        return wrongHop.isPresent() ? wrongHop.get() : new PlanResult.Planned(plan.withBasis(basis));
    }

    private boolean isOwn(Release.ArtifactRef artifact) {
        return ran.contains(artifact.sha256()) || running.values().stream().anyMatch(image -> fits(artifact, image));
    }

    private boolean fits(Release.ArtifactRef artifact, String image) {
        return images(artifact).isEmpty()
                || images(artifact).stream().map(ImageNames::repository).anyMatch(ImageNames.repository(image)::equals);
    }

    private List<String> images(Release.ArtifactRef artifact) {
        return offered.getOrDefault(artifact.sha256(), List.of());
    }

    private static boolean runs(PlanInputs in, Version version) {
        return in.cluster().nodeNames().stream().anyMatch(node -> runs(in, node, version));
    }

    private static boolean runs(PlanInputs in, String node, Version version) {
        return Optional.ofNullable(in.observations().get(node))
                .flatMap(in::installed)
                .equals(Optional.of(version));
    }

    /** The first release of a path that would take a node to a repository that the operator has not named. */
    private Optional<Refused> refusal(PlanInputs in, PlanRequest request, List<Version> path) {
        String named = request.options().image();
        for (Map.Entry<String, String> node : running.entrySet()) {
            if (!request.options().selection().includes(node.getKey())
                    || runs(in, node.getKey(), path.get(path.size() - 1))) {
                continue;
            }
            String image = node.getValue();
            for (Version version : path) {
                Release.ArtifactRef artifact =
                        in.release(version).map(Release::artifact).orElse(Release.ArtifactRef.NONE);
                if (fits(artifact, image)) {
                    continue;
                }
                if (!fits(artifact, named)) {
                    String release = in.recipe().name() + " " + version;
                    return Optional.of(new Refused(
                            RefusalCode.OTHER_IMAGE,
                            "the catalogue's " + release + " is the image "
                                    + String.join(", ", images(artifact)).replaceFirst("@.*", "")
                                    + ", but it would replace " + image + " on node " + node.getKey()
                                    + "; check the cluster and the version. To free that version for this service, run"
                                    + " 'rota releases remove " + release
                                    + "'. If the service has moved to another repository, name it with --image"));
                }
                image = named;
            }
        }
        return Optional.empty();
    }
}
