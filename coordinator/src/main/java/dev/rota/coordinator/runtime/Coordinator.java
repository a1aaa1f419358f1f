package dev.rota.coordinator.runtime;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.port.AgentEvents;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.ArtifactPeers;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.Measurements;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.calendar.CalendarChanges;
import dev.rota.coordinator.runtime.calendar.CalendarImports;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.catalogue.ArtifactReconciler;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.dispatch.WaitMonitor;
import dev.rota.coordinator.runtime.doctor.CalendarDoctor;
import dev.rota.coordinator.runtime.doctor.ConfigurationDoctor;
import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.doctor.ManualRepairs;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.doctor.RolloutExplainer;
import dev.rota.coordinator.runtime.doctor.ServiceDoctor;
import dev.rota.coordinator.runtime.drift.DataMonitor;
import dev.rota.coordinator.runtime.drift.DriftMonitor;
import dev.rota.coordinator.runtime.drift.ModuleMonitor;
import dev.rota.coordinator.runtime.drift.SmokeMonitor;
import dev.rota.coordinator.runtime.inventory.ConfigurationChanges;
import dev.rota.coordinator.runtime.inventory.NodeChanges;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.loop.InventoryDigest;
import dev.rota.coordinator.runtime.loop.LeadershipListeners;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.coordinator.runtime.notification.Announcements;
import dev.rota.coordinator.runtime.notification.Notifier;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.CopiedBackups;
import dev.rota.coordinator.runtime.planning.Finalizations;
import dev.rota.coordinator.runtime.planning.ImageSurveys;
import dev.rota.coordinator.runtime.planning.NeighbourSurveys;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlannerFactory;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.planning.RoomSurveys;
import dev.rota.coordinator.runtime.planning.SelfUpgradePlans;
import dev.rota.coordinator.runtime.quorum.MemberChanges;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import dev.rota.coordinator.runtime.quorum.RotaObserver;
import dev.rota.coordinator.runtime.rehearsal.RehearsalCommands;
import dev.rota.coordinator.runtime.release.PolicyPlans;
import dev.rota.coordinator.runtime.release.ReleaseFetcher;
import dev.rota.coordinator.runtime.release.ReleaseFinder;
import dev.rota.coordinator.runtime.release.ReleaseMonitor;
import dev.rota.coordinator.runtime.release.ReleaseWatches;
import dev.rota.coordinator.runtime.release.SourceChecks;
import dev.rota.coordinator.runtime.release.UnattendedUpgrades;
import dev.rota.coordinator.runtime.script.AdvanceChecks;
import dev.rota.coordinator.runtime.script.CommandSteps;
import dev.rota.coordinator.runtime.script.ScriptControl;
import dev.rota.coordinator.runtime.script.ScriptInspector;
import dev.rota.coordinator.runtime.script.ScriptRunner;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.runtime.script.StepPlanner;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The composition root of the runtime: constructs the components, connects their callbacks, and starts and stops them. It makes no
 * decisions. Only wiring code and tests may depend on it.
 */
public final class Coordinator implements AutoCloseable {
    private final StateWiring core;
    private final ObservationWiring observation;
    private final DispatchWiring steps;
    private final AdmissionWiring planning;
    private final StepLogs logs;
    private final ConfigurationChanges configurationChanges;
    private final LeaderDuties duties;
    private final Trigger memberTicks = new Trigger();

    /** {@code fatal} is called when the journal has stopped permanently. The process must then exit. */
    public Coordinator(
            Journal journal,
            AgentLinks links,
            Inventory inventory,
            CoordinatorAddresses addresses,
            Recipes recipes,
            StepLogs logs,
            Clock clock,
            Consumer<Throwable> fatal,
            ExternalMonitoring outside) {
        this(
                journal,
                links,
                inventory,
                addresses,
                recipes,
                logs,
                clock,
                fatal,
                outside,
                EventLoops.engine(),
                CoordinatorStateMachine::apply);
    }

    /** {@code loop} must run one task at a time. {@code ledger} applies entries to the state. */
    public Coordinator(
            Journal journal,
            AgentLinks links,
            Inventory inventory,
            CoordinatorAddresses addresses,
            Recipes recipes,
            StepLogs logs,
            Clock clock,
            Consumer<Throwable> fatal,
            ExternalMonitoring outside,
            ScheduledExecutorService loop,
            BiFunction<CoordinatorState, Entry, Outcome> ledger) {
        this.logs = logs;
        this.core = new StateWiring(
                journal,
                new ClusterConfig.Settings(inventory, recipes, outside),
                addresses,
                clock,
                fatal,
                loop,
                ledger);
        this.observation = new ObservationWiring(core, links, outside.checks());
        this.steps = new DispatchWiring(core, observation, links, logs);
        this.planning = new AdmissionWiring(core, observation, steps);

        DriftMonitor drift = new DriftMonitor(core.config, observation.agents::node);
        this.duties = new LeaderDuties(
                core.replica,
                core.proposer,
                observation.changes,
                steps.dispatcher,
                planning.admissions,
                steps.silentAgents,
                drift,
                core.members,
                core.watchers,
                core.config,
                observation.roster,
                core.clock,
                core.ticks);
        this.configurationChanges = new ConfigurationChanges(
                core.config,
                () -> core.proposer.tip().orElseGet(core.replica::state),
                observation.roster,
                () -> {
                    core.members.inventory(
                            core.members.own(),
                            InventoryDigest.of(core.config.settings().inventory()));
                    duties.configurationChanged();
                },
                core.loop);
        subscribe();
    }

    /** Connects elections, commits and the timer to the duties of a leader. */
    private void subscribe() {
        core.proposer.subscribe(duties);
        observation.reconcile.subscribe(duties::reconcileAll);
        core.elected.subscribe(() -> post(steps.commands::leadershipChanged));
        core.elected.subscribe(() -> post(planning.advanceChecks::leadershipChanged));
        core.elected.subscribe(() -> EventLoops.execute(core.loop, duties::leadershipChanged));
        core.elected.subscribe(steps.waits::reset);
        memberTicks.subscribe(steps.commands::endAborted);
        core.ticks.subscribe(steps.waits::check);
        core.ticks.subscribe(steps.moduleWatch::poll);
        core.ticks.subscribe(steps.rehearsals::tick);
    }

    /** Replays the journal and starts the timers. */
    public void start() throws JournalException {
        core.journal.start(core.replica);
        core.notifications.replayed();
        post(duties::leadershipChanged);
        if (!core.replica.writable().isDone()) {
            var unused = core.replica.writable().thenRun(() -> post(duties::leadershipChanged));
        }
        Runnable tick = () -> {
            observation.clocks.verdict();
            duties.tick();
            memberTicks.run();
        };
        var unused = core.loop.scheduleWithFixedDelay(
                EventLoops.guarded(core.loop, tick), EventLoops.TICK_MS, EventLoops.TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** Builds the catalogue; {@code spread} copies bytes to a majority before they are recorded. */
    public Catalogue newCatalogue(ArtifactStore store, ArtifactReplication spread) {
        return new Catalogue(core.state, core.proposer, core.post, core.clock, store, spread, core.config::recipes);
    }

    /** Builds the reconciler of the artifact store; {@code forget} removes unreferenced bytes. */
    public ArtifactReconciler newArtifactCare(ArtifactStore store, ArtifactPeers peers, Consumer<String> forget) {
        return new ArtifactReconciler(core.state, core.members, core.clock, store, peers, forget);
    }

    /** Builds plan creation; a product's {@code notes} are read on {@code planner}. */
    public PlanCreation newOperations(ArtifactStore store, Function<String, NoteSource> notes, Executor planner) {
        return new PlanCreation(
                core.state,
                core.config,
                observation.revisions,
                core.proposer,
                observation.observer,
                system -> new PlannerFactory(
                        observation.agentQueries,
                        new CopiedBackups(core.config, steps.copies),
                        system,
                        store::find,
                        new NeighbourSurveys(
                                core.state,
                                core.config,
                                observation.revisions,
                                observation.observer,
                                planning.preconditions,
                                core.clock)),
                new ImageSurveys(observation.agentQueries, store),
                new RoomSurveys(observation.agentQueries),
                planning.preconditions,
                new WindowBindings(core.state, observation.revisions),
                planning.forecasts,
                (plan, seen) -> {
                    planning.surveys.planned(plan, seen);
                    steps.dispatcher.announce(plan);
                },
                core.clock,
                notes,
                planner);
    }

    public SelfUpgradePlans newSelfUpgrades() {
        return new SelfUpgradePlans(
                core.state,
                core.config,
                core.proposer,
                observation.revisions,
                observation.agentQueries,
                observation.rota,
                steps.dispatcher::announce,
                core.clock);
    }

    /** Observes the coordinators and agents for self-upgrades. */
    public RotaObserver rota() {
        return observation.rota;
    }

    public ScriptControl newScripts(PlanCreation operations) {
        return new ScriptControl(
                core.state, core.config, core.proposer, newInspector(operations), planning.admissions, core.clock);
    }

    private ScriptInspector newInspector(PlanCreation operations) {
        return new ScriptInspector(
                core.state,
                core.config,
                observation.revisions,
                new StepPlanner(upgrades(operations), observation.observer),
                observation.questions,
                planning.preconditions,
                planning.admission);
    }

    private UnattendedUpgrades upgrades(PlanCreation operations) {
        return new UnattendedUpgrades(core.state, core.config, operations, planning.admission, planning.latestReleases);
    }

    /** Adds, pauses and removes standing scripts. */
    public StandingScripts standingScripts() {
        return planning.standingScripts;
    }

    /** Inspects the scripts that wait for a window. */
    public AdvanceChecks advanceChecks() {
        return planning.advanceChecks;
    }

    /** Builds the import of calendar files, which are compared on {@code executor}. */
    public CalendarImports newCalendarImports(Executor executor) {
        return new CalendarImports(core.state, core.proposer, executor);
    }

    /** Builds the diagnosis of clusters. */
    public Doctor newDoctor() {
        ConfigurationDoctor configuration = new ConfigurationDoctor(core.config, core.members);
        return new Doctor(
                core.state,
                core.config,
                observation.agents,
                steps.silentAgents,
                steps.moduleWatch,
                planning.repairs,
                observation.revisions,
                configuration,
                core.clock);
    }

    /** Builds the diagnosis that surveys the nodes. */
    public RolloutExplainer newExplainer() {
        return new RolloutExplainer(stateReader(), agents(), recipeAdoption(), revisions(), journal(), clock());
    }

    public ServiceDoctor newServiceDoctor() {
        return new ServiceDoctor(core.state, core.config, observation.agents, observation.observer);
    }

    /** Builds the diagnosis of the calendar and the clocks. */
    public CalendarDoctor newCalendarDoctor() {
        return new CalendarDoctor(core.state, core.members, core.clock, observation.clocks);
    }

    /** Builds the command that accepts drift. */
    public DriftAcceptance newAcceptance() {
        return new DriftAcceptance(
                core.state,
                core.config,
                observation.agents,
                core.proposer,
                observation.observer,
                planning.preconditions,
                core.clock);
    }

    /** Builds the command that records manual repairs. */
    public ManualRepairs newManualRepairs() {
        return new ManualRepairs(core.state, core.proposer);
    }

    /** Runs scripts whenever this member leads, until it is closed. Call once. */
    public void startScripts(PlanCreation operations) {
        ScriptRunner runner = new ScriptRunner(
                core.state,
                core.proposer,
                core.post,
                planning.rollouts,
                new StepPlanner(upgrades(operations), observation.observer),
                observation.questions,
                new CommandSteps(core.state, core.config, planning.preconditions, steps.commands, core.clock),
                new ApprovalPolicy(core.state, core.config),
                core.announcements,
                core.clock,
                observation.clocks);
        ScriptInspector inspector = newInspector(operations);
        core.ticks.subscribe(planning.scheduler::tick);
        core.ticks.subscribe(() -> planning.advanceChecks.tick(inspector));
        core.ticks.subscribe(runner::look);
        var unused = core.watchers.watch(id -> runner.changed());
    }

    /** Repeats the smoke tests whenever this member leads. Call once. */
    public void startRetests() {
        SmokeMonitor monitor = new SmokeMonitor(
                core.state, core.config, observation.agents, observation.looks, core.proposer, core.clock);
        post(() -> observation.looks.onSmokeTests(monitor::tested));
        core.elected.subscribe(() -> post(monitor::reset));
        core.ticks.subscribe(monitor::tick);
    }

    /** The components that use release sources. */
    public record Releases(ReleaseWatches watches, ReleaseFetcher fetcher) {}

    /** Checks sources and runs release policies whenever this member leads. Call once. */
    public Releases startReleases(
            ReleaseSources sources,
            Catalogue catalogue,
            Function<String, NoteSource> notes,
            PlanCreation operations,
            Executor workers) {
        ReleaseFinder finder = new ReleaseFinder(
                core.state, planning.policies, core.config, observation.agentQueries, sources, workers);
        ReleaseWatches watches =
                new ReleaseWatches(core.state, core.config, core.proposer, finder, planning.policies, core.clock);
        ReleaseFetcher fetcher = new ReleaseFetcher(
                core.state,
                core.config,
                finder,
                watches,
                observation.observer,
                planning.policies,
                catalogue,
                notes,
                core.clock);
        onTick(new ReleaseMonitor(
                core.state, core.config, core.members, observation.agents, watches, core.post, core.clock)::tick);
        SourceChecks checks = new SourceChecks(
                core.state, core.config, core.members, observation.agents, watches, core.post, core.clock);
        onTick(checks::tick);
        PolicyPlans policies = new PolicyPlans(
                upgrades(operations),
                checks,
                observation.observer,
                watches,
                planning.policies,
                planning.rollouts,
                core.post,
                core.clock);
        core.post.execute(() -> planning.scheduler.use(policies));
        planning.latestReleases.use(watches, fetcher);
        return new Releases(watches, fetcher);
    }

    /** Runs {@code task} on the loop with every tick, on leaders and followers. */
    public void onTick(Runnable task) {
        memberTicks.subscribe(EventLoops.guarded(core.loop, task));
    }

    /**
     * Runs {@code task} on every member after each committed record and restored snapshot. It runs on the journal's thread, before the
     * proposer of the record is answered, so it must neither wait nor throw.
     */
    public void onCommit(Runnable task) {
        core.replica.observe(task);
    }

    /** Reports commits, step results and probes from now on. */
    public void measure(Measurements to) {
        steps.measured.forEach(component -> component.accept(to));
    }

    public Proposer proposer() {
        return core.proposer;
    }

    /** The committed state. */
    public CoordinatorState state() {
        return core.replica.state();
    }

    public StateReader stateReader() {
        return core.state;
    }

    /** The effective inventory and the settings in force. */
    public ClusterConfig config() {
        return core.config;
    }

    /** Adds, replaces and removes nodes. */
    public NodeChanges nodeChanges() {
        return observation.nodeChanges;
    }

    /** Applies a reloaded configuration. */
    public ConfigurationChanges configurationChanges() {
        return configurationChanges;
    }

    /** Chooses among the revisions of recipes. */
    public ClusterRecipes revisions() {
        return observation.revisions;
    }

    /** The status of agents. */
    public AgentRegistry agents() {
        return observation.agents;
    }

    /** The id of the data directory of the agent that has last connected as this node. */
    public Optional<String> agentInstance(String node) {
        return observation.nodes.instance(node);
    }

    /** Receives the messages of agents. */
    public AgentEvents agentEvents() {
        return steps.agentEvents;
    }

    public Journal journal() {
        return core.journal;
    }

    public CoordinatorMembers members() {
        return core.members;
    }

    /** Adds and removes coordinators. */
    public MemberChanges memberChanges() {
        return core.memberChanges;
    }

    /** The barrier for linearizable reads. */
    public ReadBarrier reads() {
        return core.reads;
    }

    /** Reports the loss of leadership. */
    public LeadershipListeners handover() {
        return core.handover;
    }

    /** Reports changes of rollouts and runs. */
    public Watchers watchers() {
        return core.watchers;
    }

    /** Delivers notifications. */
    public Notifier notifications() {
        return core.notifications;
    }

    /** Journals announcements. */
    public Announcements announcements() {
        return core.announcements;
    }

    public Clock clock() {
        return core.clock;
    }

    /** Detects clock skew. */
    public ClockSkewMonitor clocks() {
        return observation.clocks;
    }

    /** The output of steps. */
    public StepLogs logs() {
        return logs;
    }

    /** Queries agents for backups and modules. */
    public AgentQueries agentQueries() {
        return observation.agentQueries;
    }

    public CopyMonitor copies() {
        return steps.copies;
    }

    /** Detects module drift. */
    public ModuleMonitor moduleWatch() {
        return steps.moduleWatch;
    }

    /** Detects agents that vanish during a step. */
    public SilentAgentMonitor silentAgents() {
        return steps.silentAgents;
    }

    /** Finds the causes of long waits and outages. */
    public WaitMonitor waits() {
        return steps.waits;
    }

    /** Schedules plans into windows. */
    public Forecasts forecasts() {
        return planning.forecasts;
    }

    /** The requirements of plans. */
    public AdmissionCheck admission() {
        return planning.admission;
    }

    /** Starts and controls rollouts. */
    public RolloutCommands rollouts() {
        return planning.rollouts;
    }

    /** Starts, cancels and overrides rehearsals. */
    public RehearsalCommands rehearsals() {
        return new RehearsalCommands(
                core.state,
                core.config,
                core.proposer,
                observation.observer,
                planning.preconditions,
                steps.rehearsals,
                core.clock);
    }

    /** Runs deferred finalize phases. */
    public Finalizations finalizations() {
        return new Finalizations(
                core.state,
                core.config,
                observation.revisions,
                core.proposer,
                observation.observer,
                planning.preconditions,
                planning.rollouts,
                core.clock);
    }

    /** Moves rollouts to a changed recipe. */
    public RecipeAdoption recipeAdoption() {
        return new RecipeAdoption(
                core.state,
                core.config,
                observation.revisions,
                core.proposer,
                planning.preconditions,
                planning.rollouts,
                core.clock);
    }

    /** Changes windows, freezes and the global hold. */
    public CalendarChanges calendar() {
        return planning.calendar;
    }

    /** Undoes the leftovers of rollouts. */
    public Repairs repairs() {
        return planning.repairs;
    }

    /** Corrects the data record. */
    public DataMonitor data() {
        return observation.data;
    }

    /** Completes after that time. */
    public CompletableFuture<Void> delay(Duration time) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runnable complete = () -> done.complete(null);
        var unused = core.loop.schedule(complete, time.toMillis(), TimeUnit.MILLISECONDS);
        return done;
    }

    public ClusterObserver observer() {
        return observation.observer;
    }

    void post(Runnable task) {
        core.post.execute(task);
    }

    @Override
    public void close() {
        core.loop.shutdownNow();
        core.watchers.close();
        core.journal.close();
        core.notifications.close();
    }
}
