package dev.rota.coordinator.rollout.turn;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads from a rollout's history what its census has compared, and which differences were accepted. */
public final class CensusResult {
    private CensusResult() {}

    /** The sentences of the accepted differences, each with its operator, by the name of its fact. */
    public static SortedMap<String, String> accepted(RolloutState s) {
        SortedMap<String, String> accepted = new TreeMap<>();
        if (s.plan().oversight().takesCensus()) {
            for (StepRecord r : s.history()) {
                Optional.ofNullable(r.facts().get(TurnGates.SKIPPED))
                        .ifPresent(by -> facts(r, CensusComparison.FACT)
                                .forEach((key, sentence) -> accepted.put(key, sentence + " (accepted by " + by + ")")));
            }
        }
        return accepted;
    }

    private static SortedMap<String, String> facts(StepRecord r, String prefix) {
        return r.facts().subMap(prefix, prefix + Character.MAX_VALUE);
    }

    /** One line about the turns whose gates are over; empty before the first. */
    public static String summary(RolloutState s) {
        if (!s.plan().oversight().takesCensus()) {
            return "";
        }
        SortedMap<String, Integer> counts = new TreeMap<>();
        SortedSet<String> judged = new TreeSet<>();
        boolean open = false;
        for (StepRecord r : s.history()) {
            boolean passed = r.outcome() == Outcome.DONE || r.facts().containsKey(TurnGates.SKIPPED);
            if (r.gate().equals(Optional.of(GatePurpose.SMOKE)) && passed) {
                judged.add(r.node());
            }
            if (!facts(r, CensusComparison.COMPARED).isEmpty()
                    || !facts(r, CensusComparison.FACT).isEmpty()) {
                open = !passed && !facts(r, CensusComparison.FACT).isEmpty();
            } else if (r.gate().equals(Optional.of(GatePurpose.TAKE_OUT)) && passed && !r.back()) {
                open = false;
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
        List<String> left =
                judged.stream().filter(node -> !nodes.contains(node)).toList();
        String uncompared = left.isEmpty() ? "" : "nothing was compared on " + NameLists.text(left);
        if (nodes.isEmpty()) {
            return uncompared;
        }
        int items = counts.values().stream().mapToInt(Integer::intValue).sum();
        int accepted = accepted(s).size();
        String verdict =
                accepted == 0 ? "no loss" : accepted + (accepted == 1 ? " difference" : " differences") + " accepted";
        return (open ? "a difference was found" : verdict) + " in " + items + (items == 1 ? " item" : " items") + " on "
                + NameLists.text(nodes) + " (" + NameLists.text(kinds) + ")"
                + (left.isEmpty() ? "" : "; " + uncompared);
    }
}
