package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.history.LastChange;
import dev.rota.coordinator.history.MeasuredDurations;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.history.UnfinishedRestore;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.Planner;
import dev.rota.coordinator.plan.maintenance.BackupPlanner;
import dev.rota.coordinator.plan.maintenance.PatchPlanner;
import dev.rota.coordinator.plan.maintenance.ReconfigurationPlanner;
import dev.rota.coordinator.plan.maintenance.ReloadPlanner;
import dev.rota.coordinator.plan.maintenance.ReloadRollbackPlanner;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import dev.rota.coordinator.plan.rollback.BackupRollbackPlanner;
import dev.rota.coordinator.plan.rollback.RejoinPlanner;
import dev.rota.coordinator.plan.rollback.RestorePlanner;
import dev.rota.coordinator.plan.rollback.RestorePlanner.Restoring;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.plan.upgrade.UpgradePlanner;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.RolloutLookup;
import dev.rota.wire.agent.v1.BackupList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the planner for a request and gathers the input specific to its operation, from the state and from the agents. */
public final class PlannerFactory {
    private final AgentQueries agentQueries;
    private final CopiedBackups copies;
    private final NeighbourSurveys neighbours;
    private final Recipe system;
    private final Function<String, Optional<StoredArtifact>> artifacts;

    /** {@code system} is the operating system's recipe; {@code artifacts} finds stored files by digest. */
    public PlannerFactory(
            AgentQueries agentQueries,
            CopiedBackups copies,
            Recipe system,
            Function<String, Optional<StoredArtifact>> artifacts,
            NeighbourSurveys neighbours) {
        this.copies = copies;
        this.neighbours = neighbours;
        this.agentQueries = agentQueries;
        this.system = system;
        this.artifacts = artifacts;
    }

    /** Creates a planner from the rollout history. */
    public interface PlannerSource {
        /** Called on the event loop. */
        Planner from(CoordinatorState state) throws Refusal;
    }

    /** A validated request that will be planned as an operation of that kind. */
    public record Prepared(OperationKind kind, PlannerSource source) {
        /** The planner, given the state after the nodes were observed. */
        public Planner planner(CoordinatorState state) throws Refusal {
            return source.from(state);
        }

        /** The measurements on which to base estimates. */
        public MeasuredDurations.What measured() {
            return MeasuredDurations.What.of(kind);
        }

        /** Whether the planner needs the text of the release notes. */
        public boolean readsNotes() {
            return switch (kind) {
                case UPGRADE -> true;
                case ROLLBACK, RESTORE, RESTART, BACKUP, RECONFIGURE, RELOAD, PATCH, REPAIR, FINALIZE, SELF_UPGRADE ->
                    false;
            };
        }
    }

    /**
     * Prepares a request. The result may complete on any thread.
     *
     * @throws Refusal if the request names a release, rollout, backup or archive that cannot be used
     */
    public CompletableFuture<Prepared> prepare(
            CoordinatorState state,
            Inventory.Cluster cluster,
            Recipe recipe,
            OperationRequest request,
            NodeSelection selection)
            throws Refusal {
        if (cluster.recipe().equals(Recipes.ROTA) && request.kind() != OperationKind.PATCH) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.RECIPE_UNFIT,
                    "cluster " + cluster.name() + " runs only Rota, which is upgraded with 'rota self-upgrade'");
        }
        return request.accept(new Preparation(state, cluster, recipe, selection));
    }

    private static CompletableFuture<Prepared> ready(OperationRequest request, PlannerSource source) {
        return CompletableFuture.completedFuture(new Prepared(request.kind(), source));
    }

    /** Clients get "not found" when the release to return to was never added, and a plain refusal when it was withdrawn. */
    private static Planner rollbackPlanner(
            CoordinatorState state, Recipe recipe, String id, OperationRequest.Rollback rollback) throws Refusal {
        RolloutState upgrade = RolloutLookup.find(state, id);
        MissedHazards missed = new MissedHazards(Optional.of(recipe), state);
        RolloutSummary past = RolloutHistory.of(state, upgrade, missed);
        Optional<String> doubt = missed.doubt(upgrade)
                .filter(f -> past.state().isEmpty()
                        && past.later().isEmpty()
                        && past.hops().stream().anyMatch(done -> done.progress().touchedData()))
                .map(f -> f.sentence()
                        + (f.waivedFor().contains(id)
                                        || RolloutHistory.of(state, upgrade)
                                                        .verdict()
                                                        .reversibility()
                                                != Reversibility.REVERSIBLE
                                ? ""
                                : "; if you know that " + f.hop().from() + " can use the data, first run '"
                                        + HopFailure.waiver(id) + "'"));
        boolean unknown =
                state.release(past.plan().product(), past.plan().from()).isEmpty();
        return (in, request) -> {
            PlanResult result = rollback.fromBackups()
                    ? BackupRollbackPlanner.plan(in, request, past, rollback.loss())
                    : noting(
                            doubt,
                            UnfinishedRestore.announced(
                                    state,
                                    RollbackPlanner.plan(in, request, past, rollback.loss()),
                                    rollback.loss().sinceBackup() || request.dryRun()));
            Optional<Compensation> unfinishedRejoin = departures(
                            state, in.cluster().name())
                    .filter(left -> state.rollout(left.rollout())
                            .filter(r -> r.plan().rejoins())
                            .isPresent())
                    .findFirst();
            if (unfinishedRejoin.isPresent()
                    && result instanceof PlanResult.Planned planned
                    && !planned.plan().restoresBackups()) {
                String node = unfinishedRejoin.get().node();
                return new PlanResult.Refused(
                        RefusalCode.LEFT_OVER,
                        "the rejoin of " + node + " has not finished, so its data is unknown",
                        "first run 'rota nodes rejoin " + node + "' again");
            }
            return unknown && result instanceof PlanResult.Refused no && RefusalCode.RELEASE_MISSING.matches(no.code())
                    ? new PlanResult.Refused(RefusalCode.NO_RELEASE, no.cause(), no.advice())
                            .lacking(no.missingRelease())
                    : result;
        };
    }

    private static Planner undoPlanner(CoordinatorState state, String id, Reconfiguration change) throws Refusal {
        RolloutState done = RolloutLookup.find(state, id);
        Optional<PlanResult.Refused> notEnded = RollbackPlanner.notEnded(RolloutHistory.of(state, done));
        Set<String> accepted = LastChange.remaining(done, state.inOrder()).stream()
                .filter(node -> ConfigurationHistory.accepted(done, node))
                .collect(Collectors.toCollection(TreeSet::new));
        var past = new ReconfigurationPlanner.Past(id, change, accepted);
        return (in, request) -> notEnded.isPresent() ? notEnded.get() : ReconfigurationPlanner.undo(in, request, past);
    }

    private static Stream<Compensation> departures(CoordinatorState state, String cluster) {
        return state.clusterFacts().leftOver(cluster).stream().filter(leftover -> leftover.phase() == Phase.LEAVE);
    }

    private static PlanResult noting(Optional<String> evidence, PlanResult result) {
        return evidence.<PlanResult>map(note -> result instanceof PlanResult.Refused no
                        ? new PlanResult.Refused(no.code(), no.sentence() + ". Evidence: " + note)
                                .lacking(no.missingRelease())
                        : new PlanResult.Planned(
                                ((PlanResult.Planned) result).plan().withWarnings(List.of(note))))
                .orElse(result);
    }

    private final class Preparation implements OperationRequest.Visitor<CompletableFuture<Prepared>, Refusal> {
        private final CoordinatorState state;
        private final Inventory.Cluster cluster;
        private final Recipe recipe;
        private final List<String> selected;

        Preparation(CoordinatorState state, Inventory.Cluster cluster, Recipe recipe, NodeSelection selection) {
            this.selected =
                    cluster.nodeNames().stream().filter(selection::includes).toList();
            this.state = state;
            this.cluster = cluster;
            this.recipe = recipe;
        }

        @Override
        public CompletableFuture<Prepared> upgrade(OperationRequest.Upgrade upgrade) throws Refusal {
            usableRelease(upgrade.to());
            return ready(upgrade, now -> {
                Rehearsals rehearsals = now.registry().rehearsals();
                return (in, request) -> UpgradePlanner.plan(
                        in, request, upgrade, rehearsals, now.registry().hopFailures());
            });
        }

        @Override
        public CompletableFuture<Prepared> rollback(OperationRequest.Rollback rollback) throws Refusal {
            RolloutState past = RolloutLookup.find(state, rollback.rollout());
            if (!past.plan().cluster().equals(cluster.name())) {
                throw new Refusal(
                        Kind.NOT_FOUND,
                        RefusalCode.NO_ROLLOUT,
                        "rollout " + past.id() + " belongs to cluster "
                                + past.plan().cluster() + ", not to " + cluster.name());
            }
            if (past.plan().operation() instanceof Reconfiguration change
                    && !change.lastGood()
                    && !rollback.fromBackups()) {
                return CompletableFuture.completedFuture(
                        new Prepared(change.kind(), now -> undoPlanner(now, past.id(), change)));
            }
            return past.plan().operation() instanceof Reload reload && !rollback.fromBackups()
                    ? reloadRollback(past.id(), reload)
                    : ready(rollback, now -> rollbackPlanner(now, recipe, past.id(), rollback));
        }

        private CompletableFuture<Prepared> reloadRollback(String id, Reload reload) throws Refusal {
            requireModules();
            return modules(reload.names(), Optional.empty())
                    .thenApply(seen -> new Prepared(reload.kind(), now -> {
                        RolloutState rollout = RolloutLookup.find(now, id);
                        var past = new ReloadRollbackPlanner.Past(
                                RolloutHistory.of(now, rollout), RolloutHistory.loaded(rollout), seen);
                        return (in, request) -> ReloadRollbackPlanner.plan(in, request, past);
                    }));
        }

        @Override
        public CompletableFuture<Prepared> restore(OperationRequest.Restore restore) throws Refusal {
            CompletableFuture<BackupList> listing = copies.list(cluster.name(), restore.node());
            return listing.isDone()
                    ? CompletableFuture.completedFuture(restore(restore, listing.join()))
                    : listing.thenApply(listed -> Futures.unchecked(() -> restore(restore, listed)));
        }

        private Prepared restore(OperationRequest.Restore restore, BackupList listed) throws Refusal {
            Restoring known = CopiedBackups.merged(backups(state, restore), listed);
            boolean found = known.saved().stream()
                    .anyMatch(s -> known.backup().isEmpty() || s.hop().equals(known.backup()));
            String unlisted = listed.getRepositoryProblem().isEmpty()
                    ? ""
                    : "the copies of " + restore.node() + " are unknown: " + listed.getRepositoryProblem();
            if (!found) {
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.NO_BACKUP,
                        unlisted.isEmpty() ? RestorePlanner.none(known) : unlisted);
            }
            return new Prepared(restore.kind(), now -> {
                Restoring backups = CopiedBackups.merged(backups(now, restore), listed);
                return (in, request) -> noting(
                        Optional.of(unlisted).filter(text -> !text.isEmpty()),
                        RestorePlanner.plan(in, request, backups, restore.loss()));
            });
        }

        @Override
        public CompletableFuture<Prepared> rejoin(OperationRequest.Rejoin rejoin) {
            return ready(
                    rejoin,
                    now -> (in, request) -> RejoinPlanner.plan(
                            in,
                            request,
                            rejoin,
                            departures(now, in.cluster().name())
                                    .map(Compensation::node)
                                    .collect(Collectors.toSet())));
        }

        private Restoring backups(CoordinatorState now, OperationRequest.Restore restore) {
            var installed = now.last(cluster.name()).map(RolloutHistory::left).orElseGet(TreeMap::new);
            return new Restoring(
                    restore.node(),
                    restore.backup(),
                    RolloutHistory.saved(now, cluster.name(), restore.node()),
                    installed);
        }

        @Override
        public CompletableFuture<Prepared> restart(OperationRequest.Restart restart) {
            return ready(restart, now -> RestartPlanner::plan);
        }

        @Override
        public CompletableFuture<Prepared> backup(OperationRequest.Backup backup) {
            return ready(
                    backup,
                    now -> (in, request) -> request.options().verify()
                            ? BackupPlanner.drill(
                                    in,
                                    request,
                                    RolloutHistory.saved(
                                            now,
                                            cluster.name(),
                                            cluster.nodeNames().get(0)))
                            : BackupPlanner.plan(in, request));
        }

        @Override
        public CompletableFuture<Prepared> reconfigure(OperationRequest.Reconfigure choice) {
            return ready(choice, now -> (in, request) -> ReconfigurationPlanner.plan(in, request, choice));
        }

        @Override
        public CompletableFuture<Prepared> patch(OperationRequest.Patch patch) throws Refusal {
            return neighbours
                    .survey(selected)
                    .thenCombine(agentQueries.packages(neighbours.onePerHost(selected), system), (hosts, lists) -> {
                        Planner planner = (in, request) ->
                                PatchPlanner.plan(in, request, system, patch, ReloadCodec.fromWire(lists), hosts);
                        return new Prepared(patch.kind(), now -> planner);
                    });
        }

        @Override
        public CompletableFuture<Prepared> reload(OperationRequest.Reload reload) throws Refusal {
            requireModules();
            Optional<Reload> earlier =
                    reload.rollout().isEmpty() ? Optional.empty() : Optional.of(repeatable(reload.rollout()));
            List<String> names =
                    reload.names().isEmpty() ? earlier.map(Reload::names).orElse(List.of()) : reload.names();
            Optional<ArtifactRef> offered = earlier.isPresent() ? earlier.get().artifact() : offered(reload);
            return modules(names, offered).thenApply(seen -> {
                ReloadPlanner.Choice choice = new ReloadPlanner.Choice(names, offered, seen);
                return new Prepared(reload.kind(), now -> (in, request) -> ReloadPlanner.plan(in, request, choice));
            });
        }

        /** An earlier reload of this cluster whose files are still available. */
        private Reload repeatable(String rollout) throws Refusal {
            RolloutState r = RolloutLookup.find(state, rollout);
            if (!r.plan().cluster().equals(cluster.name()) || !(r.plan().operation() instanceof Reload reload)) {
                throw new Refusal(
                        Kind.NOT_FOUND,
                        RefusalCode.NO_ROLLOUT,
                        "rollout " + r.id() + " is not a reload of cluster " + cluster.name()
                                + "; see 'rota rollouts list'");
            }
            if (reload.artifact().isPresent()) {
                stored(reload.artifact().get().sha256());
            }
            return reload;
        }

        private Optional<ArtifactRef> offered(OperationRequest.Reload reload) throws Refusal {
            if (reload.release().isPresent()) {
                return Optional.of(usableRelease(reload.release().get()).artifact());
            }
            return reload.archive().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ArtifactRef(
                            reload.archive(), stored(reload.archive()).sizeBytes(), Reload.UPLOAD));
        }

        private StoredArtifact stored(String sha256) throws Refusal {
            return artifacts
                    .apply(sha256)
                    .orElseThrow(() -> new Refusal(
                            Kind.NOT_FOUND,
                            RefusalCode.FILES_GONE,
                            "the files " + sha256
                                    + " are not stored on the coordinator; upload them again with 'rota reload "
                                    + cluster.name() + " --from FILE'"));
        }

        private Release usableRelease(Version version) throws Refusal {
            Release release = Catalogue.release(state, cluster.recipe(), version);
            try {
                PlanPreconditions.notWithdrawn(release);
            } catch (Refusal withdrawn) {
                if (!DataRecords.of(state, cluster.name()).awaitsMigration(version)) {
                    throw withdrawn;
                }
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.RELEASE_WITHDRAWN,
                        withdrawn.getMessage()
                                + ". To finish its interrupted migration anyway, run 'rota releases remove "
                                + cluster.recipe() + " " + version + "' and add it again");
            }
            return release;
        }

        private void requireModules() throws Refusal {
            if (recipe.modules().isEmpty()) {
                throw Refusal.of(ReloadPlanner.noModules(cluster));
            }
        }

        private CompletableFuture<SortedMap<String, ObservedModules>> modules(
                List<String> names, Optional<ArtifactRef> offered) {
            return agentQueries
                    .modules(selected, names, offered.map(StepCodec::artifact))
                    .thenApply(ReloadCodec::fromWire);
        }
    }
}
