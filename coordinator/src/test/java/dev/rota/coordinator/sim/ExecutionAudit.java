package dev.rota.coordinator.sim;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Compares the journal with what the agents really ran. Unlike {@link Invariants}, it spans all rollouts and restores of a run. */
final class ExecutionAudit {
    static final String UNIQUE = "17 no step identity is used twice";
    static final String REALLY_RAN = "17 a step recorded as done has run";
    static final String OUTDATED = "17 no step starts on an outdated journal";

    /** When the coordinators decided on a step, and in which journal entry. */
    private record Decision(Instant at, int index) {}

    private final Map<StepKey, Decision> decided = new HashMap<>();
    private final Map<StepKey, Decision> executed = new HashMap<>();
    private final Set<String> usedRollouts = new HashSet<>();
    private final Set<String> outdated = new HashSet<>();
    private final boolean idsMayRepeat;

    /** {@code idsMayRepeat}: the agents are known not to report their history. */
    ExecutionAudit(boolean idsMayRepeat) {
        this.idsMayRepeat = idsMayRepeat;
    }

    /** The entry at this index has started or changed a rollout. */
    void committed(Optional<RolloutState> before, RolloutState after, int index) {
        if (before.isEmpty() && usedRollouts.contains(after.id()) && !idsMayRepeat) {
            throw new Breach(UNIQUE, "a second rollout is called " + after.id());
        }
        after.nodes().forEach((node, state) -> {
            if (state instanceof NodeState.Working w) {
                decided.putIfAbsent(
                        new StepKey(after.id(), node, w.phase(), w.attempt()), new Decision(w.since(), index));
            }
        });
        int known = before.map(r -> r.history().size()).orElse(0);
        for (StepRecord step : after.history().subList(known, after.history().size())) {
            StepKey key = new StepKey(after.id(), step.node(), step.phase(), step.attempt());
            Decision ran = executed.get(key);
            boolean done = step.gate().isEmpty() && step.outcome() == StepReport.Outcome.DONE;
            if (done && (ran == null || !ran.at().equals(step.startedAt()))) {
                throw new Breach(REALLY_RAN, key + " was decided at " + step.startedAt() + ", the agent ran " + ran);
            }
        }
    }

    /** An agent starts a step. */
    void begins(StepKey key) {
        if (outdated.contains(key.rolloutId())) {
            throw new Breach(OUTDATED, key.toString());
        }
        if (executed.put(key, Objects.requireNonNull(decided.get(key))) != null) {
            throw new Breach(UNIQUE, key + " runs again");
        }
        usedRollouts.add(key.rolloutId());
    }

    /** The journal has lost all entries after this index. */
    void restored(int index, Optional<RolloutState> active) {
        decided.values().removeIf(d -> d.index() > index);
        if (executed.values().stream().anyMatch(d -> d.index() > index)) {
            active.ifPresent(r -> outdated.add(r.id()));
        }
    }

    /** Whether the rollout was active in a restored copy that lacks steps the agents have run. */
    boolean outdated(String rolloutId) {
        return outdated.contains(rolloutId);
    }
}
