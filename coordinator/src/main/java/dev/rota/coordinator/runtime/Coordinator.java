package dev.rota.coordinator.runtime;

import dev.rota.contract.Recipe;
import dev.rota.contract.Recipes;
import dev.rota.coordinator.domain.Admission;
import dev.rota.coordinator.domain.Calendar;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.NodeObservation;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.port.AgentEvents;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Check;
import dev.rota.coordinator.port.CheckAnswer;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.ClusterChecks;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.NamedCommand;
import dev.rota.coordinator.port.OutsideWatch;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.rollout.CoordinatorState;
import dev.rota.coordinator.rollout.Entry;
import dev.rota.coordinator.rollout.Event;
import dev.rota.coordinator.rollout.Ledger;
import dev.rota.coordinator.rollout.Ledger.Outcome;
import dev.rota.coordinator.rollout.RolloutState;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's loop: one thread takes what agents report, what operators ask and what time brings, has the resulting entries
 * committed, and only then lets the {@link Dispatcher} act on them. It does not wait for the commit of what agents and time bring: the
 * next event builds on what the state will be. What an operator asks waits until nothing is under way, and for its own commit.
 */
public final class Coordinator implements AgentEvents, AutoCloseable {
    /** How often deadlines are looked at. */
    static final long TICK_MS = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

    private final ScheduledExecutorService loop;
    private final Journal journal;
    private final Inventory inventory;
    private final Recipes recipes;
    private final ClusterRecipes revisions;
    private final Clock clock;
    private final StepLogs logs;
    private final Replica replica;
    private final RolloutChanges changes;
    private final Members members;
    private final Reads reads;
    private final Handover handover = new Handover();
    private final Looks looks;
    private final OutsideWatch outside;
    private final Checks checks;
    private final Prober prober;
    private final Dispatcher dispatcher;
    private final Inquiries inquiries;
    private final Watchers watchers = new Watchers();
    private final LiveNodes nodes;
    private final Results results;
    private final DriftWatch drift;
    private final Admissions admissions;
    private final ClockWatch clocks;
    /** What else is looked at with every tick while this member leads. */
    private final List<Runnable> chores = new CopyOnWriteArrayList<>();

    private final Notifications notifications = new Notifications(this);
    private final ModuleWatch moduleWatch;
    private final SilentAgents silentAgents;

    /** {@code fatal} is told when the journal has stopped for good: the process must end. */
    public Coordinator(
            Journal journal,
            AgentLinks links,
            Inventory inventory,
            Addresses addresses,
            Recipes recipes,
            StepLogs logs,
            Clock clock,
            Consumer<Throwable> fatal,
            OutsideWatch outside) {
        this(journal, links, inventory, addresses, recipes, logs, clock, fatal, outside, Loops.engine(), Ledger::apply);
    }

    /**
     * A coordinator whose loop is {@code loop}, which must run one task at a time, and whose entries are applied by
     * {@code ledger}.
     */
    public Coordinator(
            Journal journal,
            AgentLinks links,
            Inventory inventory,
            Addresses addresses,
            Recipes recipes,
            StepLogs logs,
            Clock clock,
            Consumer<Throwable> fatal,
            OutsideWatch outside,
            ScheduledExecutorService loop,
            BiFunction<CoordinatorState, Entry, Outcome> ledger) {
        this.loop = loop;
        this.journal = journal;
        this.inventory = inventory;
        this.recipes = recipes;
        this.logs = logs;
        this.clock = clock;
        this.clocks = new ClockWatch(addresses.own(), clock);
        this.nodes = new LiveNodes(inventory, clock, clocks);
        this.replica = new Replica(journal, this::leadership, fatal, ledger, notifications::applied);
        this.changes = new RolloutChanges(replica, this::flush, this::foresaw, this::settle, this::post);
        this.results = new Results(replica, links, logs, watchers, clock, changes::propose, this::post);
        this.members = new Members(journal, replica::state, replica::featureLevel, addresses);
        this.members.inventory(addresses.own(), InventoryDigest.of(inventory));
        this.reads = new Reads(journal, members);
        this.inquiries = new Inquiries(links, loop, replica::term);
        this.revisions = new ClusterRecipes(recipes, this::node);
        this.looks = new Looks(links, loop, this::post, node -> inventory
                .clusterOf(node)
                .map(c -> revisions.observedWith(c, replica.state().active(c.name()).map(RolloutState::plan)))
                .orElse(""));
        this.drift = new DriftWatch(inventory, this::node, recipes);
        this.admissions = new Admissions(this, loop, changes::propose);
        this.silentAgents = new SilentAgents(this);
        eachTick(silentAgents::look);
        this.moduleWatch = new ModuleWatch(inventory, replica::state, this::node, inquiries, clock);
        this.outside = outside;
        this.checks = new Checks(outside.checks(), loop);
        this.prober = new Prober(checks, outside::of, loop, clock, changes::propose, changes::holds);
        Blockers blockers = new Blockers(checks, outside::of, clock);
        this.dispatcher = new Dispatcher(
                links,
                new Assurance(journal::barrier, this::post),
                looks,
                prober,
                blockers,
                loop,
                clock,
                changes::propose,
                this::reconcileAll,
                node -> revisions.system(List.of(node)).digest());
    }

    /** Replays the journal and goes to work. */
    public void start() throws JournalException {
        journal.start(replica);
        notifications.replayed();
        post(this::leadershipChanged);
        var unused =
                loop.scheduleWithFixedDelay(Loops.guarded(loop, this::tick), TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** The coordinators. */
    public Members members() {
        return members;
    }

    /** Says when the committed state may be shown. */
    public Reads reads() {
        return reads;
    }

    /** Tells when this member does not lead any more. */
    public Handover handover() {
        return handover;
    }

    /** The committed state. */
    public CoordinatorState state() {
        return replica.state();
    }

    /** What is known of a node's agent now. */
    public LiveNode node(String name) {
        return nodes.of(name);
    }

    /** Tells watchers about every change of a rollout. */
    public Watchers watchers() {
        return watchers;
    }

    /** Tells people and programs outside what happens. */
    public Notifications notifications() {
        return notifications;
    }

    /** Whether this member may change anything. */
    public boolean leader() {
        return replica.leader();
    }

    /** Name of the current leader; empty while there is none. */
    public String leaderName() {
        return replica.leaderName();
    }

    /** Index of the last committed entry. */
    public long committedIndex() {
        return replica.committedIndex();
    }

    /** The clusters of the configuration. */
    public Inventory inventory() {
        return inventory;
    }

    /** The recipe of a cluster; the configuration guarantees that there is one. */
    public Recipe recipe(Inventory.Cluster cluster) {
        return revisions.product(cluster);
    }

    /** Chooses among the revisions of recipes. */
    public ClusterRecipes revisions() {
        return revisions;
    }

    /** All recipes. */
    public Recipes recipes() {
        return recipes;
    }

    Clock clock() {
        return clock;
    }

    /** How the own clock and the others compare. */
    public ClockWatch clocks() {
        return clocks;
    }

    /** Kept output of steps. */
    public StepLogs logs() {
        return logs;
    }

    Looks looks() {
        return looks;
    }

    /** Waits until the state holds all that is under way; on the loop's thread. */
    void awaitQuiet() throws JournalException {
        replica.awaitQuiet();
    }

    /** What is configured for watching a cluster from outside. */
    ClusterChecks outside(String cluster) {
        return outside.of(cluster);
    }

    /** What scripts may have run, by name. */
    Map<String, NamedCommand> commands() {
        return outside.commands();
    }

    /** Asks something outside the nodes; answers on the loop's thread. */
    void ask(Check check, Duration timeout, Consumer<CheckAnswer> answer) {
        checks.ask(check, timeout, answer);
    }

    /** Has something done with every tick while this member leads. */
    void eachTick(Runnable chore) {
        chores.add(chore);
    }

    /** Probes a service once; answers on the loop's thread, empty when it is not probed. */
    void probe(String cluster, Consumer<Optional<CheckAnswer>> answer) {
        Optional<ClusterChecks.Probe> probe = outside(cluster).probe();
        if (probe.isPresent()) {
            checks.ask(probe.get().check(), probe.get().timeout(), a -> answer.accept(Optional.of(a)));
        } else {
            answer.accept(Optional.empty());
        }
    }

    /** Has what the probe of a rollout saw committed before something else is; whether there was anything, which is under way then. */
    boolean flush(String rolloutId) {
        return prober.flush(rolloutId);
    }

    /** Has an entry committed and waits for it; on the loop's thread. */
    Outcome commit(Entry entry) throws JournalException {
        Calendar before = state().calendar();
        Outcome outcome = replica.propose(entry);
        if (entry instanceof Entry.RolloutStarted e) {
            settle(e.rolloutId());
        } else if (entry instanceof Entry.RolloutChanged e) {
            settle(e.rolloutId());
        } else if (outcome instanceof Outcome.Accepted a
                && (entry instanceof Entry.RunStarted || entry instanceof Entry.RunChanged)) {
            watchers.changed(a.subject());
        }
        admissions.read();
        if (!state().calendar().equals(before)) {
            // What is left of them may not fit any more, or fit again.
            active(s -> watchers.changed(s.id()));
        }
        return outcome;
    }

    /** Has the loop do something; nothing after the coordinator was closed. */
    void post(Runnable task) {
        Loops.execute(loop, task);
    }

    @Override
    public long term() {
        return replica.term();
    }

    @Override
    public Optional<String> admit(String node, Hello hello) {
        return nodes.admit(node, hello, replica.term());
    }

    @Override
    public void connected(String node, Hello hello) {
        nodes.connected(node, hello);
        LOG.info("agent of {} connected", node);
        post(() -> {
            dispatcher.connected(node);
            reconcileAll();
        });
    }

    @Override
    public void disconnected(String node) {
        nodes.disconnected(node);
        LOG.info("agent of {} disconnected", node);
        inquiries.gone(node);
        post(() -> looks.gone(node));
    }

    @Override
    public void heartbeat(String node, Heartbeat h) {
        nodes.heartbeat(node, h);
    }

    @Override
    public void observation(String node, Observation o) {
        NodeObservation seen = nodes.observed(node, o);
        if (o.getRequestId() != 0) {
            looks.answered(o.getRequestId(), seen);
        }
    }

    @Override
    public void progress(String node, StepProgress p) {
        nodes.seen(node);
        results.progress(node, p);
    }

    @Override
    public void backups(String node, BackupList list) {
        nodes.seen(node);
        inquiries.answered(node, list);
    }

    @Override
    public void modules(String node, ModuleList list) {
        nodes.seen(node);
        inquiries.answered(node, list);
    }

    /** In what modules are not as they should be. */
    public ModuleWatch moduleWatch() {
        return moduleWatch;
    }

    /** Agents that do not answer while something waits for them. */
    public SilentAgents silentAgents() {
        return silentAgents;
    }

    /** What only the agents know. */
    public Inquiries inquiries() {
        return inquiries;
    }

    @Override
    public void result(String node, StepResult r) {
        nodes.seen(node);
        post(() -> results.report(node, r));
    }

    /** What the calendar would let a rollout of the plan do now; on the loop's thread. */
    Admission admission(Plan plan) {
        return admissions.of(plan);
    }

    /** Lets the agents know what a plan will need. */
    void announce(Plan plan) {
        dispatcher.announce(plan);
    }

    private void foresaw(RolloutState s) {
        dispatcher.watch(s);
    }

    private void settle(String rolloutId) {
        replica.state().rollout(rolloutId).ifPresent(s -> {
            reconcile(s);
            watchers.changed(rolloutId);
        });
    }

    private void reconcile(RolloutState committed) {
        dispatcher.reconcile(committed, changes.foreseen(committed.id()).orElse(committed));
    }

    private void leadership(boolean leads) {
        handover.changed(leads);
        notifications.leads(leads);
        post(this::leadershipChanged);
    }

    private void leadershipChanged() {
        long leads = replica.leadsTerm();
        if (leads == 0) {
            dispatcher.stop();
            admissions.sleep();
            silentAgents.sleep();
            return;
        }
        dispatcher.lead(leads);
        replica.raiseFeatureLevel(members);
        try {
            awaitQuiet();
            if (!replica.state().inventory().equals(inventory)) {
                commit(new Entry.InventoryDeclared(inventory));
            }
            Optional<Entry> undeclared = members.undeclared();
            if (undeclared.isPresent()) {
                commit(undeclared.get());
            }
            admissions.read();
            reconcileAll();
        } catch (JournalException e) {
            LOG.error("cannot take over: {}", e.getMessage());
        }
    }

    private void tick() {
        clocks.verdict();
        if (replica.leader()) {
            Instant now = clock.now();
            admissions.read();
            active(s -> changes.propose(s.id(), new Event.TimePassed(now)));
            reconcileAll();
            drift.look(replica.state(), now).ifPresent(this::record);
            chores.forEach(Runnable::run);
            moduleWatch.look();
            replica.raiseFeatureLevel(members);
        }
    }

    private void record(Entry entry) {
        try {
            commit(entry);
        } catch (JournalException e) {
            LOG.error("what the nodes run is not recorded: {}", e.getMessage());
        }
    }

    private void reconcileAll() {
        if (replica.leader()) {
            active(this::reconcile);
        }
    }

    private void active(Consumer<RolloutState> action) {
        replica.state().rollouts().values().stream()
                .filter(s -> !s.status().ended())
                .toList()
                .forEach(action);
    }

    @Override
    public void close() {
        loop.shutdownNow();
        watchers.close();
        journal.close();
        notifications.close();
    }
}
