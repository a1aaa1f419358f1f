package dev.rota.coordinator.plan.layout;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.plan.Topology;
import java.util.List;
import java.util.stream.Stream;

/** Lays out the start of a full stop: role by role, and within a role the node that stopped last first. */
public final class StartOrder {
    private StartOrder() {}

    /** Receives the batches. */
    public interface Batches {
        void add(String title, List<String> nodes, List<Phase> phases);
    }

    /** With {@code lastLeads}, the node that stopped last has the first lane among nodes that start together. */
    public static void lay(List<Topology.Wave> waves, boolean lastLeads, Batches batches) {
        for (Topology.Wave wave : waves) {
            List<String> nodes = wave.nodes();
            String where = wave.id().where();
            String firstUp = nodes.get(nodes.size() - 1);
            List<String> others = nodes.subList(0, nodes.size() - 1);
            if (wave.together()) {
                // No member becomes healthy, and some do not finish starting, until a majority runs.
                List<String> all = lastLeads
                        ? Stream.concat(Stream.of(firstUp), others.stream()).toList()
                        : nodes;
                batches.add("start all" + where, all, List.of(Phase.START));
                batches.add("verify" + where, all, List.of(Phase.VERIFY));
            } else {
                batches.add("start " + firstUp, List.of(firstUp), List.of(Phase.START, Phase.VERIFY));
                batches.add("start the others" + where, others, List.of(Phase.START));
                batches.add("verify" + where, others.isEmpty() ? others : nodes, List.of(Phase.VERIFY));
            }
        }
    }
}
