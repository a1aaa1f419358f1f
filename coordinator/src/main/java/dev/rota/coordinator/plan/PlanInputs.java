package dev.rota.coordinator.plan;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.catalogue.FailedVersion;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.path.KnownReleases;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster, recipe, releases, notes and observations that planners work from.
 *
 * @param releases the product's catalogue
 * @param notes the product's release notes
 * @param notesDigest names these notes, see {@link PlanBasis#notes}
 * @param observations fresh ones by node; a node without one is not connected
 * @param measured how long phases took before, for this cluster or at least this product
 * @param failed versions the cluster was rolled back from
 * @param monitoring the cluster's external checks and current probe result
 * @param recorded the version that each node was last recorded to run
 * @param absent excluded nodes that are down; {@code cluster} omits them
 */
public record PlanInputs(
        Inventory.Cluster cluster,
        Recipe recipe,
        Collection<Release> releases,
        List<Note> notes,
        String notesDigest,
        Map<String, NodeObservation> observations,
        Map<Phase, Duration> measured,
        List<FailedVersion> failed,
        Instant now,
        String by,
        MonitoringInputs monitoring,
        Map<String, Version> recorded,
        List<String> absent) {

    /** For a whole cluster without records. */
    public PlanInputs(Inventory.Cluster cluster, Recipe recipe, Collection<Release> releases, List<Note> notes, String notesDigest, Map<String, NodeObservation> observations, Map<Phase, Duration> measured, List<FailedVersion> failed, Instant now, String by, MonitoringInputs monitoring) {
        this(cluster, recipe, releases, notes, notesDigest, observations, measured, failed, now, by, monitoring, Map.of(), List.of());
    }
    /** The release of that version in the catalogue. */
    public Optional<Release> release(Version version) {
        return releases.stream().filter(r -> r.version().equals(version)).findFirst();
    }

    /** What the nodes report about their installations. */
    public ClusterSurvey survey() {
        return new ClusterSurvey(cluster.nodeNames(), observations);
    }

    /** The assumptions of the cluster's configuration, overridden by those of the request. */
    public SortedMap<String, String> assumptions(OperationRequest.Upgrade request) {
        SortedMap<String, String> all = new TreeMap<>(cluster.assume());
        all.putAll(request.assume());
        return all;
    }

    /** See {@link KnownReleases#spelling}. */
    public Version spelling(Version version) {
        return KnownReleases.spelling(version, releases, recipe);
    }

    /** What keeps a cluster from being planned for. */
    public Optional<Refused> notReady() {
        Optional<String> unsupported = survey().unsupportedInstallation();
        if (unsupported.isPresent()) {
            return Optional.of(new Refused(RefusalCode.UNSUPPORTED_INSTALLATION, unsupported.get()));
        }
        for (Inventory.Node n : cluster.nodes()) {
            NodeObservation o = observations.get(n.name());
            if (o == null) {
                return Optional.of(new Refused(
                        RefusalCode.NODE_SILENT,
                        "the agent of node " + n.name() + " does not answer; start it, then plan again"));
            }
            if (o.version().isEmpty()) {
                String why = o.problems().isEmpty() ? "" : " (" + String.join("; ", o.problems()) + ")";
                return Optional.of(new Refused(
                        RefusalCode.VERSION_UNKNOWN,
                        "the product on node " + n.name() + " does not report its version" + why
                                + "; start or repair it, then plan again. 'rota doctor "
                                + cluster.name() + "' lists nodes that an earlier rollout stopped"));
            }
        }
        List<String> apart = MembershipCheck.disagreements(cluster, observations);
        return apart.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.MEMBERS_DISAGREE,
                        "the nodes of " + cluster.name() + " do not see each other: " + String.join("; ", apart)
                                + "; rejoin them with the product's own commands, then plan again"));
    }

    /** The version that a node of a ready cluster runs. */
    public Version version(Inventory.Node n) {
        return spelling(
                Objects.requireNonNull(observations.get(n.name())).version().orElseThrow());
    }

    /** A node of a ready cluster, as a plan records it. */
    public Plan.Member member(Inventory.Node n) {
        NodeObservation seen = Objects.requireNonNull(observations.get(n.name()));
        return new Plan.Member(n.name(), seen.member(), n.zone(), version(n), seen.artifactSha256());
    }
}
