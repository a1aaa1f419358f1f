package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.FailedVersion;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.path.KnownReleases;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The cluster, recipe, releases, notes and observations that planners work from.
 *
 * @param releases the product's catalogue
 * @param notes the product's release notes
 * @param notesDigest the digest of these notes; see {@link PlanBasis#notes}
 * @param observations fresh observations by node; a node without one is not connected
 * @param measured how long phases took before, for this cluster or at least this product
 * @param failed versions the cluster was rolled back from
 * @param monitoring the cluster's external checks and current probe result
 * @param recorded the version that each node was last recorded to run
 * @param absentNodes excluded nodes that report no version, whether stopped or unknown; {@code cluster} omits them
 * @param reviews of release notes; empty while the journal cannot store review lists
 * @param data what earlier rollouts have proven about the cluster's data
 * @param staleBackups backups of nodes that were down, and may have missed writes before the backup
 */
@Value.Builder
public record PlanInputs(
        Inventory.Cluster cluster,
        Recipe recipe,
        Collection<Release> releases,
        NoteSource notes,
        String notesDigest,
        Map<String, NodeObservation> observations,
        Map<Phase, Duration> measured,
        List<FailedVersion> failed,
        Instant now,
        String by,
        MonitoringInputs monitoring,
        Map<String, Version> recorded,
        List<Inventory.Node> absentNodes,
        Optional<NotesReviews> reviews,
        ClusterData data,
        Set<RollbackSource.Backup> staleBackups)
        implements WithPlanInputs {

    /** The names of the absent nodes. */
    public List<String> absent() {
        return absentNodes.stream().map(Inventory.Node::name).toList();
    }

    public Optional<Release> release(Version version) {
        return releases.stream().filter(r -> r.version().equals(version)).findFirst();
    }

    /** Whether the survey proves that a recorded backup is no longer on its node. */
    public boolean deleted(String node, String hop, RollbackSource.Backup backup) {
        return Optional.ofNullable(observations.get(node))
                .flatMap(NodeObservation::survey)
                .filter(survey -> survey.lacksBackup(hop, backup.sha256()))
                .isPresent();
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

    /** Why no plan can be made for the cluster; empty if it is ready. */
    public Optional<Refused> notReady() {
        return notReady(node -> false, node -> "");
    }

    /**
     * Like {@link #notReady()}, but accepts nodes that do not answer if their release is known. If no node runs, wrong parameters are more
     * likely than a stopped product, so the operator must name the nodes.
     */
    public Optional<Refused> notReady(NodeSelection selection) {
        boolean anyRuns =
                observations.values().stream().anyMatch(o -> o.version().isPresent());
        return notReady(node -> anyRuns || selection.only().contains(node), this::orExclude)
                .or(this::mustRun)
                .or(this::masterUnknown);
    }

    /** Refuses nodes that do not answer if the recipe needs them running. */
    private Optional<Refused> mustRun() {
        boolean able = recipe.acceptsStoppedNodes();
        return unanswering().stream()
                .filter(node -> !able)
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.VERSION_UNKNOWN,
                        "node " + node
                                + (status(node) == NodeStatus.STOPPED ? " is stopped" : " does not report its version")
                                + ", and the recipe " + recipe.name()
                                + " needs it running",
                        "start it, then plan again" + orExclude(node) + ". 'rota doctor " + cluster.name()
                                + "' lists nodes that an earlier rollout stopped"));
    }

    /** Refuses a master that does not answer. It can neither hand over nor be stopped safely, and the other nodes cannot go first. */
    private Optional<Refused> masterUnknown() {
        return unanswering().stream()
                .filter(node -> NodeStatus.isMaster(node, observations))
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.NODE_UNKNOWN,
                        "node " + node + " is the master and does not report its version, but may be serving ("
                                + NodeStatus.mayServe(node, observations).orElseThrow()
                                + ")",
                        "repair it, or move the master role to another node, then plan again. 'rota why " + node
                                + "' shows what fails"));
    }

    private Optional<Refused> notReady(Predicate<String> mayBeStopped, UnaryOperator<String> alternative) {
        Optional<String> unsupported = survey().unsupportedInstallation();
        if (unsupported.isPresent()) {
            return Optional.of(new Refused(RefusalCode.UNSUPPORTED_INSTALLATION, unsupported.get()));
        }
        for (Inventory.Node n : cluster.nodes()) {
            NodeObservation o = observations.get(n.name());
            if (o == null) {
                return Optional.of(new Refused(
                        RefusalCode.NODE_SILENT,
                        "the agent of node " + n.name() + " does not answer",
                        "start it, then plan again" + alternative.apply(n.name())));
            }
            if (o.version().isEmpty()
                    && !(!o.answers()
                            && mayBeStopped.test(n.name())
                            && installed(o).isPresent())) {
                String why = o.problems().isEmpty() ? "" : " (" + String.join("; ", o.problems()) + ")";
                return Optional.of(new Refused(
                        RefusalCode.VERSION_UNKNOWN,
                        "the product on node " + n.name() + " does not report its version" + why,
                        "start or repair it, then plan again" + alternative.apply(n.name())
                                + ". 'rota doctor "
                                + cluster.name() + "' lists nodes that an earlier rollout stopped"));
            }
        }
        List<String> apart = MembershipCheck.disagreements(cluster, observations);
        return apart.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.MEMBERS_DISAGREE,
                        MembershipCheck.partition(cluster, observations)
                                .orElseGet(() -> "the nodes of " + cluster.name() + " do not see each other: "
                                        + NameLists.sentences(apart)),
                        "see 'rota recover " + cluster.name() + "'"));
    }

    private String orExclude(String node) {
        return cluster.nodes().size() > 1 ? ", or use --exclude " + node : "";
    }

    /** The status of a node of the cluster, or of an absent one. */
    public NodeStatus status(String node) {
        return NodeStatus.of(node, observations);
    }

    /** The nodes whose product is proven to be stopped. Only their turns may omit phases. */
    public List<String> stopped() {
        return unanswering().stream()
                .filter(n -> status(n) == NodeStatus.STOPPED)
                .toList();
    }

    /** The nodes whose agent answers and whose product does not: the stopped ones, and others that may be serving. */
    public List<String> unanswering() {
        return cluster.nodeNames().stream()
                .filter(n -> observations.containsKey(n) && !observations.get(n).answers())
                .toList();
    }

    /** The nodes that an operation applies to. */
    public List<Inventory.Node> selected(NodeSelection selection) {
        return cluster.nodes().stream()
                .filter(n -> selection.includes(n.name()))
                .toList();
    }

    /** The cluster's roles and shards. */
    public Topology topology() {
        return new Topology(cluster, recipe, observations, absentNodes);
    }

    /** The members that vote in some group, or are listed by it, and that match no observed node. */
    public List<String> unobservedMembers() {
        Topology topology = topology();
        return topology.groups(RolloutOptions.DEFAULT).stream()
                .flatMap(g -> topology.quorum(g).stream())
                .flatMap(q -> q.unobserved().stream())
                .distinct()
                .toList();
    }

    /** Returns a copy without the unselected nodes that report no version. They become {@link #absent} and keep their observations. */
    public PlanInputs without(NodeSelection selection) {
        List<String> down = cluster.nodeNames().stream()
                .filter(n -> !selection.includes(n)
                        && Optional.ofNullable(observations.get(n))
                                .flatMap(NodeObservation::version)
                                .isEmpty())
                .toList();
        return without(down);
    }

    /** Returns a copy in which the nodes that are not seen serving are {@link #absent}. */
    public PlanInputs serving() {
        return without(cluster.nodeNames().stream()
                .filter(n -> status(n) != NodeStatus.SERVING)
                .toList());
    }

    private PlanInputs without(List<String> down) {
        List<Inventory.Node> present =
                cluster.nodes().stream().filter(n -> !down.contains(n.name())).toList();
        Inventory.Cluster rest = new Inventory.Cluster(cluster.name(), cluster.recipe(), present, cluster.assume());
        return withCluster(rest)
                .withAbsentNodes(Stream.concat(
                                absentNodes.stream(), cluster.nodes().stream().filter(n -> down.contains(n.name())))
                        .toList());
    }

    /** The running version. For a stopped node, the release on its disk, or else the one that it last ran. */
    public Optional<Version> installed(NodeObservation o) {
        return o.version()
                .or(() -> o.survey().flatMap(Survey::installed))
                .or(() -> Release.from(o.artifactSha256(), releases).map(Release::version))
                .or(() -> Optional.ofNullable(recorded.get(o.node())));
    }

    /** The version that a node of a ready cluster runs or has installed. */
    public Version version(Inventory.Node n) {
        return spelling(
                installed(Objects.requireNonNull(observations.get(n.name()))).orElseThrow());
    }

    /** A node of a ready cluster, as a plan records it. */
    public Plan.Member member(Inventory.Node n) {
        NodeObservation seen = Objects.requireNonNull(observations.get(n.name()));
        return new Plan.Member(n.name(), seen.member(), n.zone(), version(n), seen.artifactSha256());
    }
}
