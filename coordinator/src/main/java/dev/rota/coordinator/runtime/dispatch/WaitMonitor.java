package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.explain.LiveCauses;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.explain.ServiceOutage;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.Waits;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the causes of long waits, and notices a service that is down during a soft rollout. Only {@link #of} is thread-safe. */
public final class WaitMonitor {
    private static final Duration REFRESH = Duration.ofSeconds(5);

    /** Longer than an election or a switchover of the product. */
    private static final Duration DOWN_AFTER = Duration.ofSeconds(10);

    private static final int MAX_WAITS = 10;

    /** A command in these phases mostly waits for the product. */
    private static final Set<Phase> AWAIT_PRODUCT =
            EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.START, Phase.JOIN, Phase.VERIFY, Phase.UNDRAIN);

    private static final Logger LOG = LoggerFactory.getLogger(WaitMonitor.class);

    private final Map<String, Watch> watches = new ConcurrentHashMap<>();
    private final StateReader state;
    private final AgentRegistry agents;
    private final ObservationRounds rounds;
    private final Proposer proposer;
    private final Watchers watchers;
    private final Clock clock;

    public WaitMonitor(
            StateReader state,
            AgentRegistry agents,
            ObservationRounds rounds,
            Proposer proposer,
            Watchers watchers,
            Clock clock) {
        this.state = state;
        this.agents = agents;
        this.rounds = rounds;
        this.proposer = proposer;
        this.watchers = watchers;
        this.clock = clock;
    }

    /** Times are in {@link Clock#passed}. */
    private static final class Watch {
        private volatile LiveCauses causes = LiveCauses.NONE;
        private Optional<Duration> refreshed = Optional.empty();
        private Optional<Duration> suspected = Optional.empty();
        private boolean observing;
        private boolean told;
    }

    /** The causes as of a few seconds ago, without the waits that have ended since. */
    public LiveCauses of(RolloutState s) {
        Watch w = watches.get(s.id());
        LiveCauses last = w == null || s.status().ended() ? LiveCauses.NONE : w.causes;
        return new LiveCauses(
                last.serviceDown(),
                last.waits().stream()
                        .filter(wait -> longWait(s, wait.node(), Map.of()).isPresent())
                        .toList());
    }

    /** Call it periodically while this member leads. */
    public void check() {
        watches.keySet().removeIf(id -> active(id).isEmpty());
        state.get().rollouts().values().stream()
                .filter(s -> !s.status().ended())
                .forEach(s -> check(s, watches.computeIfAbsent(s.id(), id -> new Watch())));
    }

    /** Forgets what was seen before a change of leader. */
    public void reset() {
        watches.clear();
    }

    private Optional<RolloutState> active(String id) {
        return state.get().rollout(id).filter(s -> !s.status().ended());
    }

    private void check(RolloutState s, Watch w) {
        Duration now = clock.passed();
        boolean suspect = ServiceOutage.unexpected(s) && ServiceOutage.suspected(s, latest(s));
        w.suspected = suspect ? w.suspected.or(() -> Optional.of(now)) : Optional.empty();
        if (w.observing
                || w.refreshed.filter(t -> now.minus(t).compareTo(REFRESH) < 0).isPresent()) {
            return;
        }
        boolean lasting =
                w.suspected.filter(t -> now.minus(t).compareTo(DOWN_AFTER) >= 0).isPresent();
        List<LiveCauses.Wait> waits = longWaits(s, Map.of());
        if (!lasting && waits.isEmpty()) {
            publish(s, w, LiveCauses.NONE);
            return;
        }
        Collection<String> nodes = lasting
                ? s.nodes().keySet()
                : waits.stream()
                        .map(LiveCauses.Wait::logNode)
                        .filter(n -> !n.isEmpty())
                        .distinct()
                        .toList();
        w.observing = true;
        rounds.start(nodes, Observe.newBuilder().setLog(!waits.isEmpty()).setVoters(lasting), Set.of(), view -> {
            w.observing = false;
            w.refreshed = Optional.of(clock.passed());
            active(s.id()).ifPresent(r -> {
                String down = lasting ? ServiceOutage.cause(r, view).orElse("") : "";
                publish(r, w, new LiveCauses(down, longWaits(r, view)));
            });
        });
    }

    private SortedMap<String, NodeObservation> latest(RolloutState s) {
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        s.nodes().keySet().stream()
                .map(agents::node)
                .filter(LiveNode::connected)
                .forEach(live -> live.observation().ifPresent(o -> view.put(o.node(), o)));
        return view;
    }

    private void publish(RolloutState s, Watch w, LiveCauses causes) {
        if (!causes.equals(w.causes)) {
            w.causes = causes;
            watchers.changed(s.id());
        }
        if (!causes.serviceDown().isEmpty() && !w.told) {
            w.told = true;
            // The cause may quote the product's log.
            String text = "the service is down during " + RolloutDescriptions.does(s.plan());
            // The request id keeps the next leader from repeating it.
            Entry entry = new Entry.Announced(
                    Entry.Announced.SERVICE_DOWN + s.id(), s.plan().cluster(), text, clock.now());
            proposer.after(
                    proposer.runNow(() -> proposer.propose(entry)),
                    () -> LOG.warn("rollout {}: {}: {}", s.id(), text, LogText.oneLine(causes.serviceDown())),
                    failure -> w.told = false);
        }
    }

    private List<LiveCauses.Wait> longWaits(RolloutState s, Map<String, NodeObservation> view) {
        return s.nodes().keySet().stream()
                .flatMap(node -> longWait(s, node, view).stream())
                .limit(MAX_WAITS)
                .toList();
    }

    private Optional<LiveCauses.Wait> longWait(RolloutState s, String node, Map<String, NodeObservation> view) {
        if (s.node(node) instanceof NodeState.Working w && isLong(Waits.begun(s, node, w))) {
            return condition(s, node, w).map(c -> new LiveCauses.Wait(node, w.phase(), c, node, log(view, node)));
        }
        if (s.node(node) instanceof NodeState.Gating g && isLong(g.since())) {
            return condition(g).map(c -> {
                String source = g.purpose() == GatePurpose.VERIFY ? node : unhealthy(s);
                return new LiveCauses.Wait(node, g.phase(), c, source, log(view, source));
            });
        }
        return Optional.empty();
    }

    private boolean isLong(Instant since) {
        return !clock.now().isBefore(since.plus(Waits.LONG));
    }

    /** A node that should serve and does not; empty if there is none. */
    private String unhealthy(RolloutState s) {
        return latest(s).values().stream()
                .filter(o -> !o.healthy() && s.facts().serving(o.node()) && !s.passedOver(o.node()))
                .map(NodeObservation::node)
                .findFirst()
                .orElse("");
    }

    private static List<String> log(Map<String, NodeObservation> view, String node) {
        return Optional.ofNullable(view.get(node)).map(NodeObservation::log).orElse(List.of());
    }

    /** The last failure of a gate that fails, or that passes after a relapse. */
    private static Optional<String> condition(NodeState.Gating g) {
        return g.trace().changes().stream()
                .filter(change -> !change.holds()
                        && (g.passingSince().isEmpty() || g.trace().flaps()))
                .reduce((earlier, later) -> later)
                .map(last -> (g.trace().flaps() ? "fails intermittently: " : "") + String.join("; ", last.problems()));
    }

    private Optional<String> condition(RolloutState s, String node, NodeState.Working w) {
        LiveNode executor = agents.node(w.executor());
        if (!executor.connected()) {
            return Optional.of("the agent of " + w.executor() + " is not connected");
        }
        StepId id = StepCodec.id(new StepKey(s.id(), node, w.phase(), w.attempt()));
        Optional<StepProgress> progress =
                executor.progress().filter(p -> p.getId().equals(id));
        if (progress.isPresent()) {
            return progress.filter(p -> !p.hasBytes())
                    .map(p -> p.getAction() + ": " + p.getOutput().replaceFirst("^waiting: ", ""));
        }
        String health = agents.node(node)
                .observation()
                .filter(o -> w.phase() == Phase.START || w.phase() == Phase.JOIN || w.phase() == Phase.VERIFY)
                .flatMap(o -> o.unhealthyReason().lines().findFirst())
                .map(reason -> ", and the node does not serve: " + reason)
                .orElse("");
        return Optional.of("an action has not finished" + health).filter(text -> AWAIT_PRODUCT.contains(w.phase()));
    }
}
