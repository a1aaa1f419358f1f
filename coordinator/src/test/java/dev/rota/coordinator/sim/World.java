package dev.rota.coordinator.sim;

import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.engine.TransitionTable;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** One run: everybody who takes part, one event after the other, every rule checked after each. */
final class World extends Site {
    static final String ROLLOUT = "r1";

    static final List<String> COORDINATORS = List.of("c1", "c2", "c3");
    private static final long LONGEST_MS = 4L * 3600 * 1000;
    /** In which most is left out. */
    private static final long LONGEST_NIGHTS_MS = 40L * 24 * 3600 * 1000;

    private static final long QUIET_MS = 60_000;

    private final Scenario scenario;
    private final Plan plan;
    private final Product product;
    private Invariants invariants;
    private final ExecutionAudit audit;
    private final Onlooker onlooker;
    private final Promises promises = new Promises(this);
    private final Operator operator;
    private final BiFunction<CoordinatorState, Entry, CoordinatorStateMachine.Outcome> ledger;
    private final SortedSet<TransitionTable.Edge> taken = new TreeSet<>();
    private Optional<RolloutState> rollout = Optional.empty();
    private String rolloutId = ROLLOUT;
    private Optional<NightShift> night = Optional.empty();
    private Optional<Consensus> consensus = Optional.empty();
    private boolean restored;
    private long rolloutStartedMs;
    private int checkedIndex;
    private int checkedChanges = -1;

    World(Scenario s, long seed, Function<Schedule, Chaos> chaos, Set<Plant> plants, Operator.Habits habits) {
        super(seed, chaos, plants, COORDINATORS, s.history());
        this.scenario = s;
        this.plan = s.plan();
        this.product = new Product(plan, schedule);
        this.invariants = new Invariants(plan, product, schedule, !plants.isEmpty());
        this.audit = new ExecutionAudit(
                plants.contains(Plant.AGENTS_WITHOUT_TOKENS) || plants.contains(Plant.TOKEN_NOT_COMPARED));
        this.onlooker = new Onlooker(this);
        this.operator = new Operator(this, habits);
        this.ledger = plants.isEmpty() ? CoordinatorStateMachine::apply : new Tamper(this);
        createCoordinators();
        // The agents were connected when the plan was made. One that has seen no term would have lost its jobs.
        plan.members()
                .forEach(
                        m -> addAgent(m.node(), new PlannedNode(this, m.node())).admit(1));
    }

    /** From now on the rollout keeps to windows; the plan is made, and an operator applies it. */
    World at(Night when, NightShift.Habits habits, boolean calm) {
        rolloutId = plan.cluster() + "-1";
        night = Optional.of(new NightShift(this, when, habits, calm));
        return this;
    }

    /** From now on the product needs a quorum, and up to so many members die for a while. */
    World withQuorum(int deaths, List<String> strangers) {
        consensus = Optional.of(new Consensus(this, deaths, strangers));
        return this;
    }

    Optional<Consensus> consensus() {
        return consensus;
    }

    /** Something happens as soon as the rollout looks like this, once. */
    World when(Predicate<RolloutState> looks, Consumer<NightShift> what) {
        night.orElseThrow().when(looks, what);
        return this;
    }

    /** Runs until the rollout has ended and all is quiet; the answer is what happened, line by line. */
    List<String> run() {
        return LoopFailures.watch(this::rollOut);
    }

    /** Starts all processes and people; {@link #step} lets time pass. */
    void start() {
        boot();
        clients();
        night.ifPresent(NightShift::begin);
        operator.look();
        nemesis.roam();
        onlooker.roam();
    }

    private List<String> rollOut() {
        start();
        while (!rollout().status().ended()) {
            night.ifPresent(NightShift::idle);
            step();
            onlooker.look();
        }
        onlooker.end(rollout());
        chaos.enough();
        passQuietly();
        promises.end(committed, rollout());
        invariants.end(rollout(), committed.clusterFacts());
        invariants.modulesLeft(committed);
        new Aftercare(this).run();
        passQuietly();
        invariants.nothingLeft(committed.clusterFacts());
        return lines();
    }

    private void passQuietly() {
        long until = schedule.nowMs() + QUIET_MS;
        while (schedule.nowMs() < until || !settled()) {
            step();
        }
        hosts.forEach(h -> alike(h.coordinator()));
    }

    private boolean settled() {
        return hosts.stream().allMatch(h -> h.member().available() && h.member().delivered >= committedIndex);
    }

    /** Whether everybody is there and knows what has happened. */
    boolean quiet() {
        return settled() && agents.values().stream().allMatch(Agent::up);
    }

    void step() {
        long longest = night.isPresent() ? LONGEST_NIGHTS_MS : LONGEST_MS;
        if (schedule.nowMs() - rolloutStartedMs > longest || !schedule.step()) {
            throw new Breach("ends", "still " + rollout.map(RolloutState::status) + " after " + longest + " ms");
        }
        if (rollout.isEmpty() || restored) {
            return;
        }
        if (checkedIndex != committedIndex || checkedChanges != product.changes()) {
            invariants.check(rollout(), committed.clusterFacts());
            checkedIndex = committedIndex;
            checkedChanges = product.changes();
        }
    }

    @Override
    protected ClusterConfig.Settings settings(Executor process) {
        return new ClusterConfig.Settings(scenario.inventory(), scenario.recipes(), onlooker.asked(process));
    }

    @Override
    protected void onCommit(int index) {
        followNextRollout();
        Optional<RolloutState> before = rollout;
        rollout = committed.rollout(rolloutId);
        rollout.ifPresent(after -> {
            audit.committed(before, after, index);
            if (restored) {
                invariants.intend(after);
                trace(() -> "commits " + after.id() + " " + after.status());
            } else if (before.isPresent() && !before.get().equals(after)) {
                changed(before.get(), after, entry(index));
            } else if (before.isEmpty()) {
                invariants.begun(after);
                taken.addAll(TransitionTable.begun(after));
            }
        });
    }

    /** Switches to a rollout that has just started, such as a repair. */
    private void followNextRollout() {
        Optional<RolloutState> next = committed.active(plan.cluster()).filter(r -> !r.id().equals(rolloutId));
        next.ifPresent(r -> {
            rolloutId = r.id();
            rolloutStartedMs = schedule.nowMs();
            rollout = Optional.empty();
            invariants = invariants.of(r.plan());
            trace(() -> r.id() + " starts and takes over " + r.compensations());
        });
    }

    private void changed(RolloutState before, RolloutState after, LogEntry e) {
        Event event = event(JournalState.cause(e.bytes()).orElseThrow(), after);
        trace(() -> "commits " + Traces.describe(event, after));
        invariants.committed(before, withHandedOver(after), event);
        onlooker.committed(before, after, event);
        night.ifPresent(n -> n.committed(before, after, event));
        taken.addAll(TransitionTable.taken(before, event, after));
        atGates(after);
    }

    /** What the entry is to the rollout: one that forbids something is read from the calendar at once. */
    private static Event event(Entry entry, RolloutState after) {
        if (entry instanceof Entry.RolloutChanged c) {
            return c.event();
        }
        Instant at = entry instanceof Entry.FreezeAdded f
                ? f.freeze().at()
                : ((Entry.AllHeld) entry).standstill().at();
        return new Event.Admitted(after.admission(), at);
    }

    /** A rollout that has ended, with what its cluster has of it. */
    private RolloutState withHandedOver(RolloutState r) {
        return r.status().ended()
                ? TamperedRecord.with(r, committed.clusterFacts().leftOver(plan.cluster()))
                : r;
    }

    /** An agent starts a step. */
    void begins(StepKey key) {
        if (!restored) {
            invariants.begins(key);
        }
        audit.begins(key);
    }

    /** A backup of the coordinators: the committed entries and the state they lead to. */
    record Backup(List<LogEntry> log, CoordinatorState state, String rolloutId) {}

    Backup backup() {
        Member newest = hosts.stream()
                .map(Host::member)
                .max(Comparator.comparingInt(m -> m.committed))
                .orElseThrow();
        return new Backup(List.copyOf(newest.log.subList(0, committedIndex)), committed, rolloutId);
    }

    /**
     * Stops all coordinators, restores the backup, raises the term to that of the agents and starts them again. The journal no longer
     * describes the product, so from here on the audit and the product's own checks take the place of the invariants.
     */
    void restore(Backup backup, long downMs) {
        trace(() -> "the journal is restored from entry " + committedIndex + " to "
                + backup.log().size());
        long term = agents.values().stream().mapToLong(Agent::highestTerm).max().orElseThrow();
        for (Host host : hosts) {
            host.crash(downMs);
            host.member().replaceDisk(backup.log(), term);
        }
        restored = true;
        committed = backup.state();
        committedIndex = backup.log().size();
        rolloutId = backup.rolloutId();
        rollout = committed.rollout(rolloutId);
        audit.restored(committedIndex, committed.active(plan.cluster()));
    }

    boolean restored() {
        return restored;
    }

    ExecutionAudit audit() {
        return audit;
    }

    /** Clients write all the time; now and then a node does not answer for a while. */
    private void clients() {
        product.write();
        if (chaos.spend(1)) {
            Plan.Member m = plan.members().get(schedule.random(plan.members().size()));
            long forMs = 1_000L + schedule.random(60_000);
            trace(() -> m.node() + " is unhealthy for " + forMs);
            product.unhealthy(m.node(), forMs);
        }
        schedule.in(500 + schedule.random(3_000), this::clients);
    }

    Plan plan() {
        return plan;
    }

    Product product() {
        return product;
    }

    Onlooker onlooker() {
        return onlooker;
    }

    Invariants invariants() {
        return invariants;
    }

    Promises promises() {
        return promises;
    }

    @Override
    protected BiFunction<CoordinatorState, Entry, CoordinatorStateMachine.Outcome> ledger() {
        return ledger;
    }

    /** The rollout that is in progress, or was last. */
    String rolloutId() {
        return rolloutId;
    }

    /** Whether there is one. */
    boolean applied() {
        return rollout.isPresent();
    }

    /** Whether every step takes nearly as long as it may. */
    @Override
    boolean slow() {
        return night.filter(NightShift::slow).isPresent();
    }

    RolloutState rollout() {
        return rollout.orElseThrow();
    }

    /** The transitions of nodes and of the rollout that were taken. */
    SortedSet<TransitionTable.Edge> taken() {
        return taken;
    }
}
