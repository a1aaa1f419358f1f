package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.MonitoringPlanner;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.BatchLayout;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans to join nodes to the rest of their cluster, whose release and data they get. It serves a node that was replaced or emptied, one side
 * of a partition, and a node that was given another release without Rota. The other nodes keep serving.
 */
public final class RejoinPlanner {
    private final PlanInputs in;
    private final List<String> joining;
    private final List<String> staying;
    private final Set<String> departed;
    private final InstalledVersions installed;

    private RejoinPlanner(PlanInputs in, List<String> joining, Set<String> departed) {
        this.departed = departed;
        this.in = in;
        this.joining = joining;
        this.staying = in.cluster().nodeNames().stream()
                .filter(node -> !joining.contains(node))
                .toList();
        this.installed = new InstalledVersions(in, in.recorded());
    }

    /** Whether the nodes of this product can get their data by joining. */
    public static boolean supports(Recipe recipe) {
        return BatchLayout.joins(recipe) && recipe.clustering().members().isPresent() && !recipe.grouped();
    }

    /** {@code departed} are the nodes that a rollout took out of the cluster, and whose return is not confirmed. */
    public static PlanResult plan(
            PlanInputs in, PlanRequest request, OperationRequest.Rejoin rejoin, Set<String> departed) {
        RejoinPlanner planner = new RejoinPlanner(in, rejoin.nodes(), departed);
        boolean lossAccepted = rejoin.loss().sinceBackup() || request.dryRun();
        Optional<Refused> refused = planner.invalid()
                .or(planner::othersUnsound)
                .or(planner::needless)
                .or(planner::wrongDirection)
                .or(planner::releaseMissing)
                .or(() -> MonitoringPlanner.refused(in, request))
                .or(() -> lossAccepted ? Optional.empty() : Optional.of(planner.lossRefusal()));
        return refused.isPresent() ? refused.get() : new PlanResult.Planned(planner.build(request, rejoin.loss()));
    }

    private Optional<Refused> invalid() {
        if (!supports(in.recipe())) {
            return refuse(
                    RefusalCode.RECIPE_UNFIT,
                    "the recipe " + in.recipe().name()
                            + " does not define how a node joins the others and gets their data");
        }
        Optional<String> stranger = joining.stream()
                .filter(node -> !in.cluster().nodeNames().contains(node))
                .findFirst();
        if (stranger.isPresent()) {
            return refuse(
                    RefusalCode.SELECTION,
                    "'" + stranger.get() + "' is not a node of " + in.cluster().name());
        }
        if (staying.isEmpty()) {
            return refuse(
                    RefusalCode.SELECTION,
                    "at least one node of " + in.cluster().name() + " must keep its data");
        }
        return in.cluster().nodeNames().stream()
                .filter(node -> !in.observations().containsKey(node))
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.NODE_SILENT,
                        "the agent of node " + node + " does not answer",
                        "start it, then plan again"));
    }

    /** The nodes that stay are the only source of the data, so they must be one working cluster. */
    private Optional<Refused> othersUnsound() {
        Optional<String> down = staying.stream()
                .filter(node -> !seen(node).healthy() || seen(node).version().isEmpty())
                .findFirst();
        if (down.isPresent()) {
            return Optional.of(
                    new Refused(
                            RefusalCode.NODE_UNKNOWN,
                            down.get() + " does not serve",
                            "let it rejoin too, or start it; stop the nodes that are to join if it does not start beside them"));
        }
        List<String> apart = MembershipCheck.disagreements(staying, in.observations());
        if (!apart.isEmpty()) {
            return Optional.of(new Refused(
                    RefusalCode.MEMBERS_DISAGREE,
                    "the other nodes are not one cluster: " + NameLists.sentences(apart),
                    "name every node except those of the side whose data you keep"));
        }

        return joining.stream()
                .filter(node -> in.installed(seen(node)).isEmpty())
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.VERSION_UNKNOWN,
                        "no installed release was found on " + node,
                        "install and configure the product there like on the other nodes, then plan again"));
    }

    private Optional<Refused> needless() {
        List<String> members = seen(staying.get(0)).members().orElse(List.of());
        return joining.stream()
                .filter(node -> !departed.contains(node))
                .filter(node ->
                        seen(node).answers() && members.contains(seen(node).member()))
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.ALREADY_THERE,
                        node + " runs as a member of the cluster",
                        "to replace its data anyway, drain and stop it first"));
    }

    /** An emptied node passes its health checks, but not the tests that need data. */
    private Optional<Refused> wrongDirection() {
        if (staying.stream().anyMatch(node -> failedTests(node).isEmpty())) {
            return Optional.empty();
        }
        return joining.stream()
                .filter(node -> seen(node).healthy()
                        && seen(node).smoke().isPresent()
                        && failedTests(node).isEmpty())
                .findFirst()
                .map(node -> new Refused(
                        RefusalCode.NODE_UNKNOWN,
                        node + " passes its smoke tests and " + NameLists.text(staying)
                                + " would keep data with which they fail",
                        "let the failing nodes rejoin instead, or repair them first"));
    }

    private List<String> failedTests(String node) {
        return seen(node).smoke().stream()
                .flatMap(smoke -> smoke.failures().keySet().stream())
                .filter(test -> !SmokeReport.inconclusive(test))
                .toList();
    }

    private Optional<Refused> releaseMissing() {
        Version release = release();
        List<String> lacking = joining.stream()
                .filter(node -> !version(node).equals(release) && !in.survey().keeps(node, release))
                .toList();
        if (lacking.isEmpty() || in.release(release).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Refused(
                        RefusalCode.RELEASE_MISSING,
                        NameLists.text(lacking) + " must get " + release
                                + ", which is neither in the catalogue nor on disk there",
                        "add it ('rota releases add " + in.recipe().name() + " " + release + " --file FILE')")
                .lacking(release.text()));
    }

    private Refused lossRefusal() {
        return new Refused(
                RefusalCode.DATA_LOST,
                loss() + "; " + copy(),
                "to accept that, add --accept-loss; --dry-run shows the plan");
    }

    private String loss() {
        return "whatever exists only on " + NameLists.text(joining) + " is replaced by the data of "
                + NameLists.text(staying);
    }

    private String copy() {
        return copyOfOwnData(
                in.recipe(), joining.stream().filter(this::canBeBackedUp).toList(), joining);
    }

    /** Says whether the data of the nodes that join is kept anywhere. */
    public static String copyOfOwnData(Recipe recipe, Collection<String> backedUp, Collection<String> joining) {
        boolean joinKeepsIt = recipe.phase(Phase.JOIN, true)
                .filter(RestorePolicy::keepsReplacedData)
                .isPresent();
        List<String> unsaved = joining.stream()
                .filter(node -> !joinKeepsIt && !backedUp.contains(node))
                .toList();
        return unsaved.isEmpty()
                ? "a copy of the replaced data is kept ('rota nodes backups')"
                : "the data of " + NameLists.text(unsaved) + " cannot be backed up, so copy it yourself first";
    }

    private boolean canBeBackedUp(String node) {
        return in.recipe().phases().containsKey(Phase.BACKUP)
                && (seen(node).healthy() || in.recipe().worksWhileStopped(Phase.BACKUP));
    }

    private Plan build(PlanRequest given, DataLossPolicy loss) {
        // The nodes that join are no part of the cluster, so the usual limits on turns do not count them.
        RolloutOptions options = given.options().withBounds(CountOrPercent.count(joining.size()), CountOrPercent.ONE);
        RecoveryPlanBuilder builder = new RecoveryPlanBuilder(in, given.with(options), installed, loss);
        Version release = release();
        Version from = joining.stream()
                .map(this::version)
                .filter(own -> !own.equals(release))
                .max(Comparator.naturalOrder())
                .orElse(release);
        Release.ArtifactRef artifact = from.equals(release)
                ? Release.ArtifactRef.NONE
                : in.release(release).map(Release::artifact).orElse(Release.ArtifactRef.NONE);
        PlannedHop hop = new PlannedHop(
                from,
                release,
                0,
                Mode.SOFT,
                UpgradeRules.FullStop.STOP_ALL,
                List.of(new Reason(Reason.Code.TAKES_BACK, "the other nodes keep serving", true)),
                List.of(),
                release.compareTo(from) < 0,
                artifact,
                List.of(new RollbackNote(false, loss() + "; " + copy(), Optional.empty())),
                RollbackPath.NONE,
                Optional.of(RollbackSource.rejoining(joining)));
        RollbackLayout.Source source = from.equals(release)
                ? RollbackLayout.Source.INSTALLED
                : artifact.equals(Release.ArtifactRef.NONE)
                        ? RollbackLayout.Source.DISK
                        : RollbackLayout.Source.CATALOGUE;
        return builder.whole(
                new Operation.Restore(joining.get(0), ""),
                List.of(hop),
                batches(builder, source),
                List.of(),
                Turns.PLAIN);
    }

    private List<Plan.Batch> batches(RecoveryPlanBuilder builder, RollbackLayout.Source source) {
        Set<String> unsaved =
                joining.stream().filter(node -> !canBeBackedUp(node)).collect(Collectors.toSet());
        // A leave that runs on the node itself needs it to be a running member.
        Set<String> withoutLeave = in.recipe().worksWhileStopped(Phase.LEAVE) ? Set.of() : Set.copyOf(joining);
        RollbackLayout.LeftOut leftOut = new RollbackLayout.LeftOut(
                Set.copyOf(in.stopped()), Set.of(), unsaved, Set.of(), withoutLeave, false, source);
        return new RollbackLayout(
                        in.recipe(),
                        joining,
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        builder.estimates(),
                        leftOut,
                        RestorePolicy.of(in.recipe()))
                .rejoin();
    }

    /** In the middle of an upgrade the other nodes run two releases. A node that has one of them keeps it. */
    private Version release() {
        List<Version> running = staying.stream().map(this::version).toList();
        return joining.stream()
                .map(this::version)
                .filter(running::contains)
                .max(Comparator.naturalOrder())
                .orElse(Collections.max(running));
    }

    private Version version(String node) {
        return in.spelling(in.installed(seen(node)).orElseThrow());
    }

    private NodeObservation seen(String node) {
        return Objects.requireNonNull(in.observations().get(node));
    }

    private static Optional<Refused> refuse(RefusalCode code, String cause) {
        return Optional.of(new Refused(code, cause));
    }
}
