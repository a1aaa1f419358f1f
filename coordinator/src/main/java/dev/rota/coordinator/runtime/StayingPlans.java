package dev.rota.coordinator.runtime;

import dev.rota.contract.Recipe;
import dev.rota.contract.Version;
import dev.rota.coordinator.codec.ReloadCodec;
import dev.rota.coordinator.codec.StepCodec;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.ModulesSeen;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.domain.Release;
import dev.rota.coordinator.domain.Release.ArtifactRef;
import dev.rota.coordinator.domain.Reload;
import dev.rota.coordinator.plan.PatchPlanner;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.ReloadBackPlanner;
import dev.rota.coordinator.plan.ReloadPlanner;
import dev.rota.coordinator.plan.RestartPlanner;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.rollout.Deeds;
import dev.rota.coordinator.rollout.Measured.What;
import dev.rota.coordinator.rollout.RolloutState;
import dev.rota.coordinator.runtime.Refusal.Kind;
import dev.rota.wire.agent.v1.ModuleList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Makes plans under which every node keeps the release it has: restarts, updates of operating systems, and modules that are loaded again. May be used by any thread. */
public final class StayingPlans {
    /** What an archive of modules is called on the nodes. */
    private static final String ARCHIVE = "modules.tar.gz";

    private final Coordinator coordinator;
    private final Operations operations;
    private final Catalogue catalogue;

    /** Creates them on a coordinator. */
    public StayingPlans(Coordinator coordinator, Operations operations, Catalogue catalogue) {
        this.coordinator = coordinator;
        this.operations = operations;
        this.catalogue = catalogue;
    }

    /**
     * Which modules an operator wants to be loaded again.
     *
     * @param names none: all that have changed
     * @param archive digest of the archive they come from; empty: none
     * @param release of the catalogue that has them; empty: none
     * @param reload id of an earlier rollout whose modules and files are meant; empty: none
     */
    public record Wish(List<String> names, String archive, Optional<Version> release, String reload) {
        /** Copies the names. */
        public Wish {
            names = List.copyOf(names);
        }

        /** Modules of no earlier rollout. */
        public Wish(List<String> names, String archive, Optional<Version> release) {
            this(names, archive, release, "");
        }
    }

    /** Makes the plan that restarts the nodes; where the request leads to is no matter. */
    public CompletableFuture<Plan> restart(String requestId, PlanRequest request, String by) {
        return operations.plan(requestId, request, by, kind(What.PRODUCT, RestartPlanner::plan));
    }

    /**
     * Makes the plan that updates the packages of the nodes' operating systems, once all agents have said which could be; where the request
     * leads to is no matter.
     */
    public CompletableFuture<Plan> patch(String requestId, PlanRequest request, PatchPlanner.Choice choice, String by)
            throws Refusal {
        Inventory.Cluster cluster = operations.cluster(request.cluster());
        if (!coordinator.leader()) {
            throw coordinator.members().notLeader();
        }
        Recipe system = coordinator.revisions().system(cluster.nodeNames());
        return coordinator
                .inquiries()
                .packages(cluster.nodeNames(), system)
                .thenCompose(lists -> operations.plan(
                        requestId,
                        request,
                        by,
                        kind(What.PACKAGES, (in, r) -> PatchPlanner.plan(in, r, system, choice, seen(lists)))));
    }

    /** Makes the plan that has modules loaded again, once all agents have said which they have; where the request leads to is no matter. */
    public CompletableFuture<Plan> reload(String requestId, PlanRequest request, Wish wish, String by) throws Refusal {
        Inventory.Cluster cluster = loading(request.cluster());
        Optional<Reload> earlier = wish.reload().isEmpty()
                ? Optional.empty()
                : Optional.of(reloadOf(cluster, wish.reload()).plan().reload().orElseThrow());
        List<String> names = wish.names().isEmpty() ? earlier.map(Reload::names).orElse(List.of()) : wish.names();
        Optional<ArtifactRef> offered =
                earlier.isPresent() ? kept(cluster, earlier.get().artifact()) : offered(cluster, wish);
        return coordinator
                .inquiries()
                .modules(cluster.nodeNames(), names, offered.map(StepCodec::artifact))
                .thenCompose(lists -> {
                    ReloadPlanner.Choice choice = new ReloadPlanner.Choice(names, offered, seen(lists));
                    return operations.plan(
                            requestId, request, by, kind(What.MODULES, (in, r) -> ReloadPlanner.plan(in, r, choice)));
                });
    }

    /** Whether a rollout has loaded modules, so that {@link #back} takes it back. */
    public boolean isReload(String rolloutRef) throws Refusal {
        return operations.rollout(rolloutRef).plan().reload().isPresent();
    }

    /**
     * Makes the plan that takes a reload back that has ended, once all agents have said what they run; where the request leads to is no
     * matter.
     */
    public CompletableFuture<Plan> back(String requestId, PlanRequest request, String rolloutRef, String by)
            throws Refusal {
        Inventory.Cluster cluster = loading(request.cluster());
        String id = reloadOf(cluster, rolloutRef).id();
        return coordinator
                .inquiries()
                .modules(
                        cluster.nodeNames(),
                        reloadOf(cluster, id).plan().reload().orElseThrow().names(),
                        Optional.empty())
                .thenCompose(lists -> operations.plan(requestId, request, by, new Staying(What.MODULES) {
                    @Override
                    public BiFunction<PlanInputs, PlanRequest, PlanResult> planner() throws Refusal {
                        RolloutState past = reloadOf(cluster, id);
                        ReloadBackPlanner.Past what = new ReloadBackPlanner.Past(
                                Deeds.of(coordinator.state(), past), Deeds.loaded(past), seen(lists));
                        return (in, r) -> ReloadBackPlanner.plan(in, r, what);
                    }
                }));
    }

    /** The cluster, if its product loads modules while it runs and this member can ask the agents. */
    private Inventory.Cluster loading(String name) throws Refusal {
        Inventory.Cluster cluster = operations.cluster(name);
        if (coordinator.recipe(cluster).modules().isEmpty()) {
            PlanResult.Refused no = ReloadPlanner.noModules(cluster);
            throw new Refusal(Kind.REFUSED, no.code(), no.sentence());
        }
        if (!coordinator.leader()) {
            throw coordinator.members().notLeader();
        }
        return cluster;
    }

    private RolloutState reloadOf(Inventory.Cluster cluster, String rolloutRef) throws Refusal {
        RolloutState r = operations.rollout(rolloutRef);
        if (!r.plan().cluster().equals(cluster.name()) || r.plan().reload().isEmpty()) {
            throw new Refusal(
                    Kind.NOT_FOUND,
                    "NO_ROLLOUT",
                    "rollout " + r.id() + " has loaded no modules of cluster " + cluster.name()
                            + "; 'rota rollouts list' shows what each has done");
        }
        return r;
    }

    private static Planning kind(What what, BiFunction<PlanInputs, PlanRequest, PlanResult> planner) {
        return new Staying(what) {
            @Override
            public BiFunction<PlanInputs, PlanRequest, PlanResult> planner() {
                return planner;
            }
        };
    }

    /** Leads to no release. */
    private abstract static class Staying implements Planning {
        private final What what;

        Staying(What what) {
            this.what = what;
        }

        @Override
        public Release target(Inventory.Cluster cluster) {
            return NO_TARGET;
        }

        @Override
        public boolean readsNotes() {
            return false;
        }

        @Override
        public What measured() {
            return what;
        }
    }

    private Optional<ArtifactRef> offered(Inventory.Cluster cluster, Wish wish) throws Refusal {
        if (wish.release().isPresent()) {
            Release release =
                    operations.release(cluster.recipe(), wish.release().get());
            Hindrances.notWithdrawn(release);
            return Optional.of(release.artifact());
        }
        return wish.archive().isEmpty()
                ? Optional.empty()
                : Optional.of(new ArtifactRef(
                        wish.archive(), stored(cluster, wish.archive()).sizeBytes(), ARCHIVE));
    }

    /** Where an earlier reload had its files from: an archive, a release, or the nodes themselves. */
    private Optional<ArtifactRef> kept(Inventory.Cluster cluster, Optional<ArtifactRef> artifact) throws Refusal {
        if (artifact.isPresent()) {
            stored(cluster, artifact.get().sha256());
        }
        return artifact;
    }

    private StoredArtifact stored(Inventory.Cluster cluster, String sha256) throws Refusal {
        return catalogue
                .bytes(sha256)
                .orElseThrow(() -> new Refusal(
                        Kind.NOT_FOUND,
                        "FILES_GONE",
                        "the coordinator does not have the files " + sha256
                                + " (any more): send them again, 'rota reload " + cluster.name() + " --from FILE'"));
    }

    /** What agents have said, by node. */
    public static SortedMap<String, ModulesSeen> seen(Map<String, ModuleList> lists) {
        SortedMap<String, ModulesSeen> seen = new TreeMap<>();
        lists.forEach((node, list) -> seen.put(node, ReloadCodec.fromWire(list)));
        return seen;
    }
}
