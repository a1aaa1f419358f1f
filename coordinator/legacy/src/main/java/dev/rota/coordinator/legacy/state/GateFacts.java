package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.state.NodeState.Gating;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

public final class GateFacts {
    private GateFacts() {}

    public static SortedMap<String, String> of(Gating g) {
        SortedMap<String, String> facts = new TreeMap<>();
        GateTrace trace = g.trace();
        if (trace.changes().stream().allMatch(GateTrace.Change::holds)) {
            return facts;
        }
        facts.put("flips", Integer.toString(trace.flips()));
        List<GateTrace.Change> changes = trace.changes();
        for (int i = 0; i < changes.size(); i++) {
            GateTrace.Change c = changes.get(i);
            facts.put("change." + (i + 1), c.at() + " " + (c.holds() ? "holds" : String.join("; ", c.problems())));
        }
        return facts;
    }
}
