package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.Entry;
import dev.rota.coordinator.rollout.NodeState;
import dev.rota.coordinator.rollout.RolloutState;
import dev.rota.coordinator.rollout.Why;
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
 * Has people told when an agent does not answer while it carries out a step. Its rollout is held only when the step's own time is over,
 * which may take hours: until then the agent may come back and go on.
 */
public final class SilentAgents {
    static final Duration TOLD_AFTER = Duration.ofMinutes(5);
    /** While packages of the operating system are installed: a host that starts anew takes its time. */
    static final Duration TOLD_AFTER_PATCH = Duration.ofMinutes(15);

    private static final Logger LOG = LoggerFactory.getLogger(SilentAgents.class);

    private final Map<String, Instant> since = new TreeMap<>();
    private final Set<String> told = new HashSet<>();
    private volatile Map<String, List<String>> late = Map.of();
    private final StateReader state;
    private final AgentRegistry agents;
    private final Proposer proposer;
    private final Clock clock;

    SilentAgents(StateReader state, AgentRegistry agents, Proposer proposer, Clock clock) {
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
    void look() {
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
                            String sentence = Why.silence(s, node, w);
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
    void sleep() {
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
