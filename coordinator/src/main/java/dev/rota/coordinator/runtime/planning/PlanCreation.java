package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.LoginCoverage;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.history.ConfirmedSteps;
import dev.rota.coordinator.history.MeasuredDurations;
import dev.rota.coordinator.history.ReloadWarnings;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.FailedVersions;
import dev.rota.coordinator.ledger.Projection;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.AvailabilityPlanner;
import dev.rota.coordinator.plan.MonitoringInputs;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.data.DataRules;
import dev.rota.coordinator.plan.layout.CopyLayout;
import dev.rota.coordinator.plan.layout.TurnCommandLayout;
import dev.rota.coordinator.plan.maintenance.ConfigurationWarnings;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.plan.upgrade.AddOnWarnings;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.agent.v1.Observe;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Creates plans: observes the cluster, runs the planner off the event loop and stores the result. Thread-safe. */
public final class PlanCreation {

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final Proposer proposer;
    private final ClusterObserver observer;
    private final Function<Recipe, PlannerFactory> planners;
    private final ImageSurveys images;
    private final RoomSurveys room;
    private final PlanPreconditions preconditions;
    private final WindowBindings bindings;
    private final Forecasts forecasts;
    private final BiConsumer<Plan, ClusterObserver.Report> stored;
    private final Clock clock;
    private final Function<String, NoteSource> notes;
    private final Executor planning;

    public PlanCreation(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            Proposer proposer,
            ClusterObserver observer,
            Function<Recipe, PlannerFactory> planners,
            ImageSurveys images,
            RoomSurveys room,
            PlanPreconditions preconditions,
            WindowBindings bindings,
            Forecasts forecasts,
            BiConsumer<Plan, ClusterObserver.Report> stored,
            Clock clock,
            Function<String, NoteSource> notes,
            Executor planning) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.proposer = proposer;
        this.observer = observer;
        this.planners = planners;
        this.images = images;
        this.room = room;
        this.preconditions = preconditions;
        this.bindings = bindings;
        this.forecasts = forecasts;
        this.stored = stored;
        this.clock = clock;
        this.notes = notes;
        this.planning = planning;
    }

    /** Makes a plan from fresh observations. A dry run is not stored, and is allowed during a rollout. */
    public CompletableFuture<Plan> plan(String requestId, PlanRequest request, String by) {
        return proposer.prepare(() -> repeated(requestId), () -> {
            Inventory.Cluster cluster = config.cluster(request.cluster());
            WindowBindings.known(state.get().calendar(), request.options().binding(), List.of(cluster.name()));
            if (!request.dryRun()) {
                preconditions.notBusy(request);
            }
            return () -> prepare(cluster, request)
                    .thenCompose(kind -> observer.survey(cluster, questions(revisions.product(cluster)))
                            .thenComposeAsync(
                                    seen -> images.guard(
                                                    state.get(), cluster.name(), revisions.product(cluster), kind, seen)
                                            .thenApplyAsync(
                                                    guarded -> Futures.unchecked(
                                                            () -> compute(cluster, request, guarded, seen, by)),
                                                    planning)
                                            .thenCompose(
                                                    plan -> room.measured(plan, revisions.product(cluster), planning))
                                            .thenCompose(this::withMetricWarnings)
                                            .thenCompose(tried -> proposer.submit(
                                                    () -> repeated(requestId),
                                                    () -> store(requestId, request, tried, seen))),
                                    planning));
        });
    }

    /** Plans from a survey, without storing the plan or asking the agents. That is not enough for a patch or a reload. */
    public Plan preview(PlanRequest request, ClusterObserver.Report seen, String by) throws Refusal {
        Inventory.Cluster cluster = config.cluster(request.cluster());
        WindowBindings.known(state.get().calendar(), request.options().binding(), List.of(cluster.name()));
        var kind = planners.apply(revisions.system(cluster.nodeNames()))
                .prepare(
                        state.get(),
                        cluster,
                        revisions.product(cluster),
                        request.operation(),
                        request.options().selection());
        if (!kind.isDone()) {
            throw new Refusal(Refusal.Kind.USAGE, "a patch or a reload cannot be planned ahead");
        }
        return compute(cluster, request, kind.join(), seen, by);
    }

    /** Stores the plan for the state that an abort would leave, so that it can be approved before the abort. */
    public CompletableFuture<Plan> planAfterAbort(String requestId, PlanRequest request, String by) {
        return proposer.prepare(() -> repeated(requestId), () -> {
            Inventory.Cluster cluster = config.cluster(request.cluster());
            return () -> observer.survey(cluster, questions(revisions.product(cluster)))
                    .thenApplyAsync(
                            seen -> Futures.unchecked(() -> {
                                CoordinatorState aborted = Projection.aborted(state.get(), cluster.name(), clock.now());
                                Plan plan = state.assuming(aborted, () -> preview(request, seen, by));
                                SortedMap<String, String> basis = new TreeMap<>(plan.basis());
                                basis.putAll(PlanStaleness.progress(aborted, cluster.name()));
                                return PlanCodec.address(plan.withId("").withBasis(basis));
                            }),
                            planning)
                    .thenCompose(plan -> proposer.submit(() -> repeated(requestId), () -> {
                        if (!request.dryRun()) {
                            proposer.propose(new Entry.PlanMade(requestId, plan));
                        }
                        return plan;
                    }));
        });
    }

    /** What a survey for planning asks in addition. */
    static Observe questions(Recipe recipe) {
        boolean objects = !recipe.availability().okToStop().isEmpty()
                || recipe.clustering().roles().stream()
                        .anyMatch(r -> r.okToStop().isPresent());
        return Observe.newBuilder().setOkToStop(objects).build();
    }

    private CompletableFuture<Plan> withMetricWarnings(Plan plan) {
        if (plan.monitoringPolicy().metrics().isEmpty()) {
            return CompletableFuture.completedFuture(plan);
        }
        return observer.tryMetricGates(plan)
                .thenApplyAsync(warnings -> PlanCodec.address(plan.withWarnings(warnings)), planning);
    }

    private CompletableFuture<PlannerFactory.Prepared> prepare(Inventory.Cluster cluster, PlanRequest request) {
        try {
            return planners.apply(revisions.system(cluster.nodeNames()))
                    .prepare(
                            state.get(),
                            cluster,
                            revisions.product(cluster),
                            request.operation(),
                            request.options().selection());
        } catch (Refusal e) {
            return CompletableFuture.failedFuture(
                    new FetchAdvice(config.releases(), revisions.product(cluster)).addedTo(e, request));
        }
    }

    /** An upgrade also needs to know the withdrawn releases that it skips and that have no file. */
    private static List<Release> releases(
            CoordinatorState s, Inventory.Cluster cluster, PlanRequest request, ClusterObserver.Report seen) {
        Optional<Version> newest = seen.nodes().values().stream()
                .flatMap(n -> n.version().or(() -> n.survey().flatMap(Survey::installed)).stream())
                .max(Comparator.naturalOrder())
                .filter(v -> request.operation() instanceof OperationRequest.Upgrade);
        return Withdrawals.withCatalogue(s, cluster.recipe()).stream()
                .filter(r -> r.hasFile()
                        || newest.filter(v -> v.compareTo(r.version()) < 0).isPresent())
                .toList();
    }

    /** Runs off the loop, on committed state. */
    private Plan compute(
            Inventory.Cluster cluster,
            PlanRequest request,
            PlannerFactory.Prepared kind,
            ClusterObserver.Report seen,
            String by)
            throws Refusal {
        CoordinatorState s = state.get();
        Recipe recipe = revisions.product(cluster);
        preconditions.recipesMatch(cluster, recipe.digest());
        ClusterChecks checks = config.checks(cluster.name());
        Instant now = clock.now();
        Map<String, Version> recorded = new TreeMap<>();
        // A backup records no node, and may be all that a lost host's cluster has had.
        s.rolloutsOf(cluster.name())
                .filter(r -> r.plan().operation() instanceof Operation.Backup)
                .forEach(r -> r.plan().members().forEach(member -> recorded.put(member.node(), member.version())));
        cluster.nodeNames()
                .forEach(n -> Optional.ofNullable(s.clusterFacts().recorded().get(n))
                        .ifPresent(r -> recorded.put(n, r.version())));
        RolloutOptions options = request.options().withRestores(restores(request, kind, recipe));
        PlanResult result = DataRules.guarding(new AvailabilityPlanner(kind.planner(s)))
                .plan(
                        new PlanInputs(
                                cluster,
                                recipe,
                                releases(s, cluster, request, seen),
                                kind.readsNotes() ? notes.apply(cluster.recipe()) : NoteSource.NONE,
                                PlanBasis.notes(s.notes(cluster.recipe())),
                                seen.nodes(),
                                MeasuredDurations.phases(s, cluster, kind.measured()),
                                FailedVersions.of(s, cluster.name(), cluster.recipe()),
                                now,
                                by,
                                new MonitoringInputs(
                                        checks.probePlan(),
                                        checks.blockerPlans(),
                                        seen.probeFailure(),
                                        checks.metricPolicy()),
                                recorded,
                                List.of(),
                                Optional.of(s.registry().reviews()),
                                ClusterQueue.data(s, cluster.name()),
                                RolloutHistory.staleBackups(s, cluster.name())),
                        request.with(options));
        if (result instanceof PlanResult.Refused no) {
            throw new FetchAdvice(config.releases(), recipe)
                    .addedTo(preconditions.refusal(no, cluster, seen.nodes()), request);
        }
        preconditions.storable(((PlanResult.Planned) result).plan());
        Plan planned = DataInventory.recorded(
                ((PlanResult.Planned) result).plan(),
                seen.nodes(),
                s.registry().acceptedData(cluster.name()),
                id -> s.rollout(id).map(rollout -> rollout.plan()));
        Plan asking = AddOnWarnings.added(ConfirmedSteps.removed(planned, recipe, s), seen.nodes());
        Plan warned = ReloadWarnings.added(asking, s, seen.nodes());
        Plan laidOut = TurnCommandLayout.added(warned, preconditions::timeLimit);
        if (!laidOut.options().commands().isEmpty()) {
            preconditions.hasCommands(laidOut);
        }
        Plan made = withUntested(
                s,
                DroppedFixes.recorded(ConfigurationWarnings.added(withCopies(laidOut), seen.nodes()), seen.nodes()),
                recipe,
                seen);
        PlanPreconditions.notReplaced(s, made);
        Plan tested =
                SmokeBaseline.planned(made, seen.nodes(), made.rollbackOf().flatMap(s::rollout));
        Plan plan = PlanCodec.address(bindings.bound(tested, cluster));
        // Fills the cache, so that the check on the loop need not expand recurrence rules.
        plan.options().binding().ifPresent(binding -> forecasts.of(plan));
        return plan;
    }

    private Plan withCopies(Plan plan) {
        return config.copies(plan.cluster()).isPresent() ? CopyLayout.added(plan) : plan;
    }

    private Plan withUntested(CoordinatorState s, Plan plan, Recipe recipe, ClusterObserver.Report seen) {
        // A failure on a node that rejoins is not tolerated, so its logins are tested.
        List<NodeObservation> nodes = seen.nodes().values().stream()
                .filter(o -> !plan.rejoins() || !plan.hops().get(0).detached().contains(o.node()))
                .toList();
        // Nor does a rollback tolerate what its rollout has broken.
        List<BaselineProblem> tolerated =
                SmokeBaseline.failures(plan, seen.nodes(), plan.rollbackOf().flatMap(s::rollout));
        return LoginCoverage.untested(recipe, plan.cluster(), nodes, tolerated::contains)
                .filter(any -> !plan.operation().onlyCompensates())
                .map(sentence -> plan.withOversight(plan.monitoringPolicy().withUntested(sentence)))
                .orElse(plan);
    }

    private RestorePolicy restores(PlanRequest request, PlannerFactory.Prepared kind, Recipe recipe) {
        boolean mayRestore = Set.of(OperationKind.UPGRADE, OperationKind.ROLLBACK, OperationKind.RESTORE)
                .contains(kind.kind());
        if (!mayRestore) {
            return RestorePolicy.UNGUARDED;
        }
        boolean discards = (request.operation() instanceof OperationRequest.Rollback rollback
                        && rollback.loss().now())
                || (request.operation() instanceof OperationRequest.Restore restore
                        && restore.loss().now());
        return discards ? RestorePolicy.DISCARD : RestorePolicy.of(recipe);
    }

    private Plan store(String requestId, PlanRequest request, Plan plan, ClusterObserver.Report seen) throws Refusal {
        WindowBindings.usable(state.get().calendar(), plan);
        if (!plan.overridesDrift()) {
            preconditions.noDrift(config.cluster(plan.cluster()), seen.nodes());
        }
        if (!request.dryRun()) {
            forecasts.fits(plan);
            preconditions.notBusy(plan);
            preconditions.nothingLeftOver(plan);
            proposer.propose(new Entry.PlanMade(requestId, plan));
            proposer.onCommit(() -> stored.accept(plan, seen));
        }
        return plan;
    }

    private Optional<Plan> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId))
                .map(state.get().plans()::get);
    }
}
