package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.BlockerResult;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.engine.FailedMigrations;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.engine.PendingEffects;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.rollout.turn.CensusComparison;
import dev.rota.coordinator.rollout.turn.Waits;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.monitoring.BlockerPoller;
import dev.rota.coordinator.runtime.monitoring.MetricQueries;
import dev.rota.coordinator.runtime.monitoring.Prober;
import dev.rota.coordinator.script.Run;
import dev.rota.internal.release.ImageNames;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.EndWait;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.Prefetch;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the effects of committed rollouts for as long as they are pending: sends steps, resends them after
 * reconnects, and polls gates. Confined to the event loop.
 */
public final class Dispatcher {
    /** The first delay between polls of a failing gate. It doubles up to the gate's own interval. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    /**
     * How long a new leader waits for agents to reconnect before it counts one as absent. A gate that passed under the previous leader
     * therefore does not restart its timer merely because an agent could not be queried yet.
     */
    static final Duration SETTLING = Duration.ofSeconds(10);

    /** How long a new leader waits for the agents' results and observations before it applies a deadline that has passed. */
    static final Duration HEARING = Engine.ANSWER_GRACE;

    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private final Supplier<CoordinatorState> state;
    private final LiveNodes liveNodes;
    private final AgentLinks links;
    private final LeadershipBarrier leadershipBarrier;
    private final ObservationRounds looks;
    private final Prober prober;
    private final BlockerPoller blockers;
    private final MetricQueries metrics;
    private final ScheduledExecutorService loop;
    private final Clock clock;
    private final BiConsumer<String, Event> propose;
    private final Runnable resume;
    private final UnaryOperator<String> systemDigest;
    private final Function<Plan, Optional<Recipe>> recipes;
    private final RotaGates rotaGates;
    private final StepAdmission admission;
    private final Set<Sent> sent = new HashSet<>();
    private final Set<String> running = new HashSet<>();
    private final Map<Effect.ObserveGate, Gate> gates = new LinkedHashMap<>();
    private final ObservationCache recent = new ObservationCache();
    private final SharedRounds sharedRounds;
    private final CheckedHistories histories = new CheckedHistories();
    private final AgentJobs jobs = new AgentJobs();
    private final HoldLog holds = new HoldLog(this::logLater);

    private long term;
    private Function<String, Optional<CopyPolicy>> copies = cluster -> Optional.empty();
    private long settledTerm;
    private Instant leaderSince = Instant.MIN;
    private Duration hearingEnds = Duration.ZERO;

    /**
     * Creates the dispatcher.
     *
     * @param state the committed state
     * @param propose proposes an event if it changes the rollout
     * @param resume reconciles all rollouts; called when more agents may receive commands
     * @param systemDigest supplies the digest of the system recipe to use on a node, for plans that do not name one
     * @param rotaGates observes for the gates of a self-upgrade
     */
    public Dispatcher(
            Supplier<CoordinatorState> state,
            LiveNodes liveNodes,
            AgentLinks links,
            LeadershipBarrier leadershipBarrier,
            ObservationRounds looks,
            Prober prober,
            BlockerPoller blockers,
            MetricQueries metrics,
            ScheduledExecutorService loop,
            Clock clock,
            BiConsumer<String, Event> propose,
            Runnable resume,
            UnaryOperator<String> systemDigest,
            Function<Plan, Optional<Recipe>> recipes,
            RotaGates rotaGates,
            StepAdmission admission) {
        this.admission = admission;
        this.recipes = recipes;
        this.state = state;
        this.rotaGates = rotaGates;
        this.systemDigest = systemDigest;
        this.liveNodes = liveNodes;
        this.links = links;
        this.leadershipBarrier = leadershipBarrier;
        this.looks = looks;
        this.prober = prober;
        this.blockers = blockers;
        this.metrics = metrics;
        this.loop = loop;
        this.clock = clock;
        this.propose = propose;
        this.resume = resume;
        this.sharedRounds = new SharedRounds(clock);
    }

    /** Observes Rota's own programs. */
    public interface RotaGates {
        /** Observes for the gate of a node, and calls {@code done} on the event loop. */
        void observe(RolloutState rollout, String node, Consumer<SortedMap<String, NodeObservation>> done);
    }

    private record Sent(StepKey key, String executor) {}

    /** A gate that is being polled. {@code pause} is the delay before the next poll. */
    private static final class Gate {
        private Duration pause = FIRST_PAUSE;
        private ScheduledFuture<?> next;

        Gate(ScheduledFuture<?> next) {
            this.next = next;
        }
    }

    /**
     * Starts dispatching as the leader. Commands carry this term until the next call, even if the journal knows a later one: a leader that
     * was deposed without noticing must not send commands with its successor's term.
     */
    public void lead(long newTerm) {
        term = newTerm;
        leaderSince = clock.now();
        hearingEnds = clock.passed().plus(HEARING);
        jobs.forgetRollouts();
        Runnable over = () -> settledTerm = Math.max(settledTerm, newTerm);
        var unused = loop.schedule(over, SETTLING.toMillis(), TimeUnit.MILLISECONDS);
        prober.lead();
    }

    /**
     * Performs the rollout's pending effects. Does nothing on a follower.
     *
     * @param committed the committed rollout; only the steps that it requests are started
     * @param speculative the rollout after all pending entries; steps that it no longer requests are not started
     */
    public void reconcile(RolloutState committed, RolloutState speculative) {
        if (term == 0) {
            return;
        }
        holds.committed(committed);
        if (!committed.status().ended()) {
            running.add(committed.id());
        } else if (running.remove(committed.id()) && namesConfiguration(committed.plan())) {
            // This tells the agents whether their configuration was verified. If it is lost, the next survey does.
            looks.start(committed.nodes().keySet(), Observe.newBuilder().setConfiguration(true), Set.of(), view -> {});
        }
        jobs.track(committed);
        prober.reconcile(committed);
        List<Effect> wanted = PendingEffects.of(speculative);
        watch(speculative, wanted);
        boolean settled = committed.equals(speculative);
        Set<Effect> permitted = settled ? Set.of() : Set.copyOf(PendingEffects.of(committed));
        Map<StepKey, Effect.RunStep> steps = new LinkedHashMap<>();
        for (Effect e : wanted) {
            if (e instanceof Effect.RunStep r && (settled || permitted.contains(e))) {
                steps.put(r.key(), r);
            }
        }
        sent.removeIf(s -> s.key().rolloutId().equals(committed.id()) && !steps.containsKey(s.key()));
        List<Effect.RunStep> unsent = steps.values().stream()
                .flatMap(r -> HostSteps.copies(committed, r))
                .filter(r -> !sent.contains(new Sent(r.key(), r.executor())))
                .toList();
        if (!unsent.isEmpty()) {
            dispatch(committed, unsent);
        }
    }

    private void dispatch(RolloutState rollout, Collection<Effect.RunStep> steps) {
        // Agents connect on other threads: those that count as heard here must be among those checked below.
        Set<String> unheard = rollout.nodes().keySet().stream()
                .filter(node -> liveNodes.of(node).history().isEmpty())
                .collect(Collectors.toSet());
        Optional<String> conflict = histories
                .conflict(rollout, liveNodes::of)
                .or(() -> steps.stream()
                        .flatMap(
                                step -> jobs.forgottenResult(rollout, step.key().node()).stream())
                        .findFirst());
        Optional<AgentJobs.Straggler> straggler = jobs.straggler(rollout, links::connected, clock.now());
        for (Effect.RunStep step : steps) {
            recent.done(rollout.id(), step.key().phase());
            if (conflict.isPresent()) {
                // A step that a machine has forgotten may have changed shared data, so it must not count as refused.
                endUnsent(step, jobs.lost(rollout, step) ? lost(step) : RestoreCheck.refusal(rollout, conflict.get()));
            } else if (links.connected(step.executor())
                    && !awaitsHistory(rollout, step, unheard)
                    && !jobs.awaitsLateResult(rollout, step.key().node(), links::connected)) {
                if (jobs.lost(rollout, step)) {
                    endUnsent(step, lost(step));
                } else if (straggler.isEmpty() || jobs.has(step.executor(), step.key())) {
                    if (inProgress(rollout, step.key().node())
                            || admits(rollout, step.key().node())) {
                        run(rollout, step);
                    }
                } else if (straggler.get().certain()) {
                    endUnsent(step, busy(straggler.get()));
                }
            }
        }
    }

    /** A conflict with an agent's history explains any change of the nodes, and refuses the next step itself. */
    private boolean admitsGate(RolloutState rollout, String node) {
        return state.get()
                        .rollout(rollout.id())
                        .flatMap(committed -> histories.conflict(committed, liveNodes::of))
                        .isPresent()
                || admits(rollout, node);
    }

    private boolean admits(RolloutState rollout, String node) {
        RolloutState committed = state.get().rollout(rollout.id()).orElse(rollout);
        return admission.admits(rollout.id(), node, other -> inProgress(committed, other));
    }

    /** Whether an agent has the node's current step, or may have it and has not connected to this leader. */
    private boolean inProgress(RolloutState rollout, String node) {
        if (!(rollout.node(node) instanceof NodeState.Working w)) {
            return false;
        }
        StepKey key = new StepKey(rollout.id(), node, w.phase(), w.attempt());
        return Stream.concat(
                        Stream.of(w.executor()),
                        HostSteps.neighbours(rollout, key).stream().map(Neighbour::node))
                .anyMatch(agent -> jobs.has(agent, key) || (jobs.offered(key) && !links.connected(agent)));
    }

    private void endUnsent(Effect.RunStep step, StepReport report) {
        LOG.warn("step {} is not dispatched: {}", step.key(), LogText.oneLine(report.message()));
        propose.accept(step.key().rolloutId(), new Event.StepReported(step.key(), report, clock.now()));
    }

    private static StepReport lost(Effect.RunStep step) {
        return UnknownSteps.report(
                HoldCode.JOB_LOST.name(),
                "the agent of " + step.executor() + " has lost its job directory, so it is unknown whether the "
                        + step.key().phase().label() + " step of " + step.key().node() + " has run");
    }

    private static StepReport busy(AgentJobs.Straggler other) {
        String message = "the " + other.step().getPhase() + " step of rollout "
                + other.step().getRolloutId() + " is still running on " + other.agent()
                + "; retry when it has ended, or stop its command there";
        return new StepReport(
                StepReport.Outcome.REFUSED, StepCode.BUSY.name(), message, "", "", 0, 0, 0, new TreeMap<>());
    }

    /** Tells agents of the committed aborts that concern their steps. Call it periodically: a repeated request changes nothing. */
    public void endWaits(Instant now) {
        jobs.forEachEndable((agent, id) -> state.get()
                .rollout(id.getRolloutId())
                .filter(s -> term != 0 && (s.status().ended() || Waits.endsStep(s, StepCodec.key(id), now)))
                .map(s -> EndWait.newBuilder()
                        .setId(id)
                        .setTerm(term)
                        .setRolloutEnded(s.status().ended()))
                .ifPresent(end -> links.send(
                        agent, CoordinatorMessage.newBuilder().setEndWait(end).build())));
    }

    /** Whether the rollout's deadlines may be applied. A step may have ended in time while there was no leader to report to. */
    public boolean deadlinesApply(RolloutState rollout, Instant now) {
        return !hearing()
                || rollout.nodes().values().stream()
                        .noneMatch(n -> n instanceof NodeState.Working w && now.isAfter(w.deadline()));
    }

    /** A term of 0 also means that the journal has made this member the leader, and {@link #lead} is still to come. */
    private boolean hearing() {
        return term == 0 || clock.passed().compareTo(hearingEnds) < 0;
    }

    /** An agent that has not found this leader yet must not fail a gate whose time ran out while nobody observed it. */
    private boolean premature(RolloutState rollout, Effect.ObserveGate look, Instant now) {
        Instant limit = look.notBefore().plus(GateStrategy.of(look.purpose()).longestFailure(rollout.plan()));
        return hearing() && look.notBefore().isBefore(leaderSince) && !now.isBefore(limit);
    }

    /**
     * A rollout that this leader found in the journal may come from a backup, and only the agents can tell. A step always waits for the
     * agents it involves. It waits for the others only while the leader settles, so that a dead node does not block a failover.
     */
    private boolean awaitsHistory(RolloutState rollout, Effect.RunStep step, Set<String> unheard) {
        return rollout.startedAt().isBefore(leaderSince)
                && !unheard.isEmpty()
                && (settledTerm < term || unheard.contains(step.key().node()) || unheard.contains(step.executor()));
    }

    /**
     * Polls the gates of a rollout's speculative state. This is safe because observing changes nothing, and the observations are proposed
     * after the pending entries.
     */
    public void watch(RolloutState speculative) {
        if (term != 0) {
            watch(speculative, PendingEffects.gates(speculative));
        }
    }

    private void watch(RolloutState rollout, List<? extends Effect> wanted) {
        gates.entrySet().removeIf(e -> {
            boolean over = e.getKey().rolloutId().equals(rollout.id()) && !wanted.contains(e.getKey());
            if (over) {
                e.getValue().next.cancel(false);
            }
            return over;
        });
        for (Effect e : wanted) {
            if (e instanceof Effect.ObserveGate l && !gates.containsKey(l)) {
                gates.put(l, new Gate(schedule(rollout, l, Duration.between(clock.now(), l.notBefore()))));
            }
        }
    }

    /** Records the steps that a connecting agent has. Thread-safe. */
    public void greeted(String node, Hello hello) {
        jobs.greeted(node, hello, clock.now());
    }

    /** Records that the agent has sent a step's result. */
    public void answered(String node, StepId step) {
        jobs.answered(node, step);
    }

    /** Forgets the steps sent to an agent that has connected or reconnected, because they may have been lost. */
    public void connected(String node) {
        leadershipBarrier.connected(node);
        admission.connected(node);
        sent.removeIf(s -> s.executor().equals(node));
    }

    /** Stops dispatching after the loss of leadership. */
    public void stop() {
        term = 0;
        prober.stop();
        sent.clear();
        running.clear();
        gates.values().forEach(g -> g.next.cancel(false));
        gates.clear();
        recent.forgetAll();
        sharedRounds.clear();
        histories.clear();
        jobs.forgetRollouts();
        holds.clear();
    }

    /** Asks the agents to prefetch the artifact of a plan's first hop. The rollout fetches whatever is still missing. */
    public void announce(Plan plan) {
        prefetch(plan, false);
    }

    /** Also asks them to stage it. Only for an upgrade that an operator has ordered, on a cluster without a rollout. */
    public void stageAhead(Plan plan) {
        prefetch(plan, true);
    }

    private void prefetch(Plan plan, boolean stage) {
        PlannedHop hop = plan.hops().get(0);
        if (hop.usesLocalRelease()) {
            return;
        }
        for (Plan.Member member : plan.members()) {
            if (!member.version().equals(hop.to()) && plan.options().selection().includes(member.node())) {
                Prefetch.Builder prefetch =
                        Prefetch.newBuilder().setTerm(term).setArtifact(StepCodec.artifact(hop.artifact()));
                if (stage) {
                    prefetch.setStage(earlyStage(plan, hop, member));
                }
                links.send(
                        member.node(),
                        CoordinatorMessage.newBuilder().setPrefetch(prefetch).build());
            }
        }
    }

    /** A step of a plan that has no rollout yet, without an artifact. */
    public static RunStep ahead(Plan plan, PlannedHop hop, String node, Phase phase) {
        return RunStep.newBuilder()
                .setId(StepCodec.id(new StepKey("ahead", node, phase, 1)))
                .setRecipe(plan.product())
                .setRecipeDigest(plan.recipeDigest())
                .putAllValues(hopValues(plan, hop, node))
                .build();
    }

    private static RunStep earlyStage(Plan plan, PlannedHop hop, Plan.Member member) {
        return ahead(plan, hop, member.node(), Phase.STAGE).toBuilder()
                .setArtifact(StepCodec.artifact(hop.artifact()))
                .build();
    }

    private void run(RolloutState rollout, Effect.RunStep step) {
        if (!leadershipBarrier.given(step.executor(), resume)) {
            return;
        }
        CoordinatorMessage message = CoordinatorMessage.newBuilder()
                .setRunStep(command(rollout, step))
                .build();
        if (links.send(step.executor(), message)) {
            sent.add(new Sent(step.key(), step.executor()));
            jobs.sent(step);
            RunStep order = message.getRunStep();
            logLater(() -> LOG.info(
                    "dispatched step {} to {}, term {}, token {}",
                    step.key(),
                    step.executor(),
                    order.getTerm(),
                    order.getToken()));
        }
    }

    /** A result is logged at the end of the loop's task that also acts on it. Its consequences belong after it in the log. */
    private void logLater(Runnable line) {
        EventLoops.execute(loop, line);
    }

    /** Sets where the copies of a cluster's backups go. The plan does not store that, so a retry can use a corrected repository. */
    public void copyTo(Function<String, Optional<CopyPolicy>> policies) {
        copies = policies;
    }

    private RunStep command(RolloutState rollout, Effect.RunStep step) {
        Plan plan = rollout.plan();
        boolean system = plan.bySystem(step.key().phase(), step.undo());
        RunStep.Builder b = RunStep.newBuilder()
                .setId(StepCodec.id(step.key()))
                .setToken(ExecutionTokens.awaited(rollout, step.key()).orElseThrow())
                .setTerm(term)
                .setRecipe(system ? Recipes.SYSTEM : plan.product())
                .setRecipeDigest(
                        system
                                ? plan.patch()
                                        .map(Patch::recipeDigest)
                                        .orElseGet(() -> systemDigest.apply(step.executor()))
                                : plan.recipeDigest())
                .putAllValues(values(rollout, step))
                .setTimeoutMs((int) Math.min(Integer.MAX_VALUE, step.within().toMillis()))
                .setBack(step.back())
                .setUndo(step.undo())
                .addAllSql(plan.evidence().statements(rollout.batch()))
                .setActivation(plan.activation(step.key().node())
                        .map(Activation::label)
                        .orElse(""))
                .setLastGood(restoresConfiguration(plan, step))
                .setUndoneRollout(plan.reconfiguration()
                        .flatMap(Reconfiguration::rollbackOf)
                        .orElse(""))
                .setModules(plan.reload().isPresent());
        Optional<Release.ArtifactRef> artifact = plan.reload().isPresent()
                ? plan.reload().flatMap(Reload::artifact)
                : step.back()
                        ? rollout.hop().rollbackPath().artifact()
                        : Optional.of(rollout.hop().artifact());
        artifact.filter(a -> !system && !a.fileName().isEmpty()).ifPresent(a -> b.setArtifact(StepCodec.artifact(a)));
        if (step.back()) {
            b.setBackupHop(hopId(rollout));
        }
        RollbackStepRequests.complete(b, state.get(), rollout, step, recipes.apply(plan), copies.apply(plan.cluster()));
        if (step.key().phase().runsCommand()) {
            b.getCommandBuilder()
                    .setName(plan.options().commands().name(step.key().phase()))
                    .setCluster(plan.cluster())
                    .setRun(state.get().runOf(rollout.id()).map(Run::id).orElse(""));
        }
        HostSteps.neighbours(rollout, step.key()).stream()
                .filter(n -> n.node().equals(step.executor()))
                .forEach(n -> HostSteps.address(b, n));
        return b.build();
    }

    private boolean namesConfiguration(Plan plan) {
        return recipes.apply(plan).flatMap(Recipe::configuration).isPresent();
    }

    /** The rollback of an upgrade keeps the edits if the old release can be asked about them. So does that of a restart, if they may be the product's own. */
    private boolean restoresConfiguration(Plan plan, Effect.RunStep step) {
        return step.back()
                ? plan.reconfiguration().isPresent()
                        || recipes.apply(plan)
                                .flatMap(Recipe::configuration)
                                .filter(c -> c.validate().isEmpty()
                                        || (plan.operation().keepsReleaseAndData() && !c.rewritesAnyLine()))
                                .isPresent()
                : plan.returnsToLastGood();
    }

    private SortedMap<String, String> values(RolloutState rollout, Effect.RunStep step) {
        Plan plan = rollout.plan();
        PlannedHop hop = rollout.hop();
        SortedMap<String, String> v = hopValues(plan, hop, step.key().node());
        step.peer().ifPresent(p -> {
            v.put(Values.PEER_NAME, p);
            v.put(Values.PEER_MEMBER, plan.member(p).member());
        });
        plan.reload()
                .ifPresent(r -> v.put(Values.MODULE_NAMES, r.namesOf(step.key().node())));
        plan.patch().ifPresent(patch -> {
            v.put(Values.PATCH_PACKAGES, patch.wanted(step.key().node()));
            v.put(Values.PATCH_REBOOT, patch.reboot().label());
        });

        v.put(Values.RELEASE_VERSION, (step.back() ? hop.from() : hop.to()).text());
        // After manual upgrades, a node can enter a full stop with a release between those of the hop.
        Version own = rollout.versionBefore(step.key().node());
        Version previous = own.compareTo(hop.from()) > 0 && own.compareTo(hop.to()) < 0 ? own : hop.from();
        v.put(Values.RELEASE_PREVIOUS, (step.back() ? hop.to() : previous).text());
        if (plan.operation() instanceof Operation.Backup) {
            // Between two turns of an upgrade, the nodes run different releases.
            v.put(Values.RELEASE_VERSION, own.text());
            v.put(Values.RELEASE_PREVIOUS, own.text());
        }

        if (step.key().phase() == Phase.MIGRATE && !step.back()) {
            recipes.apply(plan)
                    .map(recipe -> new DataFit(recipe)
                            .migrationSource(
                                    DataRecords.of(state.get(), plan.cluster()),
                                    step.key().node(),
                                    hop.from(),
                                    hop.to()))
                    .ifPresent(source -> v.put(Values.RELEASE_PREVIOUS, source.text()));
            String accepted = FailedMigrations.names(
                    FailedMigrations.accepted(rollout, step.key().node()));
            if (!accepted.isEmpty()) {
                v.put(Values.MIGRATION_ACCEPTED, accepted);
            }
        }
        if ((step.back() || hop.rollbackOf().isPresent())
                && recipes.apply(plan).filter(Compose::supports).isPresent()) {
            v.put(ImageNames.RETURNS, "yes");
        }
        boolean afterFullStop = hop.mode() == Mode.FULL_STOP
                && rollout.facts().down().contains(step.key().node());
        if (step.key().phase() == Phase.BACKUP && afterFullStop) {
            v.put(Values.HOP_BACKUP, Values.STOPPED_BACKUP);
        }
        v.put(Values.ROLLOUT_ID, rollout.id());
        v.put(Values.HOP_ID, hopId(rollout) + (step.back() ? ".back" : ""));
        return v;
    }

    /** The values that the plan alone decides, for a step that goes forward. */
    private static SortedMap<String, String> hopValues(Plan plan, PlannedHop hop, String node) {
        SortedMap<String, String> v = new TreeMap<>();
        v.put(Values.NODE_NAME, node);
        v.put(Values.NODE_MEMBER, plan.member(node).member());
        v.put(Values.CLUSTER_NAME, plan.cluster());
        v.put(Values.RELEASE_VERSION, hop.to().text());
        v.put(Values.RELEASE_PREVIOUS, hop.from().text());
        v.put(Values.HOP_MIGRATIONS, String.join(" ", hop.migrations()));
        v.put(Values.HOP_BACKUP, backup(plan, hop));
        v.put(Values.HOP_MODE, hop.mode().label());
        v.put(
                Values.HOP_RESTORE,
                hop.rollbackOf().filter(RollbackSource::restores).isPresent() ? "yes" : "");
        if (plan.rejoins()) {
            plan.members().stream()
                    .filter(member -> !hop.detached().contains(member.node()))
                    .findFirst()
                    .ifPresent(peer -> v.put(Values.HOP_REJOIN, peer.member()));
        }
        v.put(Values.BACKUP_SHARED, plan.sharedBackupNode(hop).equals(Optional.of(node)) ? "yes" : "");
        if (!plan.options().image().isEmpty()) {
            v.put(ImageNames.NAMED, plan.options().image());
        }
        return v;
    }

    private static String backup(Plan plan, PlannedHop hop) {
        OptionalInt backup = plan.first(hop, Phase.BACKUP);
        if (backup.isEmpty()) {
            return "";
        }
        OptionalInt stop = plan.first(hop, Phase.STOP);
        boolean stopped = hop.mode() == Mode.FULL_STOP && stop.isPresent() && stop.getAsInt() < backup.getAsInt();
        return stopped ? Values.STOPPED_BACKUP : "yes";
    }

    private static String hopId(RolloutState rollout) {
        return rollout.id() + "." + (rollout.plan().hops().indexOf(rollout.hop()) + 1);
    }

    private ScheduledFuture<?> schedule(RolloutState rollout, Effect.ObserveGate look, Duration delay) {
        return loop.schedule(() -> look(rollout, look), Math.max(0, delay.toMillis()), TimeUnit.MILLISECONDS);
    }

    private void look(RolloutState rollout, Effect.ObserveGate look) {
        Gate gate = gates.get(look);
        if (gate == null) {
            return;
        }
        List<String> nodes =
                rollout.plan().members().stream().map(Plan.Member::node).toList();
        boolean connected = nodes.stream().allMatch(links::connected)
                && rollout.plan().neighboursOf(look.node()).stream()
                        .flatMap(n -> n.group().nodes().stream())
                        .allMatch(links::connected);
        if (look.purpose() == GatePurpose.METRICS) {
            metrics.evaluate(
                    rollout,
                    results -> report(
                            rollout,
                            look,
                            new TreeMap<>(),
                            new ExternalCheckResults(Optional.empty(), List.of(), results)));
        } else if ((!connected && (settledTerm < term || premature(rollout, look, clock.now())))
                || !admitsGate(rollout, look.node())) {
            gate.next = schedule(rollout, look, FIRST_PAUSE);
        } else if (!rollout.plan().operation().operatesProduct()) {
            rotaGates.observe(rollout, look.node(), view -> looked(rollout, look, view, List.of()));
        } else if (look.purpose() == GatePurpose.TAKE_OUT) {
            blockers.ask(rollout, answers -> takeOut(rollout, look, nodes, answers));
        } else if (gate.pause.equals(FIRST_PAUSE) && precedesSmokeGate(rollout, look)) {
            Instant asked = clock.now();
            looks.start(nodes, questions(rollout, look).setSmoke(true), Set.of(), view -> {
                recent.seenWithTests(look, asked, view);
                looked(rollout, look, view, List.of());
            });
        } else if (look.purpose() == GatePurpose.VERIFY || look.purpose() == GatePurpose.STOP) {
            sharedRounds.observe(
                    look, done -> looks.start(nodes, questions(rollout, look), Set.of(), done), (asked, view) -> {
                        recent.seen(look, asked, view);
                        looked(rollout, look, view, List.of());
                    });
        } else {
            Instant asked = clock.now();
            recent.forSmokeGate(look, asked)
                    .ifPresentOrElse(
                            view -> looked(rollout, look, view, List.of()),
                            () -> looks.start(nodes, questions(rollout, look), Set.of(), view -> {
                                recent.seen(look, asked, view);
                                looked(rollout, look, view, List.of());
                            }));
        }
    }

    /** After a reload of the configuration, no step and no wait lies between the health gate and the smoke gate, so one observation serves both. */
    private static boolean precedesSmokeGate(RolloutState rollout, Effect.ObserveGate look) {
        Plan plan = rollout.plan();
        List<Plan.PlannedStep> lane = rollout.lane(look.node());
        return look.purpose() == GatePurpose.VERIFY
                && plan.activation(look.node()).equals(Optional.of(Activation.RELOAD))
                && plan.monitoringPolicy().runsSmokeTests()
                && plan.gate().stable().isZero()
                && rollout.rollbacks().isEmpty()
                && rollout.batchNodes().count() == 1
                && lane.get(lane.size() - 1).phase() == Phase.VERIFY;
    }

    /** Evaluates a take-out gate once the blockers have responded. Cached observations are reused if they are still recent. */
    private void takeOut(
            RolloutState rollout, Effect.ObserveGate look, List<String> nodes, List<BlockerResult> answers) {
        boolean connected = nodes.stream().allMatch(links::connected);
        boolean asksProduct = rollout.plan().safeguards().okToStop();
        Optional<SortedMap<String, NodeObservation>> seen = connected && !asksProduct && gates.containsKey(look)
                ? recent.forGate(look, clock.now())
                : Optional.empty();
        if (seen.isPresent()) {
            takeOutInTurn(rollout, look, seen.get(), answers);
        } else {
            // The nodes of a batch that are asked belong to different shards, so one answer does not depend on another.
            Set<String> stopping = Stream.concat(
                            Stream.of(look.node()),
                            rollout.currentBatch().stream()
                                    .flatMap(b -> b.lanes().stream())
                                    .map(Plan.Lane::node))
                    .filter(node -> asksProduct)
                    .collect(Collectors.toSet());
            looks.start(nodes, questions(rollout, look), stopping, view -> takeOutInTurn(rollout, look, view, answers));
        }
    }

    /**
     * Evaluates a take-out gate, and then on the same observations each one that the engine opens as a result. The engine opens them one
     * at a time and counts the nodes that have passed as out of service. No step can be dispatched in between, because this is one task
     * of the event loop.
     */
    private void takeOutInTurn(
            RolloutState rollout,
            Effect.ObserveGate first,
            SortedMap<String, NodeObservation> view,
            List<BlockerResult> answers) {
        Instant expiry = clock.now().plus(ObservationCache.LONGEST);
        Set<Effect.ObserveGate> known = new HashSet<>(gates.keySet());
        looked(rollout, first, view, answers);
        SortedMap<String, NodeObservation> reused = ObservationCache.reused(view);
        while (!clock.now().isAfter(expiry)) {
            Optional<Effect.ObserveGate> next = gates.keySet().stream()
                    .filter(g -> g.purpose() == GatePurpose.TAKE_OUT && !known.contains(g))
                    .filter(g -> g.rolloutId().equals(first.rolloutId()) && (first.smoke() || !g.smoke()))
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            known.add(next.get());
            looked(rollout, next.get(), reused, answers);
        }
    }

    /** The health and smoke gates ask what a take-out gate needs, because the next one may reuse their observations. */
    private Observe.Builder questions(RolloutState rollout, Effect.ObserveGate look) {
        return Observe.newBuilder()
                .setReplicas(look.replicas())
                .setMaster(look.purpose() == GatePurpose.TAKE_OUT
                        || look.purpose() == GatePurpose.VERIFY
                        || look.purpose() == GatePurpose.STOP
                        || look.purpose() == GatePurpose.SMOKE)
                .setSmoke(look.smoke())
                .setConfiguration(rollout.plan().reconfiguration().isPresent() || namesConfiguration(rollout.plan()))
                .setCensus(look.purpose() == GatePurpose.VERIFY && CensusComparison.returnsFirst(rollout, look.node()))
                .setPatches(rollout.plan().patch().isPresent())
                .setInstalls(!rollout.plan().operation().keepsReleaseAndData())
                .setVoters(rollout.plan().safeguards().votersListed());
    }

    private void looked(
            RolloutState rollout,
            Effect.ObserveGate look,
            SortedMap<String, NodeObservation> view,
            List<BlockerResult> answers) {
        observeNeighbours(
                look,
                rollout.plan().neighboursOf(look.node()),
                new TreeMap<>(),
                beside -> report(
                        rollout,
                        look,
                        view,
                        new ExternalCheckResults(prober.latestResult(rollout), answers, Map.of(), beside)));
    }

    /** Observes the clusters of these neighbours one after the other, because each has its own recipe. */
    private void observeNeighbours(
            Effect.ObserveGate look,
            List<Neighbour> left,
            Map<String, NodeObservation> seen,
            Consumer<Map<String, NodeObservation>> done) {
        if (left.isEmpty() || look.purpose().followsTurn()) {
            done.accept(seen);
            return;
        }
        Neighbour n = left.get(0);
        List<String> cluster = state.get()
                .inventory()
                .cluster(n.cluster())
                .map(Inventory.Cluster::nodeNames)
                .orElse(List.of());
        Set<String> stopping = look.purpose() == GatePurpose.TAKE_OUT
                ? left.stream().map(Neighbour::node).collect(Collectors.toSet())
                : Set.of();
        looks.start(
                cluster,
                Observe.newBuilder().setVoters(true).setSmoke(look.purpose() == GatePurpose.VERIFY),
                stopping,
                view -> {
                    seen.putAll(view);
                    observeNeighbours(
                            look,
                            left.stream()
                                    .filter(other -> !other.cluster().equals(n.cluster()))
                                    .toList(),
                            seen,
                            done);
                });
    }

    private void report(
            RolloutState rollout,
            Effect.ObserveGate look,
            SortedMap<String, NodeObservation> view,
            ExternalCheckResults sight) {
        if (!gates.containsKey(look)) {
            return;
        }
        Instant now = clock.now();
        if (admitsGate(rollout, look.node())) {
            propose.accept(
                    look.rolloutId(),
                    new Event.GateObserved(look.node(), look.purpose(), look.attempt(), view, sight, now));
        }
        Gate gate = gates.get(look);
        if (gate != null) {
            GateSettings settings = rollout.plan().gate();
            gate.next.cancel(false);
            gate.next = schedule(rollout, look, gate.pause);
            Duration doubled = gate.pause.multipliedBy(2);
            gate.pause = doubled.compareTo(settings.every()) < 0 ? doubled : settings.every();
        }
    }
}
