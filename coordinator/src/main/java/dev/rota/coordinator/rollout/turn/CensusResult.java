package dev.rota.coordinator.rollout.turn;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads from a rollout's history what its census has compared, and what became of the differences. */
public final class CensusResult {
    private CensusResult() {}

    /** The sentences of the accepted differences, each with its operator, by the name of its fact. */
    public static SortedMap<String, String> accepted(RolloutState s) {
        SortedMap<String, String> accepted = new TreeMap<>();
        for (StepRecord r : gates(s)) {
            if (passed(r)) {
                String note = Optional.ofNullable(r.facts().get(TurnGates.SKIPPED))
                        .map(by -> " (accepted by " + by + ")")
                        .orElse(" (accepted on another node)");
                facts(r, CensusComparison.FACT).forEach((key, sentence) -> accepted.put(key, sentence + note));
            }
        }
        return accepted;
    }

    /** The differences that the last gate to find any has left neither accepted nor repaired. */
    private static SortedMap<String, String> unresolved(RolloutState s) {
        SortedMap<String, String> open = new TreeMap<>();
        String holder = "";
        for (StepRecord r : gates(s)) {
            if (!passed(r) && !facts(r, CensusComparison.FACT).isEmpty()) {
                open = new TreeMap<>(facts(r, CensusComparison.FACT));
                holder = r.node();
            } else if (passed(r) && !r.back() && r.node().equals(holder)) {
                open.clear();
            }
        }
        return open;
    }

    /** The unresolved losses of a rollout that these observations still show. */
    public static List<String> stillMissing(RolloutState s, Map<String, NodeObservation> view) {
        SortedMap<String, String> open = unresolved(s);
        List<String> missing = new ArrayList<>();
        for (NodeObservation o : open.isEmpty() ? List.<NodeObservation>of() : view.values()) {
            CensusBaselines.of(s, o.node())
                    .ifPresent(baseline -> baseline.queries()
                            .forEach((query, before) -> before.stream()
                                    .filter(item -> Optional.ofNullable(
                                                    o.census().get(query))
                                            .flatMap(now -> now.loss(item, false))
                                            .isPresent())
                                    .flatMap(item ->
                                            Optional.ofNullable(open.get(CensusComparison.key(o.node(), query, item)))
                                                    .stream())
                                    .forEach(missing::add)));
        }
        return missing;
    }

    /** One line about the turns whose gates are over; empty before the first. */
    public static String summary(RolloutState s) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        SortedSet<String> uncompared = new TreeSet<>();
        for (StepRecord r : gates(s)) {
            if (r.gate().equals(Optional.of(GatePurpose.SMOKE)) && passed(r)) {
                uncompared.add(r.node());
            }
            facts(r, CensusComparison.COMPARED)
                    .forEach((key, count) -> counts.merge(
                            key.substring(CensusComparison.COMPARED.length()), Integer.parseInt(count), Math::max));
        }
        SortedSet<String> nodes = new TreeSet<>();
        SortedSet<String> kinds = new TreeSet<>();
        for (String key : counts.keySet()) {
            nodes.add(key.substring(0, key.indexOf('/')));
            kinds.add(key.substring(key.indexOf('/') + 1));
        }
        uncompared.removeAll(nodes);
        nodes.forEach(node -> withoutBaseline(s, node).forEach(query -> uncompared.add("'" + query + "' of " + node)));
        if (s.plan().monitoringPolicy().takesCensus()) {
            s.rollbacks().keySet().forEach(node -> uncompared.add(node + " after its rollback"));
        }

        List<String> parts = new ArrayList<>();
        SortedMap<String, String> open = unresolved(s);
        int accepted = accepted(s).size();
        if (!open.isEmpty()) {
            parts.add("unresolved: " + NameLists.sentences(open.values()));
        }
        if (accepted > 0) {
            parts.add(accepted + (accepted == 1 ? " difference" : " differences") + " accepted");
        }
        if (!nodes.isEmpty()) {
            int items = counts.values().stream().mapToInt(Integer::intValue).sum();
            // A restore loses what was added since its backup, which is not compared.
            boolean restored = s.plan().restoresBackups();
            String verdict = restored && parts.isEmpty() ? "found " : "compared ";
            parts.add(verdict + items + (items == 1 ? " item" : " items") + (restored ? " from before the upgrade" : "")
                    + " on " + NameLists.text(nodes) + " (" + NameLists.text(kinds) + ")");
        }
        List<String> declines = gates(s).stream()
                .filter(CensusResult::passed)
                .flatMap(r -> facts(r, CensusComparison.FELL).values().stream())
                .distinct()
                .toList();
        if (!declines.isEmpty()) {
            parts.add("counts fell: " + NameLists.sentences(declines));
        }
        if (!uncompared.isEmpty()) {
            parts.add("not compared: " + NameLists.text(uncompared));
        }
        return String.join("; ", parts);
    }

    /** The node's queries that failed before its turn, or whose failure an operator has skipped. */
    private static Stream<String> withoutBaseline(RolloutState s, String node) {
        Predicate<BaselineProblem> tolerated = SmokeEvaluation.tolerated(s);
        return s.plan().monitoringPolicy().census().stream().filter(query -> {
            String test = SmokeReport.failureOfCensus(query);
            boolean failedBefore = s.monitoring().known().stream()
                            .anyMatch(k -> k.node().equals(node) && k.test().equals(test))
                    && CensusBaselines.of(s, node)
                            .filter(b -> b.lines().containsKey(query))
                            .isEmpty();
            return failedBefore || tolerated.test(new BaselineProblem(node, BaselineProblem.SMOKE_FAILED, "", test));
        });
    }

    private static List<StepRecord> gates(RolloutState s) {
        return s.plan().monitoringPolicy().takesCensus()
                ? s.history().stream().filter(r -> r.gate().isPresent()).toList()
                : List.of();
    }

    private static boolean passed(StepRecord r) {
        return r.outcome() == Outcome.DONE || r.facts().containsKey(TurnGates.SKIPPED);
    }

    private static SortedMap<String, String> facts(StepRecord r, String prefix) {
        return r.facts().subMap(prefix, prefix + Character.MAX_VALUE);
    }
}
