package dev.rota.coordinator.plan;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.FailedVersion;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.Membership;
import dev.rota.coordinator.domain.NodeObservation;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.domain.Release;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.plan.PlanResult.Refused;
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
 * What a plan is made from.
 *
 * @param releases the product's catalogue
 * @param notes the product's release notes
 * @param notesDigest names these notes, see {@link Basis#notes}
 * @param observations fresh ones by node; a node without one is not connected
 * @param measured how long phases took before, for this cluster or at least this product
 * @param failed versions the cluster was rolled back from
 * @param outlook what watches the cluster from outside, and what it says now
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
        Outlook outlook) {
    /** The release of that version in the catalogue. */
    Optional<Release> release(Version version) {
        return releases.stream().filter(r -> r.version().equals(version)).findFirst();
    }

    /** What the nodes report about their installations. */
    ClusterSurvey survey() {
        return new ClusterSurvey(cluster.nodeNames(), observations);
    }

    /** The assumptions of the cluster's configuration, overridden by those of the request. */
    SortedMap<String, String> assumptions(OperationRequest.Upgrade request) {
        SortedMap<String, String> all = new TreeMap<>(cluster.assume());
        all.putAll(request.assume());
        return all;
    }

    /** See {@link KnownReleases#spelling}. */
    Version spelling(Version version) {
        return KnownReleases.spelling(version, releases, recipe);
    }

    /** What keeps a cluster from being planned for. */
    Optional<Refused> notReady() {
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
                        "the product on node " + n.name() + " does not say its version" + why
                                + "; start or repair it, then plan again. 'rota doctor "
                                + cluster.name() + "' shows what an earlier rollout has stopped"));
            }
        }
        List<String> apart = Membership.disagreements(cluster, observations);
        return apart.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.MEMBERS_DISAGREE,
                        "the nodes of " + cluster.name() + " do not see each other: " + String.join("; ", apart)
                                + "; have the product join them again, by its own commands, then plan again"));
    }

    /** The version that a node of a ready cluster runs. */
    Version version(Inventory.Node n) {
        return spelling(Objects.requireNonNull(observations.get(n.name()))
                .version()
                .orElseThrow());
    }

    /** A node of a ready cluster, as a plan records it. */
    Plan.Member member(Inventory.Node n) {
        NodeObservation seen = Objects.requireNonNull(observations.get(n.name()));
        return new Plan.Member(n.name(), seen.member(), n.zone(), version(n), seen.artifactSha256());
    }
}
