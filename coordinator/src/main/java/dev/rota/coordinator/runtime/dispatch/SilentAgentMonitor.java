package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies operators when an agent stops responding during a step. The rollout is held only at the step's deadline,
 * which may be hours later; until then the agent can resume. The step of a revoked agent ends at once, with an unknown outcome.
 */
public final class SilentAgentMonitor {
    static final Duration TOLD_AFTER = Duration.ofMinutes(5);
    /** The notification delay while operating system packages are installed, which allows for a reboot. */
    static final Duration TOLD_AFTER_PATCH = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(SilentAgentMonitor.class);

    private final Map<String, Instant> since = new TreeMap<>();
    private final Set<StepKey> told = new HashSet<>();
    private volatile Map<String, List<String>> late = Map.of();
    private final StateReader state;
    private final AgentRegistry agents;
    private final Proposer proposer;
    private final Clock clock;

    public SilentAgentMonitor(StateReader state, AgentRegistry agents, Proposer proposer, Clock clock) {
        this.state = state;
        this.agents = agents;
        this.proposer = proposer;
        this.clock = clock;
    }

    /** The messages about a rollout's silent agents and the steps that wait for them. */
    public List<String> of(String rollout) {
        return late.getOrDefault(rollout, List.of());
    }

    /** Checks for silent agents. Call it periodically on the loop while this member leads. */
    public void check() {
        Instant now = clock.now();
        Set<String> silent = new TreeSet<>();
        Set<StepKey> awaited = new HashSet<>();
        Map<String, List<String>> found = new TreeMap<>();
        for (RolloutState s : state.get().rollouts().values()) {
            if (!s.status().ended()) {
                s.nodes().forEach((node, progress) -> {
                    if (!(progress instanceof NodeState.Working w)) {
                        return;
                    }
                    StepKey key = new StepKey(s.id(), node, w.phase(), w.attempt());
                    awaited.add(key);
                    if (!agents.node(w.executor()).connected()) {
                        silent.add(w.executor());
                        Optional<String> lockout =
                                state.get().registry().access().lockout(w.executor());
                        if (lockout.isPresent()) {
                            giveUp(key, w, lockout.get());
                        } else if (isLate(s, w, now)) {
                            String sentence = WaitExplanation.silence(s, node, w);
                            found.computeIfAbsent(s.id(), id -> new ArrayList<>())
                                    .add(sentence);
                            tell(s, key, w, sentence);
                        }
                    }
                });
            }
        }
        since.keySet().retainAll(silent);
        told.retainAll(awaited);
        late = found;
    }

    /** Resets the monitor on a follower, where agents do not report and so cannot count as silent. Call it on the loop. */
    public void sleep() {
        since.clear();
        late = Map.of();
    }

    private boolean isLate(RolloutState s, NodeState.Working w, Instant now) {
        Duration patience = s.plan().bySystem(w.phase(), false) ? TOLD_AFTER_PATCH : TOLD_AFTER;
        return !since.computeIfAbsent(w.executor(), agent -> now).plus(patience).isAfter(now);
    }

    /** A revoked agent cannot deliver a result, so the step's deadline is not worth waiting for. */
    private void giveUp(StepKey key, NodeState.Working w, String lockout) {
        String sentence = "the agent of " + w.executor() + " cannot report the "
                + w.phase().label() + " step of " + key.node() + ": " + lockout;
        Event unknown =
                new Event.StepReported(key, UnknownSteps.report(HoldCode.AGENT_SILENT.name(), sentence), clock.now());
        proposer.after(
                proposer.runNow(() -> {
                    RolloutState s = state.rollout(key.rolloutId());
                    return s.node(key.node()).equals(w)
                            ? proposer.propose(new Entry.RolloutChanged("", s.id(), s.revision(), unknown))
                            : s.id();
                }),
                () -> {},
                failure -> LOG.warn("cannot end step {}: {}", key, Futures.reason(failure)));
    }

    private void tell(RolloutState s, StepKey key, NodeState.Working w, String sentence) {
        if (told.add(key)) {
            Entry entry = new Entry.Announced(
                    "silent/" + key,
                    s.plan().cluster(),
                    sentence,
                    clock.now(),
                    Optional.of(new Entry.SilentAgent(s.id(), w.executor())));
            proposer.after(
                    proposer.runNow(() -> proposer.propose(entry)),
                    () -> LOG.warn("rollout {}: {}", s.id(), sentence),
                    failure -> told.remove(key));
        }
    }
}
