package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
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
 * which may be hours later; until then the agent can resume.
 */
public final class SilentAgentMonitor {
    static final Duration TOLD_AFTER = Duration.ofMinutes(5);
    /** While packages of the operating system are installed: a host that starts anew takes its time. */
    static final Duration TOLD_AFTER_PATCH = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(SilentAgentMonitor.class);

    private final Map<String, Instant> since = new TreeMap<>();
    private final Set<String> told = new HashSet<>();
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

    /** What people are told of a rollout: whom it waits for, and with what. */
    public List<String> of(String rollout) {
        return late.getOrDefault(rollout, List.of());
    }

    /** To be called again and again while this member leads, by the loop's thread. */
    public void check() {
        Instant now = clock.now();
        Set<String> silent = new TreeSet<>();
        Map<String, List<String>> found = new TreeMap<>();
        for (RolloutState s : state.get().rollouts().values()) {
            if (!s.status().ended()) {
                s.nodes().forEach((node, progress) -> {
                    if (progress instanceof NodeState.Working w
                            && !agents.node(w.executor()).connected()) {
                        silent.add(w.executor());
                        if (isLate(s, w, now)) {
                            String sentence = WaitExplanation.silence(s, node, w);
                            found.computeIfAbsent(s.id(), id -> new ArrayList<>())
                                    .add(sentence);
                            tell(s, node, w, sentence);
                        }
                    }
                });
            }
        }
        since.keySet().retainAll(silent);
        late = found;
    }

    /** Until this member leads again: to whom it does not listen, nobody is silent. On the loop's thread. */
    public void sleep() {
        since.clear();
        late = Map.of();
    }

    private boolean isLate(RolloutState s, NodeState.Working w, Instant now) {
        Duration patience = s.plan().bySystem(w.phase(), false) ? TOLD_AFTER_PATCH : TOLD_AFTER;
        return !since.computeIfAbsent(w.executor(), agent -> now).plus(patience).isAfter(now);
    }

    private void tell(RolloutState s, String node, NodeState.Working w, String sentence) {
        String id = "silent/" + new StepKey(s.id(), node, w.phase(), w.attempt());
        if (told.add(id)) {
            Entry entry = new Entry.Announced(
                    id,
                    s.plan().cluster(),
                    sentence,
                    clock.now(),
                    Optional.of(new Entry.SilentAgent(s.id(), w.executor())));
            proposer.after(
                    proposer.runNow(() -> proposer.propose(entry)),
                    () -> LOG.warn("rollout {}: {}", s.id(), sentence),
                    failure -> told.remove(id));
        }
    }
}
