package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.domain.RecordedNode;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.PlannedHop;
import dev.rota.coordinator.legacy.state.Facts;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

public final class Drift {
    private Drift() {}

    static ClusterFacts ended(ClusterFacts before, RolloutState r) {
        SortedMap<String, RecordedNode> recorded = new TreeMap<>(before.recorded());
        Facts facts = r.facts();
        PlannedHop hop = r.hop();
        int index = r.plan().hops().indexOf(hop);
        Instant at = r.status().endedAt().orElseThrow();
        for (Plan.Member m : r.plan().members()) {
            if (!facts.serving(m.node())) {
                recorded.remove(m.node());
            } else if (facts.upgraded().contains(m.node())) {
                recorded.put(m.node(), proven(r, hop, at));
            } else if (index > 0) {
                recorded.put(m.node(), proven(r, r.plan().hops().get(index - 1), at));
            }
        }
        boolean whole = r.plan().members().stream().allMatch(m -> facts.serving(m.node()));
        if (!whole || !facts.upgraded().isEmpty()) {
            List<String> members = whole ? members(r.plan()) : List.of();
            r.plan().members().forEach(m -> recorded.computeIfPresent(m.node(), (n, x) -> x.withMembers(members)));
        }
        return before.withRecorded(recorded);
    }

    private static RecordedNode proven(RolloutState r, PlannedHop hop, Instant at) {
        return new RecordedNode(
                hop.to(), hop.artifact().getSha256(), r.plan().recipeDigest(), List.of(), at, r.id(), "");
    }

    private static List<String> members(Plan plan) {
        return plan.membersCompared()
                ? plan.members().stream().map(Plan.Member::member).sorted().toList()
                : List.of();
    }
}
