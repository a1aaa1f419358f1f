package dev.rota.coordinator.plan.rollback;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.Map;

/** Takes a rollout of any id to its end; everything goes well. */
final class Repairing {
    private static final int MOST = 200;

    private Repairing() {}

    static Drive drive(CoordinatorState state, String id, Instant from) {
        Drive d = Drive.at(state, from);
        Instant now = from;
        for (int i = 0; i < MOST; i++) {
            RolloutState r = d.state().rollout(id).orElseThrow();
            if (r.status().ended()) {
                return d;
            }
            now = now.plusSeconds(1);
            for (Map.Entry<String, NodeState> e : r.nodes().entrySet()) {
                if (e.getValue() instanceof Working w) {
                    Event done = new Event.StepReported(
                            new StepKey(id, e.getKey(), w.phase(), w.attempt()),
                            Drive.report(Outcome.DONE, false),
                            now);
                    d.apply(new Entry.RolloutChanged("", id, r.revision(), done));
                    break;
                } else if (e.getValue() instanceof Gating g) {
                    Event looked = new Event.GateObserved(
                            e.getKey(), g.purpose(), g.attempt(), Drive.view(r, now), ExternalCheckResults.none(), now);
                    d.apply(new Entry.RolloutChanged("", id, r.revision(), looked));
                    break;
                }
            }
        }
        throw new AssertionError("never ended: " + d.state().rollout(id));
    }
}
