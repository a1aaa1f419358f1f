package dev.rota.coordinator.runtime;

import dev.rota.contract.Recipes;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.EvidenceLedger;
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
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.access.NodeRevocations;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.calendar.CalendarChanges;
import dev.rota.coordinator.runtime.calendar.CalendarImports;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.catalogue.ArtifactReconciler;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.dispatch.ClockSteps;
import dev.rota.coordinator.runtime.dispatch.Dispatcher;
import dev.rota.coordinator.runtime.dispatch.LeadershipBarrier;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.dispatch.StepResultReceiver;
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
import dev.rota.coordinator.runtime.inventory.AgentRoster;
import dev.rota.coordinator.runtime.inventory.ConfigurationChanges;
import dev.rota.coordinator.runtime.inventory.NodeChanges;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.loop.InventoryDigest;
import dev.rota.coordinator.runtime.loop.LeadershipListeners;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.loop.RolloutProposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.coordinator.runtime.monitoring.BlockerPoller;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.runtime.monitoring.MetricQueries;
import dev.rota.coordinator.runtime.monitoring.Prober;
import dev.rota.coordinator.runtime.notification.Announcements;
import dev.rota.coordinator.runtime.notification.Notifier;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.CopiedBackups;
import dev.rota.coordinator.runtime.planning.Finalizations;
import dev.rota.coordinator.runtime.planning.ImageSurveys;
import dev.rota.coordinator.runtime.planning.NeighbourSurveys;
import dev.rota.coordinator.runtime.planning.NodeRechecks;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.runtime.planning.PlanRequirements;
import dev.rota.coordinator.runtime.planning.PlanSurveys;
import dev.rota.coordinator.runtime.planning.PlannerFactory;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.planning.SelfUpgradePlans;
import dev.rota.coordinator.runtime.quorum.MemberChanges;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import dev.rota.coordinator.runtime.quorum.RotaObserver;
import dev.rota.coordinator.runtime.rehearsal.RehearsalCommands;
import dev.rota.coordinator.runtime.rehearsal.RehearsalDispatcher;
import dev.rota.coordinator.runtime.release.PolicyRunner;
import dev.rota.coordinator.runtime.release.ReleaseFetcher;
import dev.rota.coordinator.runtime.release.ReleaseFinder;
import dev.rota.coordinator.runtime.release.ReleaseMonitor;
import dev.rota.coordinator.runtime.release.ReleaseWatches;
import dev.rota.coordinator.runtime.script.AdvanceChecks;
import dev.rota.coordinator.runtime.script.CommandExecutor;
import dev.rota.coordinator.runtime.script.CommandSteps;
import dev.rota.coordinator.runtime.script.LatestReleases;
import dev.rota.coordinator.runtime.script.ScriptChecks;
import dev.rota.coordinator.runtime.script.ScriptControl;
import dev.rota.coordinator.runtime.script.ScriptInspector;
import dev.rota.coordinator.runtime.script.ScriptRunner;
import dev.rota.coordinator.runtime.script.ScriptedSteps;
import dev.rota.coordinator.runtime.script.StandingScheduler;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.runtime.script.StepPlanner;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The composition root of the runtime: constructs the components, connects their callbacks, and starts and stops them. It makes no
 * decisions. Only wiring code and tests may depend on it.
 */
public final class Coordinator implements AutoCloseable {
    private final StateReader state;
    private final ClusterConfig config;
    private final NodeChanges nodeChanges;
    private final ConfigurationChanges configurationChanges;
    private final ClusterRecipes revisions;
    private final AgentRegistry agents;
    private final AgentEvents agentEvents;
    private final Journal journal;
    private final CoordinatorMembers members;
    private final MemberChanges memberChanges;
    private final ReadBarrier reads;
    private final LeadershipListeners handover;
    private final Watchers watchers;
    private final Notifier notifications;
    private final Announcements announcements;
    private final Clock clock;
    private final ClockSkewMonitor clocks;
    private final StepLogs logs;
    private final AgentQueries agentQueries;
    private final CopyMonitor copies;
    private final ModuleMonitor moduleWatch;
    private final SilentAgentMonitor silentAgents;
    private final WaitMonitor waits;
    private final Forecasts forecasts;
    private final PlanPreconditions preconditions;
    private final AdmissionCheck admission;
    private final PlanSurveys surveys;
    private final PolicyConditions policies;
    private final RolloutCommands rollouts;
    private final CalendarChanges calendar;
    private final Repairs repairs;
    private final DataMonitor data;
    private final ScheduledExecutorService loop;
    private final Executor post;
    private final Replica replica;
    private final Proposer proposer;
    private final ClusterObserver observer;
    private final Dispatcher dispatcher;
    private final RotaObserver rota;
    private final RehearsalDispatcher rehearsals;
    private final AdmissionScheduler admissions;
    private final ScriptChecks questions;
    private final CommandExecutor commands;
    private final LatestReleases latestReleases;
    private final StandingScripts standingScripts;
    private final AdvanceChecks advanceChecks;
    private final LeaderDuties duties;
    private final List<Consumer<Measurements>> measured;
    private final Trigger ticks = new Trigger();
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
        this.loop = loop;
        this.post = task -> EventLoops.execute(loop, task);
        this.journal = journal;
        this.logs = logs;
        this.clock = clock;
        this.watchers = new Watchers();
        this.handover = new LeadershipListeners();
        this.notifications = new Notifier(clock);

        Trigger elected = new Trigger();
        Consumer<Boolean> leadership = handover::changed;
        this.replica = new Replica(
                journal,
                leadership.andThen(notifications::leads).andThen(leads -> elected.run()),
                fatal,
                (s, entry) -> decide(ledger, s, entry),
                notifications::applied);
        this.members = new CoordinatorMembers(journal, replica::state, replica::featureLevel, addresses);
        members.inventory(addresses.own(), InventoryDigest.of(inventory));
        this.reads = new ReadBarrier(journal, members);
        this.proposer = new Proposer(replica, journal::barrier, loop, members::notLeader);
        this.state = new StateReader(proposer::visibleState);
        ClusterConfig config = new ClusterConfig(
                new ClusterConfig.Settings(inventory, recipes, outside),
                () -> proposer.visibleState().registry().inventory(),
                replica::featureLevel);
        this.config = config;
        this.memberChanges = new MemberChanges(state, proposer, members, journal);
        this.announcements = new Announcements(proposer, clock);

        LoopChecks checks = new LoopChecks(outside.checks(), loop);
        RolloutProposer probeResults = new RolloutProposer(proposer, id -> false);
        Prober prober = new Prober(checks, config::checks, loop, clock, probeResults::propose, probeResults::holds);
        BlockerPoller blockers = new BlockerPoller(checks, config::checks, clock);
        RolloutProposer changes = new RolloutProposer(proposer, prober::flush);
        ClockSteps clockSteps = new ClockSteps(clock, replica, probeResults::propose);
        proposer.beforeDecisions(clockSteps::check);
        ticks.subscribe(clockSteps::check);
        this.questions = new ScriptChecks(config, checks);

        this.clocks = new ClockSkewMonitor(addresses.own(), clock);
        LiveNodes nodes = new LiveNodes(config::inventory, clock, clocks);
        this.agents = nodes::of;
        AgentRoster roster = new AgentRoster(config, links, nodes::forget, post);
        replica.observe(roster::committed);
        this.nodeChanges = new NodeChanges(state, config, proposer, nodes::instance, clock);
        ClusterRecipes revisions = new ClusterRecipes(
                config::recipes, agents::node, cluster -> config.checks(cluster).quorum());
        this.revisions = revisions;
        this.agentQueries = new AgentQueries(links, loop, replica::term);
        Supplier<CoordinatorState> committed = replica::state;
        ObservationRounds looks = new ObservationRounds(
                links,
                loop,
                post,
                node -> config.inventory()
                        .clusterOf(node)
                        .filter(c -> config.missingRecipe(c).isEmpty())
                        .map(c -> revisions.observedWith(
                                c, committed.get().active(c.name()).map(RolloutState::plan)))
                        .orElse(""),
                config::inventory,
                node -> ConfigurationHistory.verifiedRollout(committed.get(), node));
        this.data = new DataMonitor(state, config, revisions, agents, proposer, clock);
        ClusterObserver observer = new ClusterObserver(config, looks, checks, post, data);
        this.observer = observer;
        ticks.subscribe(() -> data.check(observer));
        this.rota = new RotaObserver(members, memberChanges, journal::term, agents, post, clock);
        Trigger reconcile = new Trigger();
        NodeRechecks rechecks =
                new NodeRechecks(replica, config, agents, looks, changes, clock, () -> post.execute(reconcile));
        ticks.subscribe(rechecks::tick);
        this.dispatcher = new Dispatcher(
                replica::state,
                nodes,
                links,
                new LeadershipBarrier(journal::barrier, post::execute),
                looks,
                prober,
                blockers,
                new MetricQueries(checks, config::checks),
                loop,
                clock,
                changes::propose,
                reconcile,
                node -> revisions.system(List.of(node)).digest(),
                plan -> config.recipes()
                        .find(plan.product(), plan.recipeDigest())
                        .or(() -> config.recipes().find(plan.product())),
                rota::observeGate,
                new ScriptedSteps(rechecks, proposer, changes, clock));
        dispatcher.copyTo(config::copies);
        this.copies = new CopyMonitor(state, config, agents, agentQueries, clock);
        this.commands = new CommandExecutor(config, agents, links, checks, logs, replica, watchers, clock);
        StepResultReceiver results =
                new StepResultReceiver(nodes, replica, links, logs, watchers, clock, changes::propose, post::execute);
        this.measured = List.of(replica::measure, prober::measure, results::measure);
        this.rehearsals = new RehearsalDispatcher(replica, proposer, links, clock);
        this.agentEvents = new AgentInbox(
                replica,
                nodes,
                roster,
                looks,
                agentQueries,
                results,
                dispatcher,
                commands,
                rehearsals,
                new NodeRevocations(new AccessRecords(state, proposer, members)),
                reconcile,
                post);
        this.silentAgents = new SilentAgentMonitor(state, agents, proposer, clock);
        this.waits = new WaitMonitor(state, agents, looks, proposer, watchers, clock);
        this.moduleWatch = new ModuleMonitor(config::inventory, replica::state, agents::node, agentQueries, clock);

        this.calendar = new CalendarChanges(state, proposer, clock);
        this.forecasts = new Forecasts(state, clock);
        this.preconditions = new PlanPreconditions(state, config, revisions, agents);
        this.policies = new PolicyConditions(state, config, agents, clock);
        this.latestReleases = new LatestReleases(state, config, policies, clock);
        this.standingScripts = new StandingScripts(state, config, proposer, clock);
        this.advanceChecks = new AdvanceChecks(
                state, config, agents, proposer, standingScripts, dispatcher::stageAhead, post, clock);
        Trigger surveyed = new Trigger();
        this.surveys =
                new PlanSurveys(agents, observer, agentQueries, replica::term, clock, () -> post.execute(surveyed));
        this.admission = new AdmissionCheck(
                state,
                config,
                new PlanRequirements(state, config, agents, preconditions, forecasts, policies),
                surveys,
                rechecks,
                this::calendarFor);
        this.admissions = new AdmissionScheduler(state, proposer, clock, clocks, loop, changes::propose, admission);
        proposer.guard(admission);
        surveyed.subscribe(admissions::read);
        this.rollouts = new RolloutCommands(
                state,
                config,
                agents,
                proposer,
                observer,
                surveys,
                admission,
                prober,
                preconditions,
                admissions,
                clock);
        this.repairs = new Repairs(state, config, revisions, proposer, observer, preconditions, rollouts, clock);

        DriftMonitor drift = new DriftMonitor(config, agents::node);
        LeaderDuties duties = new LeaderDuties(
                replica,
                proposer,
                changes,
                dispatcher,
                admissions,
                silentAgents,
                drift,
                members,
                watchers,
                config,
                roster,
                clock,
                ticks);
        this.duties = duties;
        this.configurationChanges = new ConfigurationChanges(
                config,
                () -> proposer.tip().orElseGet(replica::state),
                roster,
                () -> {
                    members.inventory(
                            addresses.own(),
                            InventoryDigest.of(config.settings().inventory()));
                    duties.configurationChanged();
                },
                loop);
        proposer.subscribe(duties);
        reconcile.subscribe(duties::reconcileAll);
        elected.subscribe(() -> post(commands::leadershipChanged));
        elected.subscribe(() -> post(advanceChecks::leadershipChanged));
        elected.subscribe(() -> EventLoops.execute(loop, duties::leadershipChanged));
        elected.subscribe(waits::reset);
        ticks.subscribe(waits::check);
        ticks.subscribe(moduleWatch::poll);
        ticks.subscribe(rehearsals::tick);
    }

    private CalendarAdmission calendarFor(Plan plan) {
        return admissions.of(plan);
    }

    /** Replays the journal and starts the timers. */
    public void start() throws JournalException {
        journal.start(replica);
        notifications.replayed();
        post(duties::leadershipChanged);
        if (!replica.writable().isDone()) {
            var unused = replica.writable().thenRun(() -> post(duties::leadershipChanged));
        }
        Runnable tick = () -> {
            clocks.verdict();
            duties.tick();
            memberTicks.run();
        };
        var unused = loop.scheduleWithFixedDelay(
                EventLoops.guarded(loop, tick), EventLoops.TICK_MS, EventLoops.TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** Builds the catalogue; {@code spread} copies bytes to a majority before they are recorded. */
    public Catalogue newCatalogue(ArtifactStore store, ArtifactReplication spread) {
        return new Catalogue(state, proposer, post, clock, store, spread, config::recipes);
    }

    /** Builds the reconciler of the artifact store; {@code forget} removes unreferenced bytes. */
    public ArtifactReconciler newArtifactCare(ArtifactStore store, ArtifactPeers peers, Consumer<String> forget) {
        return new ArtifactReconciler(state, members, clock, store, peers, forget);
    }

    /** Builds plan creation; a product's {@code notes} are read on {@code planning}. */
    public PlanCreation newOperations(ArtifactStore store, Function<String, NoteSource> notes, Executor planning) {
        return new PlanCreation(
                state,
                config,
                revisions,
                proposer,
                observer,
                system -> new PlannerFactory(
                        agentQueries,
                        new CopiedBackups(config, copies),
                        system,
                        store::find,
                        new NeighbourSurveys(state, config, revisions, observer, preconditions, clock)),
                new ImageSurveys(agentQueries, store),
                preconditions,
                new WindowBindings(state, revisions),
                forecasts,
                (plan, seen) -> {
                    surveys.planned(plan, seen);
                    dispatcher.announce(plan);
                },
                clock,
                notes,
                planning);
    }

    public SelfUpgradePlans newSelfUpgrades() {
        return new SelfUpgradePlans(
                state, config, proposer, members, revisions, agentQueries, rota, dispatcher::announce, clock);
    }

    /** Observes the coordinators and agents for self-upgrades. */
    public RotaObserver rota() {
        return rota;
    }

    public ScriptControl newScripts(PlanCreation operations) {
        return new ScriptControl(state, config, proposer, newInspector(operations), admissions, clock);
    }

    private ScriptInspector newInspector(PlanCreation operations) {
        return new ScriptInspector(
                state,
                config,
                revisions,
                new StepPlanner(config, operations, observer, latestReleases),
                questions,
                preconditions,
                admission);
    }

    /** Adds, pauses and removes standing scripts. */
    public StandingScripts standingScripts() {
        return standingScripts;
    }

    /** Inspects the scripts that wait for a window. */
    public AdvanceChecks advanceChecks() {
        return advanceChecks;
    }

    /** Builds the import of calendar files, which are compared on {@code executor}. */
    public CalendarImports newCalendarImports(Executor executor) {
        return new CalendarImports(state, proposer, executor);
    }

    /** Builds the diagnosis of clusters. */
    public Doctor newDoctor() {
        ConfigurationDoctor configuration = new ConfigurationDoctor(config, members);
        return new Doctor(state, config, agents, silentAgents, moduleWatch, repairs, configuration, clock);
    }

    /** Builds the diagnosis that surveys the nodes. */
    public RolloutExplainer newExplainer() {
        return new RolloutExplainer(stateReader(), agents(), recipeAdoption(), revisions(), journal(), clock());
    }

    public ServiceDoctor newServiceDoctor() {
        return new ServiceDoctor(state, config, agents, observer);
    }

    /** Builds the diagnosis of the calendar and the clocks. */
    public CalendarDoctor newCalendarDoctor() {
        return new CalendarDoctor(state, members, forecasts, clock, clocks);
    }

    /** Builds the command that accepts drift. */
    public DriftAcceptance newAcceptance() {
        return new DriftAcceptance(state, config, agents, proposer, observer, preconditions, clock);
    }

    /** Builds the command that records manual repairs. */
    public ManualRepairs newManualRepairs() {
        return new ManualRepairs(state, proposer);
    }

    /** Runs scripts whenever this member leads, until it is closed. Call once. */
    public void startScripts(PlanCreation operations) {
        ScriptRunner runner = new ScriptRunner(
                state,
                proposer,
                post,
                rollouts,
                new StepPlanner(config, operations, observer, latestReleases),
                questions,
                new CommandSteps(state, config, preconditions, commands, clock),
                new ApprovalPolicy(state, config),
                announcements,
                clock,
                clocks);
        ScriptInspector inspector = newInspector(operations);
        ticks.subscribe(new StandingScheduler(state, proposer, standingScripts, clocks, clock)::tick);
        ticks.subscribe(() -> advanceChecks.tick(inspector));
        ticks.subscribe(runner::look);
        var unused = watchers.watch(id -> runner.changed());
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
        ReleaseFinder finder = new ReleaseFinder(state, policies, config, agentQueries, sources, workers);
        ReleaseWatches watches = new ReleaseWatches(state, config, members, proposer, finder, policies, clock);
        ReleaseFetcher fetcher =
                new ReleaseFetcher(state, config, finder, watches, observer, policies, catalogue, notes, clock);
        onTick(new ReleaseMonitor(state, config, members, agents, watches, post, clock)::tick);
        onTick(new PolicyRunner(
                state,
                config,
                members,
                agents,
                observer,
                watches,
                fetcher,
                policies,
                operations,
                admission,
                rollouts,
                post,
                clock)::tick);
        latestReleases.use(watches, fetcher);
        return new Releases(watches, fetcher);
    }

    /** Runs {@code task} on the loop with every tick, on leaders and followers. */
    public void onTick(Runnable task) {
        memberTicks.subscribe(EventLoops.guarded(loop, task));
    }

    /**
     * Runs {@code task} on every member after each committed record and restored snapshot. It runs on the journal's thread, before the
     * proposer of the record is answered, so it must neither wait nor throw.
     */
    public void onCommit(Runnable task) {
        replica.observe(task);
    }

    /** Reports commits, step results and probes from now on. */
    public void measure(Measurements to) {
        measured.forEach(component -> component.accept(to));
    }

    public Proposer proposer() {
        return proposer;
    }

    /** The committed state. */
    public CoordinatorState state() {
        return replica.state();
    }

    public StateReader stateReader() {
        return state;
    }

    /** The effective inventory and the settings in force. */
    public ClusterConfig config() {
        return config;
    }

    /** Adds, replaces and removes nodes. */
    public NodeChanges nodeChanges() {
        return nodeChanges;
    }

    /** Applies a reloaded configuration. */
    public ConfigurationChanges configurationChanges() {
        return configurationChanges;
    }

    /** Chooses among the revisions of recipes. */
    public ClusterRecipes revisions() {
        return revisions;
    }

    /** The status of agents. */
    public AgentRegistry agents() {
        return agents;
    }

    /** Receives the messages of agents. */
    public AgentEvents agentEvents() {
        return agentEvents;
    }

    public Journal journal() {
        return journal;
    }

    public CoordinatorMembers members() {
        return members;
    }

    /** Adds and removes coordinators. */
    public MemberChanges memberChanges() {
        return memberChanges;
    }

    /** The barrier for linearizable reads. */
    public ReadBarrier reads() {
        return reads;
    }

    /** Reports the loss of leadership. */
    public LeadershipListeners handover() {
        return handover;
    }

    /** Reports changes of rollouts and runs. */
    public Watchers watchers() {
        return watchers;
    }

    /** Delivers notifications. */
    public Notifier notifications() {
        return notifications;
    }

    /** Journals announcements. */
    public Announcements announcements() {
        return announcements;
    }

    public Clock clock() {
        return clock;
    }

    /** Detects clock skew. */
    public ClockSkewMonitor clocks() {
        return clocks;
    }

    /** The output of steps. */
    public StepLogs logs() {
        return logs;
    }

    /** Queries agents for backups and modules. */
    public AgentQueries agentQueries() {
        return agentQueries;
    }

    public CopyMonitor copies() {
        return copies;
    }

    /** Detects module drift. */
    public ModuleMonitor moduleWatch() {
        return moduleWatch;
    }

    /** Detects agents that vanish during a step. */
    public SilentAgentMonitor silentAgents() {
        return silentAgents;
    }

    /** Finds the causes of long waits and outages. */
    public WaitMonitor waits() {
        return waits;
    }

    /** Schedules plans into windows. */
    public Forecasts forecasts() {
        return forecasts;
    }

    /** The requirements of plans. */
    public AdmissionCheck admission() {
        return admission;
    }

    /** Starts and controls rollouts. */
    public RolloutCommands rollouts() {
        return rollouts;
    }

    /** Starts, cancels and overrides rehearsals. */
    public RehearsalCommands rehearsals() {
        return new RehearsalCommands(state, config, members, proposer, observer, preconditions, rehearsals, clock);
    }

    /** Runs deferred finalize phases. */
    public Finalizations finalizations() {
        return new Finalizations(state, config, revisions, proposer, observer, preconditions, rollouts, clock);
    }

    /** Moves rollouts to a changed recipe. */
    public RecipeAdoption recipeAdoption() {
        return new RecipeAdoption(state, config, revisions, proposer, preconditions, rollouts, clock);
    }

    /** Changes windows, freezes and the global hold. */
    public CalendarChanges calendar() {
        return calendar;
    }

    /** Undoes the leftovers of rollouts. */
    public Repairs repairs() {
        return repairs;
    }

    /** Corrects the data record. */
    public DataMonitor data() {
        return data;
    }

    /** Completes after that time. */
    public CompletableFuture<Void> delay(Duration time) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runnable complete = () -> done.complete(null);
        var unused = loop.schedule(complete, time.toMillis(), TimeUnit.MILLISECONDS);
        return done;
    }

    public ClusterObserver observer() {
        return observer;
    }

    void post(Runnable task) {
        post.execute(task);
    }

    @Override
    public void close() {
        loop.shutdownNow();
        watchers.close();
        journal.close();
        notifications.close();
    }

    private Outcome decide(BiFunction<CoordinatorState, Entry, Outcome> ledger, CoordinatorState s, Entry entry) {
        return new EvidenceLedger(
                        ledger,
                        (all, r) ->
                                new MissedHazards(config.recipes().find(r.plan().product()), all).ban(r))
                .apply(s, entry);
    }
}
