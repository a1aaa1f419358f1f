package dev.rota.coordinator.sim;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The machines of a simulation: coordinators, their journal, agents, the network and its faults. A subclass adds the product and the people. */
public abstract class Site {

    protected final Schedule schedule;
    final Chaos chaos;
    final Cluster cluster;
    final Nemesis nemesis;
    final List<Host> hosts = new ArrayList<>();
    final SortedMap<String, Agent> agents = new TreeMap<>();
    CoordinatorState committed = CoordinatorState.empty();
    int committedIndex;

    private final List<Member> members;
    private final Set<Plant> plants;
    private final SortedMap<String, Long> cuts = new TreeMap<>();
    private final Set<String> happened = new TreeSet<>();
    private final List<String> trace = new ArrayList<>();
    private int instances;
    private Duration clockError = Duration.ZERO;
    private boolean clockSet;

    /** A site with an empty journal, where only the faults happen that the subclass asks for. */
    protected Site(long seed, List<String> coordinators) {
        this(seed, schedule -> Chaos.random(Mode.SOFT, schedule, 0), Set.of(), coordinators, List.of());
    }

    Site(
            long seed,
            Function<Schedule, Chaos> chaos,
            Set<Plant> plants,
            List<String> coordinators,
            List<LogEntry> history) {
        this.schedule = new Schedule(seed);
        this.chaos = chaos.apply(schedule);
        this.plants = plants;
        this.members =
                coordinators.stream().map(name -> new Member(name, history)).toList();
        this.cluster = new Cluster(schedule, members, this::applied);
        this.nemesis = new Nemesis(this);
    }

    /** The configuration that a coordinator starts with. {@code process} runs a task in that life of its process. */
    protected abstract ClusterConfig.Settings settings(Executor process);

    /** The entry with this index is committed, and {@link #committed()} includes it. */
    protected abstract void onCommit(int index);

    /** A coordinator has started and replayed its journal. */
    protected void onBoot(Coordinator coordinator) {}

    /** Call once, when {@link #settings} can answer. */
    protected final void createCoordinators() {
        members.forEach(m -> hosts.add(new Host(this, m)));
    }

    /** Adds an agent, or replaces the one of that name. */
    protected final Agent addAgent(String node, NodeModel model) {
        Agent agent = new Agent(node, this, model);
        agents.put(node, agent);
        return agent;
    }

    /** Starts the coordinators and the agents. */
    protected final void boot() {
        hosts.forEach(Host::boot);
        cluster.changed();
        agents.values().forEach(a -> a.link().connect());
    }

    final void booted(Coordinator coordinator, boolean replayedAll) {
        if (replayedAll) {
            alike(coordinator);
        }
        onBoot(coordinator);
    }

    final void alike(Coordinator coordinator) {
        if (!coordinator.state().equals(committed)) {
            throw new Breach(
                    "14 the journal is the state", coordinator.members().own() + " has come to another state");
        }
    }

    /** The first member that applies an entry shows what the committed state is now. */
    private void applied(Member m, int index) {
        if (index > committedIndex) {
            committedIndex = index;
            committed = hosts.get(members.indexOf(m)).state();
            onCommit(index);
        }
    }

    /** The committed entry with this index, which a member has just applied. */
    final LogEntry entry(int index) {
        return members.stream()
                .filter(m -> m.delivered >= index)
                .findFirst()
                .orElseThrow()
                .log
                .get(index - 1);
    }

    /** Runs a task in the leader's process. Returns false if there is no leader. */
    public final boolean atLeader(Consumer<Coordinator> task) {
        Optional<Host> leader = cluster.leader().map(m -> hosts.get(members.indexOf(m)));
        leader.ifPresent(h -> h.run(h.life(), () -> task.accept(h.coordinator())));
        return leader.isPresent();
    }

    /** The coordinators whose process exists. */
    public final List<Coordinator> coordinators() {
        return hosts.stream().filter(Host::up).map(Host::coordinator).toList();
    }

    /** Sets the clocks of all coordinators by that much. */
    public final void stepClock(Duration by) {
        clockError = clockError.plus(by);
        clockSet = true;
    }

    public final boolean clockWasSet() {
        return clockSet;
    }

    public final boolean clockWasStepped() {
        return !clockError.isZero();
    }

    final Clock clock() {
        return new Clock() {
            @Override
            public Instant now() {
                return schedule.now().plus(clockError);
            }

            @Override
            public Duration passed() {
                return Duration.ofMillis(schedule.nowMs());
            }
        };
    }

    /** Restarts the coordinators whose process is paused. */
    public final void restartPaused() {
        hosts.stream().filter(h -> h.member().frozen).forEach(h -> h.crash(1_000));
    }

    /** Kills all coordinators, and starts them after this time. */
    public final void outage(long forMs) {
        hosts.forEach(h -> h.crash(forMs));
    }

    /** Copies the committed journal. The result restarts all coordinators from that copy, in the agents' term. */
    public final Runnable backUpJournal() {
        CoordinatorState state = committed;
        List<LogEntry> log = List.copyOf(members.stream()
                .filter(m -> m.committed >= committedIndex)
                .findFirst()
                .orElseThrow()
                .log
                .subList(0, committedIndex));
        return () -> {
            long term = cluster.nextTerm();
            for (Host host : hosts) {
                host.crash(2_000);
                host.member().replaceDisk(log, term);
            }
            committed = state;
            committedIndex = log.size();
        };
    }

    /** Pauses, deposes, isolates or kills the leader, kills all coordinators or cuts off an agent, for a kind from 0 to 5. */
    public final void strikeLeader(int kind) {
        cluster.leader().ifPresent(m -> nemesis.strike(hosts.get(members.indexOf(m)), kind));
    }

    /** The next step of this phase has this fault. */
    public final void arm(Phase phase, Fault fault) {
        chaos.arm(phase, fault);
    }

    /** No further step has a fault. */
    public final void disarm() {
        chaos.enough();
    }

    /** Lets the faults happen that wait for a gate of this rollout. */
    protected final void atGates(RolloutState rollout) {
        rollout.nodes().forEach((node, n) -> {
            if (n instanceof NodeState.Gating g) {
                nemesis.atGate(node, g, rollout);
            }
        });
    }

    /** The network between an agent and a coordinator fails for a while. */
    final void cut(Agent agent, Host host, long forMs) {
        trace(() -> agent.node() + " and " + host.name() + " are cut off from each other for " + forMs);
        cuts.put(agent.node() + "/" + host.name(), schedule.nowMs() + forMs);
        host.links().cut(agent.node());
    }

    final boolean cut(String node, String host) {
        return cuts.getOrDefault(node + "/" + host, 0L) > schedule.nowMs();
    }

    /** The id of a new data directory of an agent. */
    final String newInstance() {
        return "instance-" + ++instances;
    }

    public final Schedule schedule() {
        return schedule;
    }

    /** Where the coordinators are said to be. */
    final SortedMap<String, String> addresses() {
        SortedMap<String, String> all = new TreeMap<>();
        members.forEach(m -> all.put(m.name, m.name + ".example:7443"));
        return all;
    }

    final Cluster cluster() {
        return cluster;
    }

    final Nemesis nemesis() {
        return nemesis;
    }

    final Chaos chaos() {
        return chaos;
    }

    /** What makes states of entries. A subclass may plant mistakes there. */
    protected BiFunction<CoordinatorState, Entry, CoordinatorStateMachine.Outcome> ledger() {
        return CoordinatorStateMachine::apply;
    }

    final List<Host> hosts() {
        return hosts;
    }

    public final List<Agent> agents() {
        return List.copyOf(agents.values());
    }

    public final Agent agent(String node) {
        return Objects.requireNonNull(agents.get(node));
    }

    /** What is committed, whether or not a running coordinator knows it. */
    public final CoordinatorState committed() {
        return committed;
    }

    final int committedIndex() {
        return committedIndex;
    }

    /** Whether every step takes nearly as long as it may. */
    boolean slow() {
        return false;
    }

    final boolean planted(Plant plant) {
        return plants.contains(plant);
    }

    /** True the first time. */
    final boolean once(Fault fault, StepKey key) {
        return happened.add(fault + " " + key);
    }

    public void trace(Supplier<String> line) {
        trace.add(schedule.nowMs() + " " + line.get());
    }

    public final List<String> lines() {
        return List.copyOf(trace);
    }
}
