package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RecipeStatus;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.dispatch.RestoreCheck;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.monitoring.Prober;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Starts and controls rollouts. A repeated request id returns its original rollout. Thread-safe. */
public final class RolloutCommands {
    private static final Set<Event.Control> RESUMING =
            Set.of(Event.Control.RESUME, Event.Control.RETRY, Event.Control.SKIP);
    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final Proposer proposer;
    private final ClusterObserver observer;
    private final PlanSurveys surveys;
    private final AdmissionCheck admission;
    private final Prober prober;
    private final PlanPreconditions preconditions;
    private final AdmissionScheduler admissions;
    private final Clock clock;

    public RolloutCommands(
            StateReader state,
            ClusterConfig config,
            AgentRegistry agents,
            Proposer proposer,
            ClusterObserver observer,
            PlanSurveys surveys,
            AdmissionCheck admission,
            Prober prober,
            PlanPreconditions preconditions,
            AdmissionScheduler admissions,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.proposer = proposer;
        this.observer = observer;
        this.surveys = surveys;
        this.admission = admission;
        this.prober = prober;
        this.preconditions = preconditions;
        this.admissions = admissions;
        this.clock = clock;
    }

    /** Applies a plan unless it is stale. The rollout waits for the calendar if necessary. */
    public CompletableFuture<RolloutState> apply(String requestId, String planRef, String by) {
        return apply(requestId, planRef, by, true);
    }

    /** Applies a plan. Unless {@code mayWait} is set, refuses one that would have to wait for the calendar. */
    public CompletableFuture<RolloutState> apply(String requestId, String planRef, String by, boolean mayWait) {
        return apply(requestId, planRef, by, mayWait, false);
    }

    /** With {@code justPlanned}, the plan's own survey may stand in for a new one. */
    public CompletableFuture<RolloutState> apply(
            String requestId, String planRef, String by, boolean mayWait, boolean justPlanned) {
        return proposer.prepare(() -> repeated(requestId), () -> {
            Plan plan = state.plan(planRef);
            preconditions.notApplied(plan);
            Inventory.Cluster cluster =
                    plan.operation().spansAllClusters() ? preconditions.cluster(plan) : config.cluster(plan.cluster());
            return () -> observer.tryMetricGates(plan)
                    .thenCompose(warnings -> justPlanned ? surveys.reuseOrTake(plan) : surveys.take(plan))
                    .thenCompose(survey -> proposer.submit(() -> repeated(requestId), () -> {
                        admission.require(plan, Optional.of(survey));
                        if (!mayWait) {
                            WindowBindings.atOnce(plan, admissions.of(plan), clock.now());
                        }
                        ClusterObserver.Report seen = survey.report();
                        List<BaselineProblem> known = new ArrayList<>(
                                BaselineProblem.of(cluster.nodeNames(), seen.nodes(), seen.probeFailure()));
                        known.addAll(admission.baseline(plan, survey));
                        known.addAll(SmokeBaseline.of(
                                plan, seen.nodes(), plan.rollbackOf().flatMap(state.get()::rollout)));
                        return propose(requestId, plan, known, by);
                    }));
        });
    }

    /** Starts the rollout of a plan, inside the transaction that made it. Refuses one whose requirements are not met. */
    public RolloutState start(String requestId, Plan plan, List<BaselineProblem> known, String by) throws Refusal {
        admission.require(plan, Optional.empty());
        return propose(requestId, plan, known, by);
    }

    private RolloutState propose(String requestId, Plan plan, List<BaselineProblem> known, String by) throws Refusal {
        String id = RolloutIds.next(state.get(), plan.cluster(), agents::node);
        proposer.propose(
                new Entry.RolloutStarted(requestId, id, plan.id(), by, clock.now(), known, admissions.of(plan)));
        return state.rollout(id);
    }

    /** Pauses, resumes, aborts or retries. */
    public CompletableFuture<RolloutState> control(
            String requestId, String rolloutRef, Event.Control control, String by) {
        return change(requestId, rolloutRef, now -> new Event.Controlled(control, by, now));
    }

    /** A control with the reason that {@link Event.Controlled} describes. */
    public CompletableFuture<RolloutState> control(
            String requestId, String rolloutRef, Event.Control control, String reason, String by) {
        return change(requestId, rolloutRef, now -> new Event.Controlled(control, by, reason, now));
    }

    /** Retries or rolls back, and gives up the data that a restore replaces on the held nodes. */
    public CompletableFuture<RolloutState> controlWithoutBackup(
            String requestId, String rolloutRef, Event.Control control, String by) {
        return change(requestId, rolloutRef, now -> new Event.Controlled(control, by, "", true, now));
    }

    /** Removes the evidence against a rollout's hops, or waives it for the rollback of that upgrade. Returns the rollout's id. */
    public CompletableFuture<String> dismissEvidence(String requestId, String rolloutRef, boolean rollbackOnly) {
        return proposer.submit(() -> Optional.ofNullable(state.get().requests().get(requestId)), () -> {
            List<HopFailure> all = state.get().registry().hopFailures();
            // Evidence outlasts the rollout that it names.
            String id = all.stream().anyMatch(f -> f.rollout().equals(rolloutRef))
                    ? rolloutRef
                    : state.rollout(rolloutRef).id();
            Optional<Plan> plan = state.get().rollout(id).map(RolloutState::plan);
            List<HopFailure.Key> hops = Stream.concat(
                            all.stream().filter(f -> f.rollout().equals(id)).map(HopFailure::hop),
                            plan.stream().flatMap(p -> p.hops().stream().map(hop -> hop.key(p.product()))))
                    .toList();
            if (all.stream().noneMatch(f -> hops.contains(f.hop()))) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NO_PROBLEM,
                        "there is no evidence against the hops of rollout " + id);
            }
            String upgrade = plan.filter(p -> p.to().compareTo(p.from()) < 0)
                    .flatMap(Plan::rollbackOf)
                    .orElse(id);
            List<HopFailure> left = all.stream()
                    .filter(f -> rollbackOnly || !hops.contains(f.hop()))
                    .map(f -> hops.contains(f.hop()) ? f.waived(upgrade) : f)
                    .toList();
            return proposer.propose(new Entry.RegistryChanged(
                    requestId, id, state.get().registry().withHopFailures(left)));
        });
    }

    /** Confirms manual steps. An empty list confirms all that the rollout waits for. */
    public CompletableFuture<RolloutState> confirm(String requestId, String rolloutRef, List<String> steps, String by) {
        return change(requestId, rolloutRef, now -> new Event.Confirmed(steps, by, now));
    }

    private CompletableFuture<RolloutState> change(
            String requestId, String rolloutRef, Function<Instant, Event> event) {
        // Without this survey the rollout would first wait for one, and the reply would not show what the command leads
        // to.
        return resumed(rolloutRef, event.apply(clock.now()))
                .map(r -> surveys.renew(r)
                        .thenCompose(survey -> submit(
                                requestId, rolloutRef, event, survey.report().nodes())))
                .orElseGet(() -> submit(requestId, rolloutRef, event, Map.of()));
    }

    /** The rollout, if the event may end a wait before its first change, or makes it succeed. */
    private Optional<RolloutState> resumed(String rolloutRef, Event event) {
        boolean resumes = event instanceof Event.Confirmed
                || (event instanceof Event.Controlled c && RESUMING.contains(c.control()));
        try {
            return Optional.of(state.rollout(rolloutRef))
                    .filter(r -> resumes
                            && r.status().waitsSince().isPresent()
                            && (FirstChange.ahead(r) || succeeds(r, event)));
        } catch (Refusal unknown) {
            // The transaction reports it, on the leader's state.
            return Optional.empty();
        }
    }

    private static boolean succeeds(RolloutState rollout, Event event) {
        return Engine.next(rollout, event) instanceof Transition.Accepted next
                && next.state().status() instanceof RolloutStatus.Succeeded;
    }

    /** No step or gate follows such an answer that would check the nodes again. */
    private static void requireUnchanged(RolloutState rollout, Event event, Map<String, NodeObservation> view)
            throws Refusal {
        Optional<GateProblem> change = view.values().stream()
                .flatMap(o -> OutsideChanges.of(rollout, o).stream())
                .filter(p -> p.code() == HoldCode.VERSION_WRONG)
                .findFirst();
        if (change.isPresent() && succeeds(rollout, event)) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NOT_NOW,
                    change.get().sentence() + "; see 'rota recover "
                            + rollout.plan().cluster() + "'");
        }
    }

    private CompletableFuture<RolloutState> submit(
            String requestId, String rolloutRef, Function<Instant, Event> event, Map<String, NodeObservation> view) {
        return proposer.submit(() -> repeated(requestId), () -> {
            String id = state.rollout(rolloutRef).id();
            require(state.rollout(id), event.apply(clock.now()), view);
            prober.flush(id);
            proposer.propose(
                    new Entry.RolloutChanged(requestId, id, state.rollout(id).revision(), event.apply(clock.now())));
            return state.rollout(id);
        });
    }

    /** The rollout as it would be after an operator's command. */
    public RolloutState preview(RolloutState rollout, Event event, Map<String, NodeObservation> view) throws Refusal {
        require(rollout, event, view);
        Transition next = Engine.next(rollout, event);
        if (next instanceof Transition.Rejected no) {
            throw new Refusal(Refusal.Kind.REFUSED, no.code(), no.reason());
        }
        return ((Transition.Accepted) next).state();
    }

    private void require(RolloutState rollout, Event event, Map<String, NodeObservation> view) throws Refusal {
        requireRunnable(rollout, event);
        requireUnchanged(rollout, event, view);
    }

    /** Refuses an answer whose step would be refused. */
    private void requireRunnable(RolloutState rollout, Event event) throws Refusal {
        boolean runsSteps = event instanceof Event.Controlled c
                && c.control() != Event.Control.ABORT
                && c.control() != Event.Control.PAUSE;
        Optional<String> conflict = runsSteps ? RestoreCheck.conflict(rollout, agents::node) : Optional.empty();
        if (conflict.isPresent()) {
            throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, conflict.get());
        }
        if (runsSteps && preconditions.recipeStatus(rollout).equals(RecipeStatus.REPLACED)) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.RECIPE_DIFFERS,
                    "recipe " + rollout.plan().product() + " has changed since rollout " + rollout.id()
                            + " was planned; an admin can continue with 'rota rollouts adopt-recipe " + rollout.id()
                            + " --reason TEXT'");
        }
    }

    public Optional<RolloutState> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId))
                .map(id -> state.get().rollouts().get(id));
    }
}
