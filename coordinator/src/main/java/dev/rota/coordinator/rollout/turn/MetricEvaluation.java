package dev.rota.coordinator.rollout.turn;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.monitoring.MetricQuery;
import dev.rota.coordinator.domain.monitoring.MetricResult;
import dev.rota.coordinator.domain.monitoring.MetricVerdict;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The verdicts on all metric gates that are due, as evidence and as history. */
public final class MetricEvaluation {
    private final List<Judged> all;
    private final List<Judged> failed;

    private record Judged(MetricCheck check, MetricVerdict verdict) {
        boolean breached() {
            return verdict.outcome() == MetricVerdict.Outcome.BREACHED;
        }

        String sentence() {
            return verdict.sentence(check.gate().name());
        }
    }

    /** Evaluates the results of the current batch's queries. */
    public MetricEvaluation(RolloutState s, Map<MetricQuery, MetricResult> results) {
        this.all = MetricCheck.of(s).stream()
                .map(c -> new Judged(c, c.verdict(results)))
                .toList();
        this.failed = all.stream()
                .filter(j -> !j.verdict().passed())
                .sorted(Comparator.comparing(j -> !j.breached()))
                .toList();
    }

    /** Empty if all gates pass. */
    public List<GateProblem> problems() {
        return failed.stream()
                .map(j -> new GateProblem(HoldCode.METRICS_FAILED, j.sentence()))
                .toList();
    }

    /** Whether a value is outside its limits. Any other failure is for lack of data, and may be transient. */
    public boolean breached() {
        return failed.stream().anyMatch(Judged::breached);
    }

    /** The hold for an evaluation that has problems. */
    public Held hold(String holder, Gating gate, Instant now) {
        List<String> evidence = new ArrayList<>();
        for (Judged j : failed) {
            evidence.add(j.sentence());
            evidence.add("query: " + j.check().query().text());
            j.check().baseline().ifPresent(q -> evidence.add("baseline query: " + q.text()));
        }
        Judged first = failed.get(0);
        String sentence = NameLists.text(first.check().nodes()) + " failed a metric gate: " + first.sentence();
        return new Held(HoldCode.METRICS_FAILED, holder, gate.phase(), sentence, evidence, now);
    }

    /** Adds a record for each judged node. Only the holder's has the queries, because they grow with the number of nodes. */
    public RolloutState recorded(RolloutState state, String holder, Gating gate, Instant now) {
        RolloutState s = state;
        for (String node : TurnGates.checkpoint(state).nodes()) {
            SortedMap<String, String> facts = new TreeMap<>();
            boolean passed = true;
            for (Judged j : all) {
                String name = j.check().gate().name();
                if (j.check().nodes().contains(node)) {
                    passed &= j.verdict().passed();
                    facts.put("metric." + name, j.verdict().text());
                    facts.put("result." + name, j.verdict().passed() ? "passed" : "failed");
                }
                if (node.equals(holder)) {
                    facts.put("query." + name, j.check().query().text());
                    j.check().baseline().ifPresent(q -> facts.put("baseline." + name, q.text()));
                }
            }
            long observedMs = Duration.between(gate.since(), now).toMillis();
            s = s.with(new StepRecord(
                    s.batch(),
                    node,
                    gate.phase(),
                    Optional.of(gate.purpose()),
                    gate.attempt(),
                    node,
                    passed ? Outcome.DONE : Outcome.FAILED,
                    gate.since(),
                    now,
                    0,
                    observedMs,
                    "",
                    facts,
                    false,
                    false));
        }
        return s;
    }
}
