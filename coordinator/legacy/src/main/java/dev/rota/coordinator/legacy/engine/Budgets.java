package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.ProbeSpan;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Oversight;
import dev.rota.coordinator.legacy.state.Availability;
import dev.rota.coordinator.legacy.state.Event;
import dev.rota.coordinator.legacy.state.NodeState;
import dev.rota.coordinator.legacy.state.ProbeLog;
import dev.rota.coordinator.legacy.state.RolloutStatus.Held;
import dev.rota.coordinator.legacy.state.RolloutStatus.Running;
import dev.rota.coordinator.legacy.state.RolloutStatus.Stopping;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class Budgets {
    static final String EXCEEDED = "BUDGET_EXCEEDED";

    private Budgets() {}

    static RolloutState probed(RolloutState s, Event.Probed e) {
        Oversight o = s.plan().oversight();
        if (o.probe().isEmpty()) {
            return s;
        }
        Duration hole = o.probe().get().hole();
        ProbeLog log = s.overseen().probe();
        for (ProbeSpan span : e.spans()) {
            log = log.and(span, s.batch(), hole);
        }
        RolloutState t = s.with(s.overseen().with(log));
        Optional<String> over = log.exceeds(o.budget());
        boolean runs = t.status() instanceof Running || (t.status() instanceof Stopping st && !st.abort());
        return over.isPresent() && runs && t.back().isEmpty() ? held(t, over.get(), e.at()) : t;
    }

    static RolloutState probedAgain(RolloutState s, Instant now) {
        return s.plan().oversight().probe().isEmpty()
                ? s
                : s.with(s.overseen().with(s.overseen().probe().goesOn(now)));
    }

    private static RolloutState held(RolloutState s, String sentence, Instant now) {
        String node = current(s);
        Phase phase = s.nodes().get(node) instanceof NodeState.Working w
                ? w.phase()
                : s.nodes().get(node) instanceof NodeState.Gating g ? g.phase() : Phase.VERIFY;
        return Failures.hold(s, new Held(EXCEEDED, node, phase, sentence, evidence(s), now));
    }

    private static String current(RolloutState s) {
        return s.nodes().entrySet().stream()
                .filter(e -> !(e.getValue() instanceof NodeState.Waiting))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> s.plan().members().get(0).node());
    }

    private static List<String> evidence(RolloutState s) {
        ProbeLog log = s.overseen().probe();
        Availability a = log.total();
        List<String> lines = new ArrayList<>();
        s.plan().oversight().probe().ifPresent(p -> lines.add("probe: " + p.what()));
        lines.add(a.failed() + " of " + a.probes() + " probes failed, unavailable for "
                + a.down().toMillis() + " ms, the longest outage " + a.longest().toMillis() + " ms");
        if (!log.said().isEmpty()) {
            lines.add("the last one that failed: " + log.said());
        }
        lines.add(log.down() ? "the service does not answer now" : "the service answers again");
        return lines;
    }

    static boolean spent(RolloutState s) {
        return s.status() instanceof Held h && h.code().equals(EXCEEDED);
    }

    static RolloutState forgiven(RolloutState s) {
        return spent(s) ? s.with(s.overseen().with(s.overseen().probe().forgiven())) : s;
    }

    static boolean goesOn(RolloutState s, String node) {
        return s.hop().mode() == Mode.SOFT
                ? spent(s)
                        && (s.facts().outOfService().contains(node)
                                || Reloading.unproven(s).contains(node))
                : anyGoesOn(s);
    }

    static boolean anyGoesOn(RolloutState s) {
        return spent(s)
                && (!s.facts().outOfService().isEmpty()
                        || !Reloading.unproven(s).isEmpty());
    }

    static boolean nextGoesOn(RolloutState s) {
        int next = s.batch() + 1;
        return s.hop().mode() != Mode.SOFT
                && s.back().isEmpty()
                && next < s.plan().batches().size()
                && !s.plan().batches().get(next).safePoint()
                && s.withBatch(next).unconfirmed().isEmpty()
                && s.plan().batches().get(next).lanes().stream().anyMatch(l -> goesOn(s, l.node()));
    }
}
