package dev.rota.coordinator.runtime.loop;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Transition;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes the events that agents and timers cause. Before a rollout leaves a batch, {@code flush} proposes its probe results and says whether there were any. Confined to the event loop. */
public final class RolloutProposer {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutProposer.class);

    private final Proposer proposer;
    private final Predicate<String> flush;

    public RolloutProposer(Proposer proposer, Predicate<String> flush) {
        this.proposer = proposer;
        this.flush = flush;
    }

    /** Proposes an event if it changes the rollout, and returns whether it was evaluated. */
    public boolean propose(String rolloutId, Event event) {
        return propose(rolloutId, event, () -> {});
    }

    /**
     * Proposes an event if it changes the rollout. After the commit, {@code then} runs and the rollout's effects start.
     *
     * @return whether the event was evaluated; false if the state is not known yet or the admission guard dropped the event
     */
    public boolean propose(String rolloutId, Event event, Runnable then) {
        proposer.prepareDecision();
        Optional<CoordinatorState> tip = proposer.tip();
        Optional<RolloutState> s = tip.flatMap(t -> t.rollout(rolloutId));
        if (s.isEmpty()) {
            return false;
        }
        Entry entry = new Entry.RolloutChanged("", rolloutId, s.get().revision(), event);
        Optional<Replica.SpeculativeResult> admitted = proposer.speculate(tip.get(), entry);
        if (admitted.isEmpty()) {
            return false;
        }
        Replica.SpeculativeResult speculative = admitted.get();
        if (speculative.outcome() instanceof Outcome.Rejected r) {
            LOG.warn(
                    "event {} of rollout {} was rejected: {}", event.getClass().getSimpleName(), rolloutId, r.reason());
            return true;
        }
        RolloutState after = ((Outcome.Accepted) speculative.outcome())
                .state()
                .rollout(rolloutId)
                .orElseThrow();
        if (after.equals(s.get())) {
            return true;
        }
        boolean turns = after.batch() != s.get().batch() || after.status().ended();
        if (turns && !(event instanceof Event.Probed) && flush.test(rolloutId)) {
            return propose(rolloutId, event, then);
        }
        proposer.after(
                proposer.offer(speculative),
                then,
                failure -> LOG.error("rollout {}: {}", rolloutId, Futures.reason(failure)));
        return true;
    }

    /** Whether the event would hold the rollout. */
    public boolean holds(String rolloutId, Event event) {
        return speculativeState(rolloutId)
                .filter(s -> !(s.status() instanceof RolloutStatus.Held)
                        && Engine.next(s, event) instanceof Transition.Accepted a
                        && a.state().status() instanceof RolloutStatus.Held)
                .isPresent();
    }

    /** The rollout after all pending entries. */
    public Optional<RolloutState> speculativeState(String rolloutId) {
        return proposer.tip().flatMap(t -> t.rollout(rolloutId));
    }
}
