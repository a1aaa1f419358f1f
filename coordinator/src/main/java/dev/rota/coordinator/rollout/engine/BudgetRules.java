package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.monitoring.ProbeSpan;
import dev.rota.coordinator.rollout.state.Availability;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.RolloutStatus.Running;
import dev.rota.coordinator.rollout.state.RolloutStatus.Stopping;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records probe results and holds a rollout that exceeds its budget. Nodes already out of service continue until they
 * serve; nothing else starts.
 */
public final class BudgetRules {

    private BudgetRules() {}

    static RolloutState probed(RolloutState s, Event.Probed e) {
        MonitoringPolicy o = s.plan().monitoringPolicy();
        if (o.probe().isEmpty()) {
            return s;
        }
        Duration hole = o.probe().get().hole();
        ProbeLog log = s.monitoring().probe();
        for (ProbeSpan span : e.spans()) {
            log = log.and(span, s.batch(), hole);
        }
        RolloutState t = s.with(s.monitoring().with(log));
        Optional<String> over = log.exceeds(o.budget());
        boolean runs = t.status() instanceof Running || (t.status() instanceof Stopping st && !st.abort());
        return over.isPresent() && runs && t.rollbacks().isEmpty() ? held(t, over.get(), e.at()) : t;
    }

    /** Resumes probing after a calendar wait. Outages during the wait do not count against the rollout. */
    static RolloutState probedAgain(RolloutState s, Instant now) {
        return s.plan().monitoringPolicy().probe().isEmpty()
                ? s
                : s.with(s.monitoring().with(s.monitoring().probe().resumed(now)));
    }

    private static RolloutState held(RolloutState s, String sentence, Instant now) {
        String node = current(s);
        Phase phase = s.nodes().get(node) instanceof NodeState.Working w
                ? w.phase()
                : s.nodes().get(node) instanceof NodeState.Gating g ? g.phase() : Phase.VERIFY;
        return FailureHandler.hold(s, new Held(HoldCode.BUDGET_EXCEEDED, node, phase, sentence, evidence(s), now));
    }

    /** The node whose turn it is. */
    private static String current(RolloutState s) {
        return s.nodes().entrySet().stream()
                .filter(e -> !(e.getValue() instanceof NodeState.Waiting))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> s.plan().members().get(0).node());
    }

    private static List<String> evidence(RolloutState s) {
        ProbeLog log = s.monitoring().probe();
        Availability a = log.total();
        List<String> lines = new ArrayList<>();
        s.plan().monitoringPolicy().probe().ifPresent(p -> lines.add("probe: " + p.what()));
        lines.add(a.failed() + " of " + a.probes() + " probes failed, unavailable for "
                + a.down().toMillis() + " ms, longest outage " + a.longest().toMillis() + " ms");
        if (!log.said().isEmpty()) {
            lines.add("last failure: " + log.said());
        }
        lines.add(log.down() ? "the service is still not responding" : "the service is responding again");
        return lines;
    }

    /** Whether the rollout is held because it exceeded its budget. */
    public static boolean spent(RolloutState s) {
        return s.status() instanceof Held h && h.is(HoldCode.BUDGET_EXCEEDED);
    }

    /** Resets the budget after an operator has answered the hold. */
    static RolloutState reset(RolloutState s) {
        return spent(s) ? s.with(s.monitoring().with(s.monitoring().probe().budgetReset())) : s;
    }

    /** Whether a node continues during a budget hold, because it is out of service or its reload is not verified yet. */
    static boolean continues(RolloutState s, String node) {
        return s.hop().mode() == Mode.SOFT
                ? spent(s)
                        && (s.facts().outOfService().contains(node)
                                || ReloadRules.unproven(s).contains(node))
                : anyContinues(s);
    }

    /** Whether any node continues during a budget hold. In a full stop, all continue until every node serves. */
    public static boolean anyContinues(RolloutState s) {
        return spent(s)
                && (!s.facts().outOfService().isEmpty()
                        || !ReloadRules.unproven(s).isEmpty());
    }

    /** Whether the next batch starts during a budget hold. A full stop continues until all nodes serve. */
    static boolean nextBatchContinues(RolloutState s) {
        int next = s.batch() + 1;
        return s.hop().mode() != Mode.SOFT
                && s.rollbacks().isEmpty()
                && next < s.plan().batches().size()
                && !s.plan().batches().get(next).safePoint()
                && s.withBatch(next).unconfirmed().isEmpty()
                && s.plan().batches().get(next).lanes().stream().anyMatch(l -> continues(s, l.node()));
    }
}
